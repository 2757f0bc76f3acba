package io.fencegate.app.server;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.ClientCommand;
import io.fencegate.assembly.config.ClusterSecret;
import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.lease.AccessCalls;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.LeaseVerdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The part of {@code fencegate credentials} that changes rules at the sequencer, with its options. */
final class RightsRequest extends ClientCommand {
    private Path file;
    private Consumer<AccessCalls> change;
    private boolean isDone;

    RightsRequest(final Terminal terminal) {
        super(terminal, Target.SEQUENCER);
    }

    /**
     * Connects, and makes a change.
     *
     * @param credentials logs in as the operator if it is a cluster's secret file, and nothing else names a login
     * @return false if only the settings were printed
     */
    boolean change(final Path credentials, final Consumer<AccessCalls> wanted) {
        change = wanted;
        file = credentials;
        call();
        return isDone;
    }

    /** Returns the rules that name a principal. */
    static List<AccessRule> rulesOf(final Principal principal, final AccessCalls access) {
        return access.rules().rules().stream()
                .filter(rule -> rule.principal().equals(principal.name()))
                .toList();
    }

    /** Removes the rules that name a principal, and returns them. */
    static List<AccessRule> dropRules(final Principal principal, final AccessCalls access) {
        long revision = access.revision();
        final List<AccessRule> rules = rulesOf(principal, access);
        for (final AccessRule rule : rules) {
            revision = access.forbid(rule, revision);
        }
        return rules;
    }

    /** Returns whether {@code --json} was given. */
    boolean printsJson() {
        return json();
    }

    @Override
    protected void prepare() {
        // The credentials command has checked its arguments.
    }

    @Override
    protected int run(final Configuration settings, final Path directory) {
        final boolean logsInWithFile =
                settings.get(Settings.CLIENT_CREDENTIALS_FILE).isEmpty()
                        && ClusterSecret.read(file).isPresent();
        return super.run(
                logsInWithFile
                        ? ClusterSettings.apply(settings.with(
                                Map.of(
                                        Settings.CLUSTER_SECRET_FILE,
                                        file.toAbsolutePath().toString()),
                                "FILE"))
                        : settings,
                directory);
    }

    @Override
    protected int execute(final FencegateClient client) {
        try {
            change.accept(client.access());
        } catch (final LeaseRefusedException refused) {
            if (refused.verdict() != LeaseVerdict.NOT_ALLOWED) {
                throw refused;
            }
            throw new CommandException(
                    ExitCode.REFUSED,
                    "NOT_ALLOWED: only an operator can change rights: loggedInAs=" + principal()
                            + "; pass --credentials with the cluster's secret file, or with an operator's login");
        }
        isDone = true;
        return ExitCode.DONE.code();
    }
}
