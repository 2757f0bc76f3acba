package io.fencegate.verification.harness.deployment;

import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Shell;
import java.nio.file.Path;
import java.util.function.BinaryOperator;

/**
 * Rotates a principal's secret by the steps of docs/operate/security.md. Not thread-safe.
 *
 * @param deployment runs the commands
 * @param credentials the file that all servers share
 * @param login the file that the principal's clients share
 */
public record SecretRotation(PackagedDeployment deployment, Path credentials, Path login) {
    /** Long enough for every server to read a changed file. */
    public static final long RELOAD_MS = 3_000;

    /**
     * Returns once the old secret is refused.
     *
     * @param auth returns a proxy's reply line to {@code AUTH} with a name and a secret
     */
    public void run(final BinaryOperator<String> auth) {
        final String[] old = Shell.output("cat", login.toString()).split(":");
        final String next = login + ".new";
        deployment.run("credentials", credentials, "rotate", old[0], "--client", next);
        deployment.supervisor().sleep(RELOAD_MS);
        final String reply = auth.apply(old[0], old[1]);
        if (!reply.startsWith("+OK")) {
            throw Checks.violation("the old secret was refused too early: " + reply);
        }
        Shell.run("mv", next, login.toString());
        deployment.run("credentials", credentials, "retire", old[0]);
        deployment.await(
                "the old secret to be refused", () -> auth.apply(old[0], old[1]).startsWith("-WRONG_CREDENTIALS"));
    }
}
