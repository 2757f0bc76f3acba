package io.fencegate.assembly.secret;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.output.CommandException;
import io.fencegate.assembly.output.ExitCode;
import io.fencegate.assembly.output.Terminal;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;
import io.fencegate.sequencer.login.Admission;
import java.nio.file.Path;

/**
 * Loads the login settings of the sequencer and the gateway: credentials, operator and session limit.
 *
 * <p>Thread-safe.
 */
public final class Admissions {
    private Admissions() {}

    /**
     * Loads the sequencer's login settings.
     *
     * @param terminal receives a notice when the credentials file changes
     * @throws CommandException USAGE if the file is missing, empty or accessible to others, or lacks the operator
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
     * Loads the gateway's credentials.
     *
     * @param terminal receives a notice when the credentials file changes
     * @throws CommandException USAGE if the file is missing, empty or accessible to others
     */
    public static Credentials ofGateway(final Configuration configuration, final Terminal terminal) {
        return configuration
                .get(Settings.GATEWAY_CREDENTIALS_FILE)
                .<Credentials>map(file -> new CredentialFile("gateway", file, Principal.ANONYMOUS, terminal))
                .orElse(CredentialBook.NONE);
    }

    /**
     * Reads a credentials file, which must have at least one principal.
     *
     * @throws CommandException USAGE if it is missing, empty or accessible to others
     */
    public static CredentialBook read(final Path file) {
        return parse(file, PrivateFile.read(file));
    }

    static CredentialBook parse(final Path file, final String text) {
        try {
            return CredentialBook.parse(text);
        } catch (final IllegalArgumentException invalid) {
            throw new CommandException(
                    ExitCode.USAGE, "invalid credentials file: file=" + file + " reason=" + invalid.getMessage());
        }
    }

    /** Prints whether the sequencer requires a login, and who its operator is. */
    public static void report(final Admission admission, final Terminal terminal) {
        if (admission.isAnonymous()) {
            terminal.printNotice("sequencer authentication is off: any client can connect;"
                    + " set sequencer.credentials.file to require a login");
        } else {
            terminal.printNotice("the sequencer requires a login: principals="
                    + admission.credentials().book().names().size() + " operator="
                    + (admission.operator().isNamed()
                            ? admission.operator().name()
                            : "none (every principal has all rights unless access rules exist)"));
        }
    }
}
