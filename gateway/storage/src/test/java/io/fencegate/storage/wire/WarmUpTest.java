package io.fencegate.storage.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.exceptions.AeronException;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.WarmUp;
import io.fencegate.testsupport.Await;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a gateway does before it serves leaves nothing behind. */
class WarmUpTest {
    private static final int WRITES = 20_000;

    @TempDir
    Path directory;

    @Test
    void writesOfNobodyAreServedAndNobodySeesThem() throws Exception {
        try (WireFixture fixture = new WireFixture(directory)) {
            WarmUp.run(fixture.config().aeronDirectory(), WRITES, 0, () -> false);
            fixture.launch();

            assertEquals(0, fixture.gateway.counters().responses(Verdict.ACCEPTED));
            assertEquals(0, fixture.gateway.report().resources());
            try (WireClient alice = fixture.welcomed(WireFixture.ALICE)) {
                assertEquals("Opened", alice.open("orders", WireFixture.T1).name);
            }
        }
    }

    @Test
    void itRunsBesideAServingGatewayUntilItIsStopped() throws Exception {
        try (WireFixture fixture = new WireFixture(directory)) {
            fixture.launch();
            final long position = fixture.gateway.position();
            final AtomicInteger rounds = new AtomicInteger();

            WarmUp.run(fixture.config().aeronDirectory(), Integer.MAX_VALUE, 0, () -> rounds.incrementAndGet() > 3);

            assertEquals(4, rounds.get());
            assertEquals(0, fixture.gateway.counters().responses(Verdict.ACCEPTED));
            assertEquals(position, fixture.gateway.position());
        }
    }

    @Test
    @Tag("full")
    void aDriverThatDiesMeanwhileEndsIt() throws Exception {
        try (DriverProcess driver = DriverProcess.launch(directory)) {
            final Thread killer = new Thread(() -> {
                try (Aeron beside = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectory()))) {
                    Await.until("writes of the warm-up", () -> isRead(beside.countersReader()));
                }
                driver.process().destroyForcibly();
            });
            killer.start();
            // For longer than Aeron waits for a driver.
            assertThrows(
                    AeronException.class, () -> WarmUp.run(driver.aeronDirectory(), Integer.MAX_VALUE, 0, () -> false));
            killer.join();
        }
    }

    private static boolean isRead(final CountersReader counters) {
        final boolean[] isRead = new boolean[1];
        counters.forEach((id, typeId, key, label) -> isRead[0] |=
                typeId == AeronCounters.DRIVER_SUBSCRIBER_POSITION_TYPE_ID && counters.getCounterValue(id) > 1 << 20);
        return isRead[0];
    }

    @Test
    void itTakesNotTheLastOfTheDisk() throws Exception {
        try (WireFixture fixture = new WireFixture(directory)) {
            final String aeronDirectory = fixture.config().aeronDirectory();
            assertThrows(
                    UncheckedIOException.class,
                    () -> WarmUp.run(aeronDirectory, WRITES, Long.MAX_VALUE >> 1, () -> false));
        }
    }
}
