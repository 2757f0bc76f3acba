package io.fencegate.assembly.secret;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.Credentials;
import java.nio.file.Path;

/**
 * Loads the login settings of the sequencer and the gateway: credentials, operator and session limit.
 *
 * <p>Thread-safe.
 */
public final class Admissions {
    private Admissions() {}

    /**
     * Loads the sequencer's login settings. Call it before launching the gateways that are to follow its rules.
     *
     * @throws AssemblyException INVALID if the file is missing, empty or accessible to others, or lacks the operator
     */
    public static LoginConfig ofSequencer(final Configuration configuration, final Components components) {
        final AssemblyListener listener = components.listener();
        final Principal operator = configuration
                .get(Settings.SEQUENCER_OPERATOR)
                .map(Principal::new)
                .orElse(Principal.ANONYMOUS);
        final Credentials credentials = configuration
                .get(Settings.SEQUENCER_CREDENTIALS_FILE)
                .<Credentials>map(file -> new CredentialFile("sequencer", file, operator, listener))
                .orElse(CredentialBook.NONE);
        if (operator.isNamed() && credentials.book().isEmpty()) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "the operator has no credentials: sequencer.operator=" + operator.name()
                            + "; set sequencer.credentials.file");
        }
        return new LoginConfig(
                configuration.get(Settings.SEQUENCER_SESSIONS_MAX),
                components.rules().ofSequencer(credentials, operator),
                operator);
    }

    /**
     * Loads the gateway's credentials, with the access rules if something supplies them to the components.
     *
     * @throws AssemblyException INVALID if the file is missing, empty or accessible to others
     */
    public static Credentials ofGateway(final Configuration configuration, final Components components) {
        return configuration
                .get(Settings.GATEWAY_CREDENTIALS_FILE)
                .<Credentials>map(
                        file -> new CredentialFile("gateway", file, Principal.ANONYMOUS, components.listener()))
                .map(components.rules()::ofGateway)
                .orElse(CredentialBook.NONE);
    }

    /**
     * Reads a credentials file, which must have at least one principal.
     *
     * @throws AssemblyException INVALID if it is missing, empty or accessible to others
     */
    public static CredentialBook read(final Path file) {
        return parse(file, PrivateFile.read(file));
    }

    static CredentialBook parse(final Path file, final String text) {
        try {
            return CredentialBook.parse(text);
        } catch (final IllegalArgumentException invalid) {
            throw new AssemblyException(
                    FailureKind.INVALID, "invalid credentials file: file=" + file + " reason=" + invalid.getMessage());
        }
    }

    /** Reports whether the sequencer requires a login, and who its operator is. */
    public static void report(final LoginConfig admission, final AssemblyListener listener) {
        if (admission.isAnonymous()) {
            listener.onNotice("sequencer authentication is off: any client can connect;"
                    + " set sequencer.credentials.file to require a login");
        } else {
            final Principal operator = admission.operator();
            listener.onEvent(Event.notice(
                    "the sequencer requires a login: principals={} operator={}{}",
                    admission.credentials().book().names().size(),
                    operator.isNamed() ? operator.name() : "none",
                    operator.isNamed() ? "" : " (every principal has all rights unless access rules exist)"));
        }
    }
}
