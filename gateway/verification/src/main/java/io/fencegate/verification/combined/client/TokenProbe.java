package io.fencegate.verification.combined.client;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.DeniedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.verification.checker.model.PartitionModel;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Coverage;
import io.fencegate.verification.harness.deployment.Gateway;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Checks that no token and no lease comes back after a server has lost data. It writes nothing. Not thread-safe. */
public final class TokenProbe {
    private static final Duration TTL_SHORT = Duration.ofSeconds(1);

    private final PackagedDeployment deployment;
    private final ClientConfig config;
    private final Iterator<String> names;
    private final Coverage<Count> counts;

    /** Creates a probe whose clients use the given media driver. */
    public TokenProbe(
            final PackagedDeployment deployment,
            final String aeronDirectory,
            final PartitionModel model,
            final Coverage<Count> counts) {
        this.deployment = deployment;
        this.counts = counts;
        config = new Logins(deployment)
                .operatorConfig(aeronDirectory)
                .withSequencer(PackagedDeployment.SEQUENCER.sequencerEndpoints());
        names = model.names("probe-").iterator();
    }

    /** Returns a new grant that its successor has fenced. The load must be paused. */
    public Grant fence(final Gateway gateway) {
        return await("a holder to be fenced", config.withGateway(gateway.channel()), client -> {
            final Grant stale =
                    client.acquire(names.next(), TTL_SHORT, Duration.ZERO).grant();
            client.offerRelease(stale);
            final Grant successor = client.acquire(stale.resource(), TTL_SHORT, WriteLoad.TIMEOUT)
                    .grant();
            client.open(successor).close();
            return Optional.of(stale);
        });
    }

    /** Checks that a fenced grant is refused. The load must not have run since the loss, as it raises the floor too. */
    public void requireRefused(final Gateway gateway, final Grant stale) {
        awaitTrue("a fenced token to be tried", config.withGateway(gateway.channel()), client -> {
            try {
                client.open(stale).close();
            } catch (final StaleTokenException refused) {
                return true;
            }
            throw Checks.violation(
                    "a fenced token was accepted: resource=" + stale.resource() + " token=" + stale.token());
        });
        counts.add(Count.STALE_REFUSED);
    }

    /** Waits until every node has reported a position. From then on, the sequencer detects an earlier state. */
    public void awaitReported(final Gateway gateway, final long position) {
        final CheckIn look = CheckIn.look(new JournalEntry(gateway.partition(), 0, 0, 0, ""));
        awaitTrue(
                "position " + position + " to be reported",
                config,
                client -> client.journals().checkIn(look, 0).progress().reports().stream()
                        .limit(gateway.nodes().size())
                        .allMatch(report -> report.position() >= position));
    }

    /** Waits until no lease is held. The loads must be paused. */
    public void awaitNoLeases() {
        awaitTrue("all leases to end", config, client -> client.leases("").isEmpty());
    }

    /** Waits until a number of clients are queued for a lease. */
    public void awaitWaiters(final String name, final int count) {
        awaitTrue(
                count + " waiters for " + name,
                config,
                client -> client.leases(name).stream()
                        .anyMatch(lease -> lease.resource().equals(name) && lease.waiters() >= count));
    }

    /** Returns the grant of a lease on a new name, which is never released. */
    public Grant acquire(final Duration ttl) {
        return await("a lease", config, client -> tryAcquire(client, names.next(), ttl));
    }

    /** Tries to acquire a lease, and returns whether the sequencer's first response denies it. */
    public boolean isDenied(final String name) {
        return await("a response", config, client -> Optional.of(tryAcquire(client, name, TTL_SHORT)))
                .isEmpty();
    }

    /** Returns the next grant of a lease, as soon as another client can get it. */
    public Grant awaitSuccessor(final Grant earlier) {
        return await("a successor", config, client -> tryAcquire(client, earlier.resource(), TTL_SHORT));
    }

    /** Waits until the sequencer's tokens are above an earlier one, although no client of this probe heals it. */
    public void awaitTokenAbove(final Grant earlier) {
        awaitTrue(
                "a token above " + earlier.token(),
                config,
                client -> tryAcquire(client, names.next(), TTL_SHORT)
                        .filter(grant -> grant.token() > earlier.token())
                        .isPresent());
    }

    private static Optional<Grant> tryAcquire(final FencegateClient client, final String name, final Duration ttl) {
        try {
            return Optional.of(client.acquire(name, ttl, Duration.ZERO).grant());
        } catch (final DeniedException denied) {
            return Optional.empty();
        }
    }

    private void awaitTrue(final String what, final ClientConfig own, final Predicate<FencegateClient> condition) {
        await(what, own, client -> Optional.of(client).filter(condition));
    }

    private <T> T await(final String what, final ClientConfig own, final Function<FencegateClient, Optional<T>> call) {
        try (FencegateClient client = FencegateClient.connectLazily(own)) {
            return deployment.supervisor().awaitResult(what, () -> {
                try {
                    return call.apply(client);
                } catch (final NotReachableException electing) {
                    return Optional.empty();
                }
            });
        }
    }
}
