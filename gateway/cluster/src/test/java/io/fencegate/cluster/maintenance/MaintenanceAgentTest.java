package io.fencegate.cluster.maintenance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.archive.ArchivingMediaDriver;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterBackup;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.cluster.config.Topology;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.NoOpLock;
import org.agrona.concurrent.SystemEpochClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The maintenance agent of a node whose consensus module is made up of counters; its client's time is moved by hand. */
class MaintenanceAgentTest {
    private static final int TURNS_MAX = 100;

    @TempDir
    private Path directory;

    private final AtomicLong stoodStillNs = new AtomicLong();
    private final Ends ends = new Ends();

    @Test
    void anAgentThatStoodStillForTooLongEndsAndReadsNoMemoryThatIsGone() throws Exception {
        try (ArchivingMediaDriver driver = driver();
                Aeron module = Aeron.connect(new Aeron.Context()
                        .aeronDirectoryName(driver.mediaDriver().aeronDirectoryName()))) {
            final MaintenanceAgent agent = agent();
            agent.onStarted(consensusModule(module));
            final AgentInvoker invoker = new AgentInvoker(error -> {}, null, agent);
            invoker.start();
            invoker.invoke();
            assertFalse(invoker.isClosed());

            stoodStillNs.set(TimeUnit.MINUTES.toNanos(1));
            for (int turn = 0; turn < TURNS_MAX && !invoker.isClosed(); turn++) {
                invoker.invoke();
            }

            assertEquals(1, ends.count);
        }
    }

    private MaintenanceAgent agent() throws Exception {
        final Aeron aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(aeronDirectory())
                .useConductorAgentInvoker(true)
                .clientLock(NoOpLock.INSTANCE)
                .nanoClock(() -> System.nanoTime() + stoodStillNs.get())
                .errorHandler(error -> {}));
        final AeronArchive archive = AeronArchive.connect(new AeronArchive.Context()
                .aeron(aeron)
                .ownsAeronClient(false)
                .lock(NoOpLock.INSTANCE)
                .controlRequestChannel("aeron:ipc")
                .controlRequestStreamId(AeronArchive.Configuration.localControlStreamId())
                .controlResponseChannel("aeron:ipc"));
        final Path cluster = Files.createDirectories(directory.resolve("cluster"));
        final String endpoint = "localhost:" + PortFinder.inARow("localhost", 1);
        return new MaintenanceAgent(
                new MaintainedNode(
                        "sequencer", 0, List.of(endpoint), cluster, 0, MaintenanceConfig.DEFAULT, Topology.FIXED),
                aeron,
                archive,
                SystemEpochClock.INSTANCE,
                new ServiceHooks() {},
                ends,
                error -> {});
    }

    private static ConsensusModule.Context consensusModule(final Aeron aeron) {
        final int type = 1_000_000;
        return new ConsensusModule.Context()
                .moduleStateCounter(aeron.addCounter(type, "state"))
                .electionStateCounter(aeron.addCounter(type, "election"))
                .clusterNodeRoleCounter(aeron.addCounter(type, "role"))
                .commitPositionCounter(aeron.addCounter(type, "committed"))
                .controlToggleCounter(aeron.addCounter(type, "toggle"));
    }

    private ArchivingMediaDriver driver() {
        return ArchivingMediaDriver.launch(
                new MediaDriver.Context()
                        .aeronDirectoryName(aeronDirectory())
                        .threadingMode(ThreadingMode.SHARED)
                        .termBufferSparseFile(true)
                        .dirDeleteOnShutdown(true),
                new Archive.Context()
                        .aeronDirectoryName(aeronDirectory())
                        .archiveDir(directory.resolve("archive").toFile())
                        .controlChannel("aeron:udp?endpoint=localhost:" + PortFinder.inARow("localhost", 1))
                        .replicationChannel("aeron:udp?endpoint=localhost:0")
                        .recordingEventsEnabled(false)
                        .threadingMode(ArchiveThreadingMode.SHARED));
    }

    private String aeronDirectory() {
        return directory.resolve("aeron").toString();
    }

    /** Counts the ends of a maintenance agent that starts nothing. */
    private static final class Ends implements NodeControl {
        private int count;

        @Override
        public ConsensusModule.Context startConsensus(final Runnable keepAlive) {
            throw new AssertionError("it runs already");
        }

        @Override
        public ClusterBackup startCopy() {
            throw new AssertionError("it has its log");
        }

        @Override
        public void onOutdated(final String fact) {
            throw new AssertionError(fact);
        }

        @Override
        public ServiceProgress progress() {
            return new ServiceProgress();
        }

        @Override
        public long datagramsDropped() {
            return 0;
        }

        @Override
        public long errors() {
            return 0;
        }

        @Override
        public void onTick() {
            // Nothing depends on time here.
        }

        @Override
        public void onRefused(final String fact) {
            throw new AssertionError(fact);
        }

        @Override
        public void onTerminated() {
            count++;
        }

        @Override
        public void onProgress(final String fact) {
            throw new AssertionError(fact);
        }
    }
}
