package io.fencegate.client.connection;

import static io.fencegate.client.connection.Background.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.LogReader;
import io.fencegate.client.link.ResponseSignal;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import io.fencegate.testsupport.Await;
import io.fencegate.transport.wakeup.DoorbellAddress;
import java.io.File;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A follower's sleeps here outlast the test's timeout, so one lost wake-up fails it. */
@Tag("system")
@ExtendWith(FencegateExtension.class)
@Tag("aeron")
class FetchSignalTest {
    private static final long FOREVER_MS = 3_600_000;
    private static final int RECORDS = 50;

    @Test
    void theGatewayWakesAFollowerOverIpc(final EmbeddedFencegate kit, final FencegateConnection gate) throws Exception {
        final File driver = new File(kit.clientConfig().aeronDirectoryName());
        try (FencegateClient client = FencegateClient.connect(kit.clientConfig())) {
            followAsleep(client, gate, "wake/ipc");
            assertEquals(2, doorbellFiles(driver).size());
        }
        assertEquals(List.of(), doorbellFiles(driver));
    }

    @Test
    void aFeedAndAFollowDoNotBothRelyOnOneDoorbell(final EmbeddedFencegate kit) {
        final String driver = kit.clientConfig().aeronDirectoryName();
        try (ResponseSignal signal = new ResponseSignal()) {
            assertTrue(signal.tryAttachIpc(DoorbellAddress.ofReader(driver, 1)));
            assertFalse(signal.tryAttachIpc(DoorbellAddress.ofReader(driver, 2)));
            signal.detach(this);
            assertTrue(signal.tryAttachIpc(DoorbellAddress.ofReader(driver, 2)));
        }
    }

    @Test
    void aDatagramWakesAFollowerOverUdp(final EmbeddedFencegate kit, final FencegateConnection gate) throws Exception {
        try (MediaDriver driver = EmbeddedDriver.launch();
                FencegateClient client = FencegateClient.connect(ClientConfig.of(driver.aeronDirectoryName())
                        .withGateway(ConnectionString.parse(kit.udpUrl())
                                .gatewayChannel()
                                .orElseThrow()))) {
            followAsleep(client, gate, "wake/udp");
        }
    }

    private static void followAsleep(final FencegateClient client, final FencegateConnection gate, final String name)
            throws InterruptedException {
        final List<Long> offsets = new ArrayList<>();
        final LogReader reader = client.follow(name, 0);
        Await.until(
                () -> reader.poll(record -> {}, 1) == 0 && client.fetchLinks().isSignalled());
        final ResponseSignal signal = client.fetchLinks().signal();
        try (HeldLock held = gate.lock(name).acquire()) {
            for (int i = 0; i < RECORDS; i++) {
                signal.arm();
                held.writeAsync(bytes("record"));
                while (offsets.size() == i) {
                    assertTrue(signal.await(FOREVER_MS));
                    signal.arm();
                    int workCount;
                    do {
                        workCount = reader.poll(record -> offsets.add(record.offset()), 1);
                    } while (workCount > 0);
                }
            }
        }
        assertEquals(RECORDS - 1, offsets.get(RECORDS - 1));
    }

    private static List<String> doorbellFiles(final File driver) {
        return Arrays.asList(driver.list((directory, file) -> file.startsWith("reader-")));
    }
}
