package io.fencegate.app.request;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.core.grant.Grant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code fencegate release}: releases a lease. */
@Command(
        name = "release",
        description = "Release a lease.",
        footer = {
            "",
            "Example:",
            "  $ fencegate release \"$T\"",
            "  RELEASED resource=orders token=1 (0/1)",
            "",
            "Exit codes: 0 success; 1 refused, for example LEASE_LOST (the lease had already ended);"
                    + " 2 invalid usage or ticket; 3 sequencer unreachable."
        })
public final class ReleaseCommand extends ClientCommand {
    @Parameters(
            paramLabel = "TICKET",
            arity = "0..1",
            description = "Ticket printed by acquire. Default: $FENCEGATE_TICKET.")
    private String ticket;

    private Grant grant;

    public ReleaseCommand(final Terminal terminal) {
        super(terminal, Target.SEQUENCER);
    }

    @Override
    protected void prepare() {
        grant = ticketOrEnvironment(ticket);
    }

    @Override
    protected Optional<Long> clientId() {
        return Optional.of(grant.clientId());
    }

    @Override
    protected int execute(final FencegateClient client) {
        try {
            client.release(grant);
        } catch (final LeaseLostException lost) {
            throw UnknownLease.explain(lost, client);
        }
        print(
                Formats.putToken(
                        Json.object().put("verdict", "RELEASED").put("resource", grant.resource()), grant.token()),
                "RELEASED resource=" + grant.resource() + " token=" + Formats.token(grant.token()));
        return ExitCode.DONE.code();
    }
}
