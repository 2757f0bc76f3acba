package io.fencegate.client.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.testsupport.Await;
import java.lang.invoke.StringConcatException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The link survives a stalled thread and a clock step. Without the guard, the first two tests crash the JVM. */
class AeronLinkTest {
    @TempDir
    Path directory;

    private final AtomicLong stepMs = new AtomicLong();
    private final ClientThread thread = new ClientThread();
    private MediaDriver driver;
    private AeronLink link;
    private Aeron aeron;
    private Subscription subscription;
    private ExclusivePublication publication;

    @BeforeEach
    void start() {
        driver = EmbeddedDriver.launch(ClientDriverDirectories.newContext(directory)
                .ipcTermBufferLength(1 << 16)
                .timerIntervalNs(TimeUnit.MILLISECONDS.toNanos(20))
                .epochClock(() -> System.currentTimeMillis() + stepMs.get()));
        link = new AeronLink(driver.aeronDirectoryName(), TimeUnit.SECONDS.toNanos(10), thread);
        aeron = link.get();
        subscription = aeron.addSubscription("aeron:ipc", 1);
        publication = aeron.addExclusivePublication("aeron:ipc", 1);
        Await.until(() -> subscription.isConnected() && publication.offer(new UnsafeBuffer(new byte[] {42})) > 0);
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(link, driver);
    }

    @Test
    void memoryStaysMappedWhileTheConductorCloses() {
        assertEquals(42, readAfter(driver::close));
    }

    @Test
    void memoryStaysMappedAfterTheImageIsLost() {
        aeron.context().resourceLingerDurationNs(0);
        assertEquals(42, readAfter(publication::revoke));
    }

    @Test
    void aClientOutlivesStepsOfTheDriversClock() {
        for (final long step : new long[] {30_000, -3_600_000}) {
            stepMs.set(step);
            Await.until(() -> aeron.isClosed()
                    || Math.abs(clientHeartbeatMs() - System.currentTimeMillis() - step) < 5_000
                            && Math.abs(aeron.context().epochClock().time() - System.currentTimeMillis() - step)
                                    < 5_000);
            aeron.addCounter(1000, "alive").close();
            assertEquals(
                    0,
                    driver.context()
                            .systemCounters()
                            .get(SystemCounterDescriptor.CLIENT_TIMEOUTS)
                            .get());
        }
    }

    /** This is the error of JDK 25 for the first call of such a string concatenation. */
    @Test
    void aMessageThatWasLinkedOnAFullHeapDoesNotEndTheLink() {
        final Throwable spinning = new StringConcatException("Exception while spinning", new OutOfMemoryError());
        final Error first = new BootstrapMethodError(new StringConcatException("Generator failed", spinning));
        aeron.context().errorHandler().onError(first);
        assertSame(aeron, link.get());
    }

    /** Each later call fails without a cause, and so would each new client that needs it. */
    @Test
    void aCallSiteThatHasFailedForGoodEndsTheLink() {
        final Error repeated = new BootstrapMethodError("bootstrap method initialization exception");
        aeron.context().errorHandler().onError(repeated);
        assertSame(repeated, assertThrows(BootstrapMethodError.class, link::get));
    }

    private long clientHeartbeatMs() {
        final CountersReader counters = driver.context().countersManager();
        return counters.getCounterValue(
                counters.findByTypeIdAndRegistrationId(AeronCounters.DRIVER_HEARTBEAT_TYPE_ID, aeron.clientId()));
    }

    private long readAfter(final Runnable fault) {
        final AtomicLong read = new AtomicLong();
        thread.enterAlone();
        subscription.poll(
                (buffer, offset, length, header) -> {
                    fault.run();
                    Await.until(subscription::hasNoImages);
                    // The stall under test: many duty cycles of the conductor.
                    final long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(150);
                    Await.until(() -> System.nanoTime() - untilNs > 0);
                    read.set(buffer.getByte(offset));
                },
                1);
        thread.exit(true);
        return read.get();
    }
}
