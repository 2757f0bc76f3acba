package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.CncFileDescriptor;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.fencegate.assembly.role.Gateways;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.core.grant.Grant;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.MappedByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The roles in processes of their own: whom they need, what they refuse, and how they end. */
@Tag("system")
@Timeout(300)
class RolesTest {
    @TempDir
    private Path directory;

    @Test
    @Tag("full")
    void aGatewayEndsWithItsDriverAndSharesNothing() throws Exception {
        try (Spawned driver = role("driver");
                Spawned gateway = role("gateway", "--floor", "0", "--set", "aeron.driver.timeout=3000")) {
            assertReady(driver);
            assertReady(gateway);
            try (Spawned secondDriver = role("driver");
                    Spawned secondGateway = role("gateway")) {
                assertRefused(secondDriver, 2, "the directory is in use");
                assertRefused(secondGateway, 2, "writer=pid " + gateway.pid());
            }

            driver.kill();

            assertEquals(6, gateway.awaitExit(), gateway.err());
            assertTrue(gateway.err()
                    .lines()
                    .anyMatch(line -> line.contains("Z ERROR fencegate: stopped: the media driver stopped")
                            && line.contains("exit=6")));
            assertFalse(gateway.err().contains("\tat "), gateway.err());
        }
        removeDriverDirectory();
    }

    @Test
    @Tag("full")
    void aGatewayBeginsNoJournalByItselfAndStartsAgainAtOnceAfterAStopInGoodOrder() throws Exception {
        try (Spawned driver = role("driver")) {
            assertReady(driver);
            try (Spawned gateway = role("gateway")) {
                assertRefused(gateway, 2, "there is no journal; if the journal's volume is not mounted, mount it");
                assertFalse(Files.exists(directory.resolve("journal")));
            }
            try (Spawned gateway = role("gateway", "--floor", "7/5")) {
                assertReady(gateway);
                gateway.terminate();
                assertEquals(0, gateway.awaitExit(), gateway.err());
            }
            try (Spawned gateway = role("gateway")) {
                assertReady(gateway);
                assertTrue(gateway.err().contains("generation=2 "), gateway.err());
                assertTrue(gateway.err().contains("floor=7696581394437 (7/5)"), gateway.err());
            }
        }
    }

    @Test
    @Tag("full")
    void aGatewayWithTooLittleRoomForItsFencesSaysHowMuchItNeeds() throws Exception {
        try (Spawned driver = role("driver")) {
            final String aeronDirectory = assertReady(driver).replaceAll(".*client.aeron.directory=", "");
            try (Spawned gateway = role("gateway", "--floor", "0")) {
                assertReady(gateway);
                open(aeronDirectory, "orders", 1, () -> {});
                open(aeronDirectory, "stocks", 2, () -> {});
                gateway.terminate();
                assertEquals(0, gateway.awaitExit(), gateway.err());
            }
            try (Spawned gateway = role("gateway", "--set", "fences.capacity=1")) {
                assertRefused(gateway, 2, "resources=2 resourcesMax=1 nameBytes=12 ");
                assertTrue(gateway.err().contains("; raise fences.capacity"), gateway.err());
            }
        }
    }

    @Test
    void aGatewayWithoutADriverSaysWhatToStart() throws Exception {
        try (Spawned gateway = role("gateway", "--set", "aeron.driver.timeout=500")) {
            assertRefused(gateway, 6, "start one with: fencegate driver");
        }
    }

    @Test
    @Tag("full")
    void aGatewayWaitsForADriverThatAKilledProcessHoldsUp() throws Exception {
        try (Spawned driver = role("driver", "--set", "aeron.client.liveness.timeout=5s")) {
            final String aeronDirectory = assertReady(driver).replaceAll(".*client.aeron.directory=", "");
            // What the gateway asks of the driver is answered later than it waits for a dead one: when it starts, and
            // when a
            // client leaves.
            try (HeldDriver held = new HeldDriver(aeronDirectory);
                    Spawned gateway = role("gateway", "--floor", "0", "--set", "aeron.driver.timeout=3000")) {
                Await.until(
                        () -> held.holdUpForAWholeTimeout()
                                && gateway.err().contains("the media driver is running but not responding"),
                        () -> "the gateway does not say why it waits");
                assertReady(gateway);
                Await.until(held::isFree, () -> "the driver does not go on");

                open(aeronDirectory, "orders", 1, held::holdUp);
                Await.until(held::isFree, () -> "the driver does not go on");
                open(aeronDirectory, "orders", 2, () -> {});
            }
        }
    }

    /** A client comes, and leaves after something happened. */
    private static void open(
            final String aeronDirectory, final String resource, final long token, final Runnable before) {
        final ClientConfig config = ClientConfig.of(aeronDirectory).withGateway(Gateways.CHANNEL);
        try (FencegateClient client = FencegateClient.connect(config)) {
            client.open(new Grant(resource, token, client.clientId(), 1000, 0));
            before.run();
        }
    }

    @Test
    @Tag("full")
    void aGatewayThatStoodStillForTooLongSaysSo() throws Exception {
        try (Spawned driver = role("driver", "--set", "aeron.client.liveness.timeout=5s");
                Spawned gateway = role("gateway", "--floor", "0")) {
            final String ready = assertReady(driver);
            assertReady(gateway);
            gateway.signal("STOP");
            try {
                awaitClientTimeout(Path.of(ready.replaceAll(".*client.aeron.directory=", "")));
            } finally {
                gateway.signal("CONT");
            }

            assertEquals(6, gateway.awaitExit(), gateway.err());
            assertTrue(gateway.err().contains("was paused past the driver's timeout"), gateway.err());
        }
    }

    @Test
    void aGatewayThatIsEndedWhileItStartsEndsInGoodOrder() throws Exception {
        try (Spawned driver = role("driver")) {
            assertReady(driver);
            try (Spawned gateway = role("gateway", "--floor", "0")) {
                Await.until(
                        () -> Files.exists(directory.resolve("journal")),
                        () -> "the gateway did not begin its journal");
                gateway.terminate();

                assertEquals(0, gateway.awaitExit(), gateway.err());
                assertFalse(gateway.err().contains("stopped: "), gateway.err());
            }
        }
    }

    @Test
    void aPortOfAnotherProgramAndAFileInPlaceOfADirectoryAreNamed() throws Exception {
        try (DatagramSocket another = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                Spawned driver = role("driver")) {
            final Path file = Files.writeString(directory.resolve("file"), "something else\n");
            final String taken = "localhost:" + another.getLocalPort();
            assertReady(driver);
            try (Spawned gateway = role(
                            "gateway",
                            "--floor",
                            "0",
                            "--set",
                            "gateway.udp.requests=" + taken,
                            "--set",
                            "gateway.udp.answers=localhost:9");
                    Spawned fileUser = role("gateway", "--set", "journal.directory=" + file);
                    Spawned node = role("sequencer", "--node", "0", "--set", "sequencer.members=" + taken);
                    Spawned unknown = role("sequencer", "--node", "1", "--set", "sequencer.members=" + taken)) {
                assertRefused(gateway, 2, "udpRequests=" + taken);
                assertRefused(fileUser, 2, file.toString());
                assertEquals("something else\n", Files.readString(file));
                assertRefused(node, 2, "cannot bind a sequencer port: node=0 endpoint=" + taken);
                assertRefused(unknown, 2, "no such node: --node 1 nodes=1");
            }
        }
    }

    @Test
    void aDirectoryThatIsNoJournalIsLeftAlone() throws Exception {
        final Path foreign = Files.createDirectories(directory.resolve("journal"));
        Files.writeString(foreign.resolve("journal.id"), "something else\n");
        try (Spawned driver = role("driver")) {
            assertReady(driver);
            try (Spawned gateway = role("gateway")) {
                assertRefused(gateway, 2, foreign.toString());
            }
        }
        assertEquals("something else\n", Files.readString(foreign.resolve("journal.id")));
        final InProcess audit = InProcess.run("audit", foreign.toString());
        assertEquals(2, audit.exitCode(), audit.err());
    }

    @Test
    void aRoleEndsWithTheInputThatItIsAttachedTo() throws Exception {
        try (Spawned driver = role("driver", "--attached")) {
            assertReady(driver);
            driver.endInput();
            assertEquals(0, driver.awaitExit(), driver.err());
        }
    }

    @Test
    void aRoleWhoseInputEndsTogetherWithItsSignalClosesInGoodOrder() throws Exception {
        try (Spawned driver = role("driver", "--attached")) {
            assertReady(driver);
            driver.endInput();
            driver.terminate();
            assertEquals(0, driver.awaitExit(), driver.err());
        }
    }

    /** Waits until the driver has given up a client that it did not hear of. */
    private static void awaitClientTimeout(final Path aeronDirectory) {
        final MappedByteBuffer mapped = IoUtil.mapExistingFile(
                aeronDirectory.resolve(CncFileDescriptor.CNC_FILE).toFile(), CncFileDescriptor.CNC_FILE);
        try {
            final DirectBuffer metaData = CncFileDescriptor.createMetaDataBuffer(mapped);
            final CountersReader counters = new CountersReader(
                    CncFileDescriptor.createCountersMetaDataBuffer(mapped, metaData),
                    CncFileDescriptor.createCountersValuesBuffer(mapped, metaData));
            Await.until(
                    () -> counters.getCounterValue(SystemCounterDescriptor.CLIENT_TIMEOUTS.id()) > 0,
                    () -> "the driver gave up no client");
        } finally {
            BufferUtil.free(mapped);
        }
    }

    private Spawned role(final String... args) throws IOException {
        final String[] all = new String[args.length + 2];
        System.arraycopy(args, 0, all, 0, args.length);
        all[args.length] = "--dir";
        all[args.length + 1] = directory.toString();
        return Spawned.start(directory, all);
    }

    /** What a killed driver leaves behind, the next one removes. */
    private void removeDriverDirectory() throws Exception {
        try (Spawned driver = role("driver")) {
            assertReady(driver);
        }
    }

    private static String assertReady(final Spawned role) throws IOException {
        final String ready = role.line();
        assertNotEquals(null, ready, role.err());
        assertTrue(ready.startsWith("READY role="), ready);
        return ready;
    }

    private static void assertRefused(final Spawned role, final int exitCode, final String reason) throws Exception {
        assertNull(role.line());
        assertEquals(exitCode, role.awaitExit(), role.err());
        assertTrue(role.err().contains(reason), role.err());
        assertFalse(role.err().contains("\tat "), role.err());
    }
}
