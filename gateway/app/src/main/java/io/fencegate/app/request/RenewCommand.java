package io.fencegate.app.request;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.lease.Lease;
import io.fencegate.core.grant.Grant;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fencegate renew}: extends a lease. */
@Command(
        name = "renew",
        description = "Extend a lease and print its ticket.",
        footer = {
            "",
            "Example:",
            "  $ T=$(fencegate renew \"$T\" --ttl 1m)",
            "",
            "Exit codes: 0 success; 1 refused, for example LEASE_LOST (the lease had already ended);"
                    + " 2 invalid usage or ticket; 3 sequencer unreachable."
        })
public final class RenewCommand extends ClientCommand {
    @Parameters(
            paramLabel = "TICKET",
            arity = "0..1",
            description = "Ticket printed by acquire. Default: $FENCEGATE_TICKET.")
    private String ticket;

    @Option(names = "--ttl", paramLabel = "TIME", description = "New time to live, 50ms to 24h. Default: the ticket's.")
    private String ttl;

    private Grant grant;
    private Duration timeToLive;

    public RenewCommand(final Terminal terminal) {
        super(terminal, Target.SEQUENCER);
    }

    @Override
    protected void prepare() {
        grant = ticketOrEnvironment(ticket);
        timeToLive = ttl == null ? Duration.ofMillis(grant.ttlMs()) : Durations.read("--ttl", ttl, 50);
    }

    @Override
    protected Optional<Long> clientId() {
        return Optional.of(grant.clientId());
    }

    @Override
    protected int execute(final FencegateClient client) {
        final long startNs = System.nanoTime();
        final Lease lease;
        try {
            lease = client.renew(grant, timeToLive);
        } catch (final LeaseLostException lost) {
            throw UnknownLease.explain(lost, client);
        }
        warnOfShortTtl(timeToLive, startNs);
        print(Formats.lease("RENEWED", lease), lease.ticket());
        return ExitCode.DONE.code();
    }
}
