package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.cli.JsonObject;
import io.fencegate.app.cli.Terminal;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.Receipt;
import io.fencegate.client.error.DeniedException;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code fencegate delete}: deletes a resource. */
@Command(
        name = "delete",
        description = {
            "Delete a resource.",
            "Reads find nothing afterwards, and the gateway may reclaim the resource's place in its fence table."
                    + " Older tokens stay refused. Its records stay in the journal until retention removes them.",
            "",
            "With a ticket or a token, deletes as that holder. Otherwise acquires the lease for the deletion;"
                    + " if another client holds it, revoke it first."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate delete orders",
            "  DELETED resource=orders token=2 (0/2) sequence=1 generation=1 position=6",
            "",
            "Exit codes: 0 deleted, also if there was no record; 1 refused, for example DENIED, STALE_TOKEN, or TABLE_FULL for an unknown name;"
                    + " 2 invalid usage or ticket; 3 unreachable, or the deletion is in doubt."
        })
public final class DeleteCommand extends ClientCommand {
    private static final Duration TTL = Duration.ofSeconds(30);

    @Parameters(paramLabel = "NAME", description = "Name of the resource.")
    private String name;

    @Mixin
    private GrantOptions grantOptions;

    private Optional<Grant> given = Optional.empty();

    public DeleteCommand(final Terminal terminal) {
        super(terminal, Target.GATEWAY);
    }

    @Override
    protected void prepare() {
        requireName(name);
        if (grantOptions.isGiven() || terminal().environment().containsKey(TICKET_VARIABLE)) {
            given = Optional.of(grantOptions.read(this, name));
        } else if (hasGateway() && !hasSequencer()) {
            throw new CommandException(
                    ExitCode.USAGE, "there is no sequencer to acquire the lease from; pass --ticket or --token");
        }
    }

    @Override
    protected Optional<Long> clientId() {
        return given.map(Grant::clientId);
    }

    @Override
    protected boolean hasExternalToken() {
        return given.filter(grant -> Issuer.isMark(grant.seal())).isPresent();
    }

    @Override
    protected int execute(final FencegateClient client) {
        if (given.isPresent()) {
            try (FencedWriter writer = client.open(given.get())) {
                return delete(writer);
            }
        }
        Grant own = acquire(client);
        try (FencedWriter writer = client.openOrHeal(own)) {
            own = writer.grant();
            return delete(writer);
        } finally {
            // The client awaits the release when it closes. A failed release must not hide the deletion's result.
            client.offerRelease(own);
        }
    }

    private Grant acquire(final FencegateClient client) {
        try {
            return client.acquire(name, TTL, Duration.ZERO).grant();
        } catch (final DeniedException held) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    "DENIED: another client holds the lease: " + held.details()
                            + "; try again later, or first run: fencegate revoke NAME",
                    new JsonObject()
                            .put("verdict", "DENIED")
                            .put("resource", name)
                            .put("remainingMs", held.remainingMs()));
        }
    }

    private int delete(final FencedWriter writer) {
        final Receipt receipt = writer.delete();
        print(
                Formats.putToken(
                                new JsonObject().put("verdict", "DELETED").put("resource", name),
                                writer.grant().token())
                        .put("sequence", receipt.sequence())
                        .put("generation", receipt.generation())
                        .put("position", receipt.position()),
                "DELETED resource=" + name + " token=" + Formats.token(writer.grant()) + " sequence="
                        + receipt.sequence() + " generation=" + receipt.generation() + " position="
                        + receipt.position());
        return ExitCode.DONE.code();
    }
}
