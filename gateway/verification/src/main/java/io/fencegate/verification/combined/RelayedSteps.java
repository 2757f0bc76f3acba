package io.fencegate.verification.combined;

import io.fencegate.client.Receipt;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.RetainedLease;
import io.fencegate.client.error.FencegateException;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.harness.RespConnection;
import io.fencegate.harness.TcpForwarder;
import io.fencegate.verification.checker.model.ResourceModel;
import io.fencegate.verification.checker.model.StoredRecord;
import io.fencegate.verification.checker.model.Write;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.deployment.Invocation;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Steps for Java clients that share the proxy's sequencer session and gateway trunks. The load is paused, and the timeout
 * is longer than any outage, so every failure of a call is a violation. Not thread-safe.
 */
final class RelayedSteps {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration TTL = Duration.ofMinutes(5);
    private static final int SHORT_LIVED_CLIENTS = 30;
    private static final Duration SLOW_ROUND_TRIP = Duration.ofMillis(300);
    private static final long SLOW_BITS_PER_SECOND = 1_000_000;

    /** The batch on the slow link has several parts, and takes two attempt timeouts. */
    private static final int SLOW_BATCH_COUNT = 16;

    private static final int SLOW_PADDING_LENGTH = 16_000;

    /** Long enough for the proxy to detach a client whose connection has ended. */
    private static final long DETACH_MS = 2_000;

    /** A grant to a dead waiter would block the lock for longer. */
    private static final long HAND_OVER_MS = LeaseLimits.PUSHED_RUN_MAX_MS / 2;

    private final PartitionRun partition;
    private final PackagedDeployment deployment;
    private final ServerSteps servers;
    private final ResourceModel resource;
    private final Iterator<String> freshNames;
    private int payloads;

    RelayedSteps(final PartitionRun partition, final ServerSteps servers) {
        this.partition = partition;
        this.servers = servers;
        deployment = partition.deployment();
        resource = partition.model().resources().get(0);
        freshNames = partition.model().names("awaited-").iterator();
    }

    /** A holder keeps its lock through a rotation. The restarts make it, and the clients of the load, log in again. */
    void rotateSecret() {
        withConnection(connection -> {
            try (HeldLock held = acquire(connection, resource.name())) {
                write(held);
                partition.rotation().run(this::auth);
                servers.restart(partition.gateway().nodes(), true);
                write(held);
                servers.restartProxy();
                write(held);
                Checks.require(held.isConfirmed(), () -> "a lock was lost in the rotation of a secret");
            }
        });
    }

    /** A retained lease outlasts its unlock and the proxy, and only its own thread can take the lock meanwhile. */
    void retainLease() {
        withConnection(connection -> {
            final HeldLock first = acquire(connection, resource.name());
            final long token = first.token();
            try (RetainedLease retained = first.retain()) {
                first.close();
                servers.restartProxy();
                Checks.require(retained.isConfirmed(), () -> "a retained lease was lost");
                withConnection(rival -> Checks.require(
                        tryAcquire(rival, resource.name(), Duration.ZERO).isEmpty(),
                        () -> "a retained lease has a second holder"));
                try (HeldLock again = acquire(connection, resource.name())) {
                    Checks.require(again.token() == token, () -> "a retained lease has changed its token");
                    write(again);
                }
            }
            withConnection(this::lockAndWrite);
        });
    }

    /** Many clients write and end, one over a slow link. Another is killed while it waits, and must be skipped. */
    void runShortLivedClients() {
        for (int i = 0; i < SHORT_LIVED_CLIENTS; i++) {
            withConnection(this::lockAndWrite);
        }
        writeOverSlowLink();
        withConnection(holder -> withConnection(successor -> handOverPastDeadWaiter(holder, successor)));
    }

    private void writeOverSlowLink() {
        final int port = PackagedDeployment.proxyPort(partition.model().index());
        try (TcpForwarder link = new TcpForwarder(port, SLOW_ROUND_TRIP, SLOW_BITS_PER_SECOND)) {
            withConnection(partition.proxyUrl(link.port(), TIMEOUT), connection -> {
                try (HeldLock held = acquire(connection, resource.name())) {
                    writeBatch(held);
                    write(held);
                    Checks.require(held.isConfirmed(), () -> "a lock was lost on a slow link");
                }
            });
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private void writeBatch(final HeldLock held) {
        final List<byte[]> batch = Stream.generate(() -> nextPayload(SLOW_PADDING_LENGTH))
                .limit(SLOW_BATCH_COUNT)
                .toList();
        final List<Write> writes = batch.stream()
                .map(payload -> resource.add(held.token(), StoredRecord.contentOf(payload)))
                .toList();
        final List<Receipt> receipts = held.writeAtomic(batch);
        for (int i = 0; i < writes.size(); i++) {
            writes.get(i).onReceipt(receipts.get(i));
        }
    }

    /** The two connections keep the shared session open, so only a detach can show that the waiter has left. */
    private void handOverPastDeadWaiter(final FencegateConnection holder, final FencegateConnection successor) {
        final String name = freshNames.next();
        final HeldLock held = acquire(holder, name);
        final Invocation waiter =
                deployment.start("acquire", name, "--wait", "5m", "--url", partition.proxyUrl(TIMEOUT));
        partition.probe().awaitWaiters(name, 1);
        final CompletableFuture<HeldLock> next = successor.mutex(name).acquireAsync();
        partition.probe().awaitWaiters(name, 2);
        waiter.process().kill();
        deployment.supervisor().sleep(DETACH_MS);
        held.close();
        deployment.supervisor().awaitAtMost(HAND_OVER_MS, next::isDone);
        Checks.require(next.isDone(), () -> "a dead waiter was not skipped: resource=" + name);
        next.join().close();
    }

    private void withConnection(final Consumer<FencegateConnection> work) {
        withConnection(partition.proxyUrl(TIMEOUT), work);
    }

    private void withConnection(final String url, final Consumer<FencegateConnection> work) {
        partition.pauseLoad();
        try (FencegateConnection connection = FencegateConnection.connect(url)) {
            work.accept(connection);
        } catch (final FencegateException failed) {
            throw Checks.violation("a client of the proxy has failed: " + failed);
        }
    }

    private void lockAndWrite(final FencegateConnection connection) {
        try (HeldLock held = acquire(connection, resource.name())) {
            write(held);
        }
    }

    private void write(final HeldLock held) {
        final byte[] payload = nextPayload(0);
        resource.add(held.token(), StoredRecord.contentOf(payload)).send(() -> held.write(payload));
    }

    private byte[] nextPayload(final int paddingLength) {
        return ("relayed-" + ++payloads + "x".repeat(paddingLength)).getBytes(StandardCharsets.US_ASCII);
    }

    private String auth(final String name, final String secret) {
        final int port = PackagedDeployment.proxyPort(partition.model().index());
        try (RespConnection proxy = new RespConnection(port, (int) TIMEOUT.toMillis())) {
            return "+" + proxy.call("AUTH", name, secret);
        } catch (final RespConnection.ErrorReply refused) {
            return "-" + refused.getMessage();
        } catch (final IOException failed) {
            throw Checks.violation("the proxy did not reply to AUTH: " + failed);
        }
    }

    private static HeldLock acquire(final FencegateConnection connection, final String name) {
        return tryAcquire(connection, name, TIMEOUT)
                .orElseThrow(() -> Checks.violation(name + " is still locked after " + TIMEOUT.toMillis() + " ms"));
    }

    private static Optional<HeldLock> tryAcquire(
            final FencegateConnection connection, final String name, final Duration wait) {
        try {
            return connection.lock(name, TTL).tryAcquire(wait);
        } catch (final InterruptedException unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }
}
