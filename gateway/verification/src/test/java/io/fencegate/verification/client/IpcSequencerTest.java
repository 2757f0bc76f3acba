package io.fencegate.verification.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.lease.PendingLease;
import io.fencegate.client.link.ResponseSignal;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.SealKey;
import io.fencegate.testsupport.Await;
import io.fencegate.transport.wakeup.SequencerDirectory;
import io.fencegate.verification.parts.Nodes;
import io.fencegate.verification.parts.SmallServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients whose media driver names the directory of a sequencer of one node. */
@Tag("system")
class IpcSequencerTest {
    private static final SealKey.Source KEYS = SealKey.Source.of(SealKey.parse("000102030405060708090a0b0c0d0e0f"));
    private static final Duration TTL = Duration.ofHours(1);

    @TempDir
    private Path directory;

    private Nodes nodes;
    private MediaDriver driver;

    @BeforeEach
    void start() {
        nodes = new Nodes(1, directory.resolve("sequencer"), KEYS);
        driver = SmallServers.driver(directory.resolve("aeron"));
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(driver, nodes);
    }

    @Test
    void leasesNeedNoDatagramAndOutliveARestartOfTheSequencer() throws IOException {
        publish(nodes.ingressEndpoints(), nodes.aeronDirectory(0));
        try (FencegateClient holder = connect();
                FencegateClient other = connect()) {
            final Grant grant = holder.acquire("orders", TTL, Duration.ZERO).grant();
            assertEquals(grant.token(), other.describe("orders").token());
            assertFalse(hasUsedUdp());

            nodes.stopAll();
            nodes.startAll();

            assertEquals(grant.token(), acquireEventually(holder).token());
        }
    }

    @Test
    void anotherSequencersDirectoryIsIgnored() throws IOException {
        publish("0=localhost:1", nodes.aeronDirectory(0));
        try (FencegateClient client = connect()) {
            client.acquire("orders", TTL, Duration.ZERO);
            assertTrue(hasUsedUdp());
        }
    }

    @Test
    void aDriverWithoutASequencerIsGivenUpForUdp() throws IOException {
        publish(nodes.ingressEndpoints(), Path.of(driver.aeronDirectoryName()));
        try (FencegateClient client = connect()) {
            acquireEventually(client);
            assertTrue(hasUsedUdp());
        }
    }

    @Test
    void publishingFollowsNoLink() throws IOException {
        final Path key = Files.writeString(directory.resolve("key"), "secret");
        Files.createSymbolicLink(Path.of(driver.aeronDirectoryName(), "sequencer.dir.new"), key);

        publish(nodes.ingressEndpoints(), nodes.aeronDirectory(0));

        assertEquals("secret", Files.readString(key));
    }

    @Test
    void theSequencerWakesAWaiterOverIpc() throws IOException {
        publish(nodes.ingressEndpoints(), nodes.aeronDirectory(0));
        try (FencegateClient waiter = connect()) {
            // The sequencer connects to the doorbell for the first grant, which is a wake-up of its own.
            waiter.release(waitAsleep(waiter));
            waitAsleep(waiter);
            assertEquals(2, doorbellFiles().size());
        }
        assertEquals(List.of(), doorbellFiles());
    }

    @Test
    void aDatagramWakesAWaiterOverUdp() {
        try (MediaDriver own = EmbeddedDriver.launch();
                FencegateClient waiter = FencegateClient.connect(
                        ClientConfig.of(own.aeronDirectoryName()).withSequencer(nodes.ingressEndpoints()))) {
            waitAsleep(waiter);
        }
    }

    /** The sleep outlasts the test's timeout, so a missing wake-up fails it. */
    private Grant waitAsleep(final FencegateClient waiter) {
        try (FencegateClient holder = connect()) {
            final Grant grant = holder.acquire("orders", TTL, Duration.ZERO).grant();
            final PendingLease pending = waiter.offerAcquire("orders", TTL, TTL);
            Await.until(() -> waiter.poll() == 0 && pending.place() == 1);
            final ResponseSignal signal = waiter.leaseCalls().link().grantSignal();

            // Earlier wake-ups, such as that of attaching, must not pass for the grant's.
            Await.until(() -> {
                signal.arm();
                return !signal.await(1);
            });
            holder.release(grant);

            assertTrue(signal.await(TTL.toMillis()));
            Await.until(() -> waiter.poll() == 0 && pending.isDone());
            assertTrue(pending.lease().grant().token() > grant.token());
            return pending.lease().grant();
        }
    }

    private List<String> doorbellFiles() {
        return Arrays.asList(nodes.aeronDirectory(0).toFile().list((parent, name) -> name.startsWith("waiter-")));
    }

    private void publish(final String endpoints, final Path sequencer) throws IOException {
        SequencerDirectory.publish(driver.aeronDirectoryName(), endpoints, sequencer);
    }

    private FencegateClient connect() {
        return FencegateClient.connect(
                ClientConfig.of(driver.aeronDirectoryName()).withSequencer(nodes.ingressEndpoints()));
    }

    private boolean hasUsedUdp() {
        return Path.of(driver.aeronDirectoryName(), "images").toFile().list().length > 0;
    }

    private static Grant acquireEventually(final FencegateClient client) {
        return Await.value(
                () -> {
                    try {
                        return client.acquire("orders", TTL, Duration.ZERO).grant();
                    } catch (final NotReachableException notYet) {
                        return null;
                    }
                },
                () -> "no lease");
    }
}
