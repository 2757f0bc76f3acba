package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.DeniedException;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The base of commands that make one change as a resource's holder: with a ticket or a token, or else under a lease that
 * they acquire for it.
 */
abstract class HolderCommand extends ClientCommand {
    private static final Duration TTL = Duration.ofSeconds(30);

    @Parameters(paramLabel = "NAME", description = "Name of the resource.")
    private String name;

    @Mixin
    private GrantOptions grantOptions;

    private Optional<Grant> given = Optional.empty();

    HolderCommand(final Terminal terminal) {
        super(terminal, Target.GATEWAY);
    }

    /** Makes the change and prints its result. */
    abstract void change(FencedWriter writer);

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
    protected final Optional<Long> clientId() {
        return given.map(Grant::clientId);
    }

    @Override
    protected final boolean hasExternalToken() {
        return given.filter(grant -> Issuer.isMark(grant.seal())).isPresent();
    }

    @Override
    protected final int execute(final FencegateClient client) {
        if (given.isPresent()) {
            try (FencedWriter writer = client.open(given.get())) {
                change(writer);
            }
        } else {
            changeUnderOwnLease(client);
        }
        return ExitCode.DONE.code();
    }

    private void changeUnderOwnLease(final FencegateClient client) {
        Grant own = acquire(client);
        try (FencedWriter writer = client.openOrHeal(own)) {
            own = writer.grant();
            change(writer);
        } finally {
            // The client awaits the release when it closes. A failed release must not hide the change's result.
            client.offerRelease(own);
        }
    }

    private Grant acquire(final FencegateClient client) {
        try {
            return client.acquire(name, TTL, Duration.ZERO).grant();
        } catch (final DeniedException held) {
            if (held.currentToken() == 0) {
                throw ClientErrors.withheld(held, held.remainingMs());
            }
            throw new CommandException(
                    ExitCode.REFUSED,
                    "DENIED: another client holds the lease: " + held.details()
                            + "; try again later, or first run: fencegate revoke NAME",
                    Json.object()
                            .put("verdict", "DENIED")
                            .put("resource", name)
                            .put("remainingMs", held.remainingMs()));
        }
    }
}
