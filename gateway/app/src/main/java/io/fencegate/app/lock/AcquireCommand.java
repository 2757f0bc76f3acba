package io.fencegate.app.lock;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.OutputClosedException;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.engine.acquire.CommandTenure;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.semaphore.Deadline;
import java.time.Duration;
import java.util.Optional;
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
    Optional<HeldLock> tryAcquire(final FencegateConnection gate, final Deadline deadline) throws InterruptedException {
        final Optional<HeldLock> held = super.tryAcquire(gate, deadline);
        if (held.isPresent() && !hasQueued()) {
            warnOfShortTtl(timeToLive(), deadline.startNs());
        }
        return held;
    }

    @Override
    int onGranted(final CommandTenure granted, final SignalForwarder signals) {
        final Lease lease = granted.confirmed();
        try {
            print(Formats.lease("GRANTED", lease), lease.ticket());
        } catch (final OutputClosedException closed) {
            // Nobody received the ticket, so the lease would block the resource for its whole TTL.
            release(granted, Duration.ZERO);
            throw closed;
        }
        return ExitCode.DONE.code();
    }
}
