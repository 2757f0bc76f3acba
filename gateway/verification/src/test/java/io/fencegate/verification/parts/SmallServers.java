package io.fencegate.verification.parts;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.journal.JournalConfig;
import io.fencegate.storage.FenceLimits;
import io.fencegate.storage.GatewayConfig;
import io.fencegate.storage.Threading;
import io.fencegate.storage.admission.Endpoints;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.session.SessionLimits;
import java.nio.file.Path;
import org.agrona.concurrent.BackoffIdleStrategy;

/** A media driver and a gateway as tests need them: with few threads and little memory. */
public final class SmallServers {
    private static final int TERM_LENGTH = 1 << 20;

    private SmallServers() {}

    /** Starts a driver with buffers in this directory, which goes with it. */
    public static MediaDriver driver(final Path directory) {
        return MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(directory.toString())
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(new BackoffIdleStrategy(10, 10, 1_000, 200_000))
                .termBufferSparseFile(true)
                .publicationTermBufferLength(TERM_LENGTH)
                .ipcTermBufferLength(TERM_LENGTH)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true));
    }

    /** A gateway over IPC with its journal in this directory. */
    public static GatewayConfig gateway(
            final String aeronDirectoryName, final Path journal, final SealKey.Source keys) {
        return gateway(aeronDirectoryName, Endpoints.ipc(), journal, keys);
    }

    /** A gateway with its journal in this directory. */
    public static GatewayConfig gateway(
            final String aeronDirectoryName, final Endpoints endpoints, final Path journal, final SealKey.Source keys) {
        return gateway(aeronDirectoryName, endpoints, journal, keys, 1 << 20, Threading.SHARED);
    }

    /** A gateway that leaves so many bytes of its disk alone, on these threads. */
    public static GatewayConfig gateway(
            final String aeronDirectoryName,
            final Endpoints endpoints,
            final Path journal,
            final SealKey.Source keys,
            final long freeFloorBytes,
            final Threading threading) {
        return new GatewayConfig(
                aeronDirectoryName,
                endpoints,
                new JournalConfig(journal, 1 << 20, freeFloorBytes, JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT),
                Durability.PROCESS,
                new FenceLimits(1 << 10, 1 << 16, 1 << 16),
                SessionLimits.DEFAULT,
                threading,
                keys,
                CredentialBook.NONE,
                GatewayScope.DEFAULT);
    }
}
