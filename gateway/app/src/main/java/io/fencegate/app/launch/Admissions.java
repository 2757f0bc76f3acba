package io.fencegate.app.launch;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Terminal;
import io.fencegate.app.config.Configuration;
import io.fencegate.app.config.Settings;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;
import io.fencegate.sequencer.login.Admission;
import java.nio.file.Path;

/**
 * Whom sequencer and gateway let in, as the configuration says.
 *
 * <p>Any thread.
 */
public final class Admissions {
    private Admissions() {}

    /**
     * Reads whom the sequencer lets in.
     *
     * @param configuration that may name a file of credentials, and an operator
     * @param terminal that hears when the file changes
     * @return the admission
     * @throws CommandException USAGE if the file is missing or holds none, others may use it, or the operator is not in it
     */
    public static Admission ofSequencer(final Configuration configuration, final Terminal terminal) {
        final Principal operator = configuration
                .get(Settings.SEQUENCER_OPERATOR)
                .map(Principal::new)
                .orElse(Principal.ANONYMOUS);
        final Credentials credentials = configuration
                .get(Settings.SEQUENCER_CREDENTIALS_FILE)
                .<Credentials>map(file -> new CredentialFile("sequencer", file, operator, terminal))
                .orElse(CredentialBook.NONE);
        if (operator.isNamed() && credentials.book().isEmpty()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the operator has no credentials: sequencer.operator=" + operator.name()
                            + "; set sequencer.credentials.file");
        }
        return new Admission(configuration.get(Settings.SEQUENCER_SESSIONS_MAX), credentials, operator);
    }

    /**
     * Reads whom the gateway lets in.
     *
     * @param configuration that may name a file of credentials
     * @param terminal that hears when the file changes
     * @return the credentials
     * @throws CommandException USAGE if the file is missing or holds none, or others may use it
     */
    static Credentials ofGateway(final Configuration configuration, final Terminal terminal) {
        return configuration
                .get(Settings.GATEWAY_CREDENTIALS_FILE)
                .<Credentials>map(file -> new CredentialFile("gateway", file, Principal.ANONYMOUS, terminal))
                .orElse(CredentialBook.NONE);
    }

    /**
     * Reads a file of credentials.
     *
     * @param file that only its owner may use
     * @return the book, with a principal at least
     * @throws CommandException USAGE if it is missing or holds none, or others may use it
     */
    public static CredentialBook read(final Path file) {
        return parse(file, OwnerFile.read(file));
    }

    static CredentialBook parse(final Path file, final String text) {
        try {
            return CredentialBook.parse(text);
        } catch (final IllegalArgumentException noBook) {
            throw new CommandException(
                    ExitCode.USAGE, "invalid credentials file: file=" + file + " reason=" + noBook.getMessage());
        }
    }

    /**
     * Says whom the sequencer trusts.
     *
     * @param admission of its nodes
     * @param terminal that is told
     */
    public static void announce(final Admission admission, final Terminal terminal) {
        if (admission.isAnonymous()) {
            terminal.say("sequencer authentication is off: any client can connect;"
                    + " set sequencer.credentials.file to require a login");
        } else {
            terminal.say("the sequencer requires a login: principals="
                    + admission.credentials().book().names().size() + " operator="
                    + (admission.operator().isNamed()
                            ? admission.operator().name()
                            : "none (every principal has all rights unless access rules exist)"));
        }
    }
}
