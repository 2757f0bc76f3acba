package io.fencegate.cluster.aeron;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.testsupport.Await;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Faults of Aeron's archive that its later releases fix. The archive has one recording, which outlasts a replay's window. */
class ArchiveFaultsTest {
    private static final int TERM_LENGTH = 64 * 1024;
    private static final String CHANNEL = "aeron:ipc?term-length=" + TERM_LENGTH;
    private static final long RECORDING_ID = 0;
    private static final int RECORDED_STREAM_ID = 7;
    private static final int REPLAY_STREAM_ID = 8;

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> conductorTasks = new ConcurrentLinkedQueue<>();
    private volatile Thread conductor;
    private MediaDriver driver;
    private Aeron aeron;
    private Archive archive;
    private AeronArchive client;

    @TempDir
    private Path directory;

    @BeforeEach
    void launchDriver() {
        driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("aeron").toString())
                .threadingMode(ThreadingMode.SHARED)
                .timerIntervalNs(TimeUnit.MILLISECONDS.toNanos(10))
                .termBufferSparseFile(true));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(aeron, archive, driver);
    }

    /** Aeron pull request 2204. Closing the client has the effect of its timeout. A failure crashes the JVM. */
    @ParameterizedTest
    @EnumSource(names = {"SHARED", "DEDICATED"})
    void anArchiveWithOpenSessionsStopsWhenItLosesItsClient(final ArchiveThreadingMode mode) {
        launchArchive(mode);
        final long end = record();
        startReplay(end);
        final Publication recorded = client.addRecordedExclusivePublication(CHANNEL, RECORDED_STREAM_ID);
        Await.until(() -> recorded.isConnected()
                && client.findLastMatchingRecording(0, "ipc", RECORDED_STREAM_ID, recorded.sessionId()) > 0);

        stopArchiveBy(archive.context().aeron()::close);

        launchArchive(mode);
        assertEquals(end, client.getStopPosition(RECORDING_ID));
    }

    /** Aeron pull request 2166. A failed sync would keep the server from starting again by itself. */
    @Test
    void anInterruptedCloseLosesNothingAndIsNoFailedSync() {
        launchArchive(ArchiveThreadingMode.SHARED);
        final long end = record();

        stopArchiveBy(() -> Thread.currentThread().interrupt());

        assertTrue(errors.stream().anyMatch(ClosedByInterruptException.class::isInstance), errors::toString);
        errors.forEach(error -> assertNull(ClusterErrors.failedSyncOf(error)));
        launchArchive(ArchiveThreadingMode.SHARED);
        assertEquals(end, client.getStopPosition(RECORDING_ID));
    }

    /** Aeron pull request 2055. An election stops all replays, truncates, and starts again if that fails. */
    @Test
    void aTruncationDuringAReplayChangesNothingAndSucceedsWhenRepeated() {
        launchArchive(ArchiveThreadingMode.SHARED);
        final long end = record();
        final Subscription replay = startReplay(end);

        assertThrows(ArchiveException.class, () -> client.truncateRecording(RECORDING_ID, TERM_LENGTH));
        assertEquals(end, client.getStopPosition(RECORDING_ID));

        client.stopAllReplays(RECORDING_ID);
        Await.until(replay::hasNoImages);
        client.truncateRecording(RECORDING_ID, TERM_LENGTH);
        assertEquals(TERM_LENGTH, client.getStopPosition(RECORDING_ID));
    }

    private void launchArchive(final ArchiveThreadingMode mode) {
        archive = Archive.launch(new Archive.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .archiveDir(directory.resolve("archive").toFile())
                .controlChannelEnabled(false)
                .archiveClientContext(new AeronArchive.Context().controlResponseChannel(CHANNEL))
                .replicationChannel(CHANNEL)
                .segmentFileLength(TERM_LENGTH)
                .threadingMode(mode)
                .idleStrategySupplier(() -> new WorkCountIdleStrategy(this::idleConductor))
                .recorderIdleStrategySupplier(() -> new SleepingMillisIdleStrategy(1))
                .replayerIdleStrategySupplier(() -> new SleepingMillisIdleStrategy(1))
                .errorHandler(errors::add));
        ClientTimeouts.preventCrash(archive);
        client = AeronArchive.connect(new AeronArchive.Context()
                .aeron(aeron)
                .controlRequestChannel(CHANNEL)
                .controlResponseChannel(CHANNEL));
    }

    private void idleConductor(final int workCount) {
        conductor = Thread.currentThread();
        final Runnable task = conductorTasks.poll();
        if (task != null) {
            task.run();
        } else if (workCount == 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    private void stopArchiveBy(final Runnable conductorTask) {
        conductorTasks.add(conductorTask);
        Await.until(() -> !conductor.isAlive());
        archive.close();
    }

    /** Returns the end of the recording. */
    private long record() {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[1024]);
        final long end;
        try (Publication recorded = client.addRecordedExclusivePublication(CHANNEL, RECORDED_STREAM_ID)) {
            while (recorded.position() < 2 * TERM_LENGTH) {
                Await.until(() -> recorded.offer(message) > 0);
            }
            end = recorded.position();
        }
        Await.until(() -> client.getStopPosition(RECORDING_ID) == end);
        return end;
    }

    /** Nobody reads the replay, so it stays open. */
    private Subscription startReplay(final long end) {
        final Subscription replay = client.replay(RECORDING_ID, 0, end, CHANNEL, REPLAY_STREAM_ID);
        Await.until(replay::isConnected);
        return replay;
    }
}
