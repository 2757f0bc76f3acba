package io.fencegate.cluster.aeron.idle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.cluster.driver.WakingDriver;
import io.fencegate.transport.wakeup.LocalDriver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.errors.ErrorLogReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The clients of the consensus module and the archive. */
class DriverWaitTest {
    private final List<Throwable> errors = new ArrayList<>();
    private final Throwable error = new IllegalStateException("an error of the client");

    @TempDir
    private Path directory;

    private MediaDriver driver;
    private DriverWait wait;

    @BeforeEach
    void launchDriver() {
        final String name = directory.resolve("driver").toString();
        final LocalDriver local = new LocalDriver(name);
        final MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(name)
                .threadingMode(ThreadingMode.SHARED)
                .sharedThreadFactory(Thread::new)
                .termBufferSparseFile(true)
                .dirDeleteOnShutdown(true);
        driver = MediaDriver.launch(WakingDriver.configure(context, local));
        wait = new DriverWait(local);
    }

    @AfterEach
    void closeDriver() {
        driver.close();
    }

    @Test
    void anArchiveWaitsInThisWayLogsItsClientsErrorsAndClosesTheClient() {
        final Archive.Context context = new Archive.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .archiveDir(directory.resolve("archive").toFile())
                .controlChannel("aeron:udp?endpoint=localhost:0")
                .replicationChannel("aeron:udp?endpoint=localhost:0")
                .threadingMode(ArchiveThreadingMode.INVOKER)
                .epochClock(SystemEpochClock.INSTANCE)
                .errorHandler(errors::add);

        try (Archive archive = Archive.launch(wait.installIn(context))) {
            final Aeron.Context client = archive.context().aeron().context();
            client.errorHandler().onError(error);

            assertSame(wait, client.awaitingIdleStrategy());
            assertEquals(List.of(error), errors);
            assertTrue(ErrorLogReader.hasErrors(context.archiveMarkFile().errorBuffer()));
        }
        assertTrue(context.aeron().isClosed());
    }

    @Test
    void aConsensusModulesClientReportsToAnErrorHandlerThatIsSetLater() {
        final ConsensusModule.Context context = wait.installIn(new ConsensusModule.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .epochClock(SystemEpochClock.INSTANCE));

        try (Aeron client = context.aeron()) {
            context.errorHandler(errors::add);
            client.context().errorHandler().onError(error);

            assertSame(wait, client.context().awaitingIdleStrategy());
            assertEquals(List.of(error), errors);
            assertTrue(context.ownsAeronClient());
        }
    }
}
