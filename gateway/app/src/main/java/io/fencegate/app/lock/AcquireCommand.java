package io.fencegate.app.lock;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.OutputClosedException;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.lease.Lease;
import picocli.CommandLine.Command;

/** {@code fencegate acquire}: acquires a lease and prints its ticket. */
@Command(
        name = "acquire",
        description = {
            "Acquire a lease on a resource and print its ticket.",
            "Earlier holders are fenced first; if that fails, the lease is released. The lease lasts until it expires, is released or is revoked;"
                    + " it is not renewed automatically. After two seconds of waiting, the position in the queue"
                    + " is printed on standard error."
        },
        footer = {
            "",
            "Example:",
            "  $ T=$(fencegate acquire orders --ttl 20s --wait 1m)",
            "  $ echo hello | fencegate write orders --ticket \"$T\"",
            "",
            "Exit codes: 0 granted; 1 refused, for example DENIED or WAIT_TIMED_OUT; 2 invalid usage;"
                    + " 3 sequencer or gateway unreachable; 128+N interrupted by signal N."
        })
public final class AcquireCommand extends LeasingCommand {
    public AcquireCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    String nextStep() {
        return "the ticket was printed";
    }

    @Override
    int onGranted(final FencegateClient client, final Lease granted, final SignalForwarder signals) {
        final Lease lease = fence(client, granted);
        if (signals.hasSignal()) {
            release(client, lease.grant());
            return endedBySignal(signals);
        }
        try {
            print(Formats.lease("GRANTED", lease), lease.ticket());
        } catch (final OutputClosedException closed) {
            // Nobody received the ticket, so the lease would block the resource for its whole TTL.
            release(client, lease.grant());
            throw closed;
        }
        return ExitCode.DONE.code();
    }
}
