package io.fencegate.proxy.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.registry.BoundFloor;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.RegistryAction;
import io.fencegate.journal.Floor;
import io.fencegate.proxy.backend.AcquireStatus;
import io.fencegate.proxy.backend.Acquired;
import io.fencegate.proxy.backend.RequestId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Acquires while a rebuilt sequencer does not know the bound floor of a restored gateway yet. */
@Tag("system")
class LateCheckInTest {
    private static final long FLOOR = BoundFloor.above(0, 5);
    private static final JournalEntry JOURNAL = new JournalEntry(Partition.WHOLE, 1, FLOOR, 0, "");
    private static final Duration TTL = Duration.ofMinutes(1);

    private final Backends backends = new Backends();
    private SecuredServers servers;
    private FencegateClient operator;

    @Test
    void everyAcquireWaitsForTheCheckIn(@TempDir final Path directory) throws IOException {
        try (SecuredServers started = new SecuredServers(
                        directory, 1, CredentialBook.NONE, CredentialBook.NONE, new Floor(FLOOR), 0);
                FencegateClient client = FencegateClient.connect(started.clientConfig());
                FencegateConnection gate = FencegateConnection.connect(started.url());
                backends) {
            servers = started;
            operator = client;
            final CompletableFuture<Long> healed =
                    beforeCheckIn(() -> CompletableFuture.supplyAsync(this::healAndWrite));
            assertEquals(0, healed.join());

            forgetFloor();
            // This token is above the floor, so it needs only a new seal.
            final CompletableFuture<Long> resealed =
                    beforeCheckIn(() -> CompletableFuture.supplyAsync(this::healAndWrite));
            assertEquals(1, resealed.join());

            forgetFloor();
            try (HeldLock held = beforeCheckIn(gate.mutex("java")::acquireAsync).join()) {
                assertEquals(0, held.write(new byte[1]).offset());
            }

            final TestConnection proxy = backends.connect(backends.start(servers.clientConfig()));
            forgetFloor();
            final Reply<Acquired> plain = beforeCheckIn(() -> proxy.acquire("plain", TTL.toMillis(), 0));
            assertEquals(0, proxy.append(plain.value().ticket(), 0, "a").value());

            forgetFloor();
            final RequestId request = new RequestId("a-request-that-can-be-repeated", 0);
            final Reply<AcquireStatus> repeatable = beforeCheckIn(() -> proxy.acquire("repeatable", 0, request, 0));
            assertEquals(
                    0, proxy.append(repeatable.value().lease().ticket(), 0, "a").value());
        }
    }

    private long healAndWrite() {
        try (FencegateClient client = FencegateClient.connect(servers.clientConfig())) {
            final Grant low = client.acquire("healed", TTL, Duration.ZERO).grant();
            final FencedWriter writer = client.openOrHeal(low);
            final long offset = writer.write(new byte[1]).offset();
            client.release(writer.grant());
            return offset;
        }
    }

    /** Starts an acquire, and registers the floor once the gateway has refused two seals. */
    private <T> T beforeCheckIn(final Supplier<T> acquire) {
        final long before = servers.responses(Verdict.BAD_SEAL);
        final T pending = acquire.get();
        backends.runUntil(() -> servers.responses(Verdict.BAD_SEAL) >= before + 2);
        operator.journals().change(new JournalChange(RegistryAction.DECLARE, JOURNAL));
        return pending;
    }

    private void forgetFloor() {
        operator.journals().change(new JournalChange(RegistryAction.FORGET, JOURNAL));
    }
}
