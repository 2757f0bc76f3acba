package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.core.grant.LeaseVerdict;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code fencegate sequencer grant-delay}: sets what remains of a running grant delay. */
@Command(
        name = "grant-delay",
        description = {
            "Change how much longer a restored sequencer withholds grants.",
            "A restored or rebuilt sequencer does not know the earlier leases, and grants nothing until they must have"
                    + " ended. Shorten that only if you know that every earlier holder stops within TIME. A delay that has"
                    + " ended does not start again."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate sequencer grant-delay 11m",
            "  GRANT_DELAY remainingMs=660000",
            "",
            "Exit codes: 0 success; 1 refused (the caller is not an operator, the delay has already ended, or the"
                    + " sequencer is below feature level 8); 2 invalid usage; 3 sequencer unreachable."
        })
public final class GrantDelayCommand extends ClientCommand {
    @Parameters(paramLabel = "TIME", description = "From now until the first grant, up to 24h; 0s grants at once.")
    private String time;

    private long wantedMs;

    public GrantDelayCommand(final Terminal terminal) {
        super(terminal, Target.SEQUENCER);
    }

    @Override
    protected void prepare() {
        wantedMs = Durations.read("TIME", time, 0).toMillis();
    }

    @Override
    protected int execute(final FencegateClient client) {
        final long remainingMs = change(client);
        if (remainingMs < wantedMs) {
            throw new CommandException(
                    ExitCode.REFUSED, "the sequencer already grants leases, and a delay does not start again");
        }
        print(Json.object().put("remainingMs", remainingMs), "GRANT_DELAY remainingMs=" + remainingMs);
        return ExitCode.DONE.code();
    }

    private long change(final FencegateClient client) {
        try {
            return client.limits().setGrantDelayMs(wantedMs);
        } catch (final LeaseRefusedException refused) {
            if (refused.verdict() != LeaseVerdict.MALFORMED) {
                throw refused;
            }
            throw new CommandException(
                    ExitCode.REFUSED,
                    "the sequencer is below feature level 8; upgrade all its nodes, and run this command again");
        }
    }
}
