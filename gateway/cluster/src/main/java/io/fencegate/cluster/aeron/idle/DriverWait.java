package io.fencegate.cluster.aeron.idle;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.RethrowingErrorHandler;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveCounters;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ConsensusModuleVersion;
import io.aeron.cluster.service.ClusterCounters;
import io.fencegate.transport.wakeup.LocalDriver;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpLock;

/**
 * How a component waits for the response to a driver command: it runs the driver itself, and parks briefly.
 *
 * <p>Aeron's components yield instead. On a busy host each yield lets every other thread run first, so a command takes
 * hundreds of milliseconds, and a leader needs several for each step of an election.
 *
 * <p>The clients that the consensus module and the archive would create always yield, so this supplies clients that
 * differ from those only in how they wait. No upstream issue is known.
 *
 * <p>Thread-safe; waiting does not allocate.
 */
final class DriverWait implements IdleStrategy {
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final LocalDriver driver;

    DriverWait(final LocalDriver driver) {
        this.driver = driver;
    }

    /** Connects the client of an archive that is about to be launched, which then owns it. Returns the context. */
    Archive.Context installIn(final Archive.Context archive) {
        final Aeron aeron = Aeron.connect(invokedClient()
                .aeronDirectoryName(archive.aeronDirectoryName())
                .epochClock(archive.epochClock())
                .errorHandler(error -> archive.errorHandler().onError(error))
                .clientName("archive"));
        archive.aeron(aeron).ownsAeronClient(true).archiveId(aeron.clientId());
        return archive.errorCounter(ArchiveCounters.allocate(
                aeron,
                new ExpandableArrayBuffer(),
                AeronCounters.ARCHIVE_ERROR_COUNT_TYPE_ID,
                "Archive Errors",
                archive.archiveId()));
    }

    /** Does the same for a consensus module. */
    ConsensusModule.Context installIn(final ConsensusModule.Context module) {
        final Aeron aeron = Aeron.connect(invokedClient()
                .aeronDirectoryName(module.aeronDirectoryName())
                .epochClock(module.epochClock())
                .errorHandler(error -> module.errorHandler().onError(error))
                .clientName("consensus-module-" + module.clusterId() + "-" + module.clusterMemberId()));
        module.aeron(aeron).ownsAeronClient(true);
        return module.errorCounter(ClusterCounters.allocateVersioned(
                aeron,
                new ExpandableArrayBuffer(),
                "Cluster Errors",
                AeronCounters.CLUSTER_CONSENSUS_MODULE_ERROR_COUNT_TYPE_ID,
                module.clusterId(),
                ConsensusModuleVersion.VERSION,
                ConsensusModuleVersion.GIT_SHA));
    }

    /**
     * Returns the context of a client that runs on its component's thread. Its error handler must ask for the component's
     * at each error, because the launch replaces that with one that also writes to the error log.
     */
    private Aeron.Context invokedClient() {
        return new Aeron.Context()
                .useConductorAgentInvoker(true)
                .clientLock(NoOpLock.INSTANCE)
                .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                .awaitingIdleStrategy(this);
    }

    /** A client calls this when it has written the command. */
    @Override
    public void reset() {
        driver.tryFlush();
    }

    @Override
    public void idle() {
        LockSupport.parkNanos(PARK_NS);
        driver.tryFlush();
    }

    @Override
    public void idle(final int workCount) {
        if (workCount == 0) {
            idle();
        }
    }
}
