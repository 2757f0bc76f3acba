package io.fencegate.benchmarks.local;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.benchmarks.run.Transport;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.BackoffIdleStrategy;

/**
 * The media driver of a gateway and its baseline, in this process.
 *
 * <p>Over IPC it is not on a message's path, and only advances publication limits. Its one thread sleeps between
 * bursts, while half a term buffer takes the messages.
 *
 * <p>Over UDP it is on the path four times in a round trip, so its sleeps would dominate the figures. The client thread
 * therefore runs it before each poll, for both sides, and two cores suffice. A helper thread runs it before the client
 * takes it over, and during closing. The hand-offs to a deployed driver's threads are in neither system's figures.
 *
 * <p>Unless it is {@link #sparse}, all term buffers have one length and are touched beforehand. Otherwise the first
 * pass through them would measure page faults.
 */
public final class InProcessDriver implements AutoCloseable {
    private static final int TERM_LENGTH = 1 << 20;
    private static final long PARK_NS_MIN = TimeUnit.MICROSECONDS.toNanos(1);
    private static final long PARK_NS_MAX = TimeUnit.MILLISECONDS.toNanos(1);

    private final MediaDriver driver;
    private final AgentInvoker invoker;
    private final Transport transport;
    private Thread starter;
    private volatile boolean isTaken;

    private InProcessDriver(final Transport transport, final boolean isSparse) {
        this.transport = transport;
        // For every Aeron client of this process that is made from now on, also for those that systems make
        // themselves.
        System.setProperty(Aeron.Configuration.PRE_TOUCH_MAPPED_MEMORY_PROP_NAME, Boolean.toString(!isSparse));
        driver = MediaDriver.launchEmbedded(new MediaDriver.Context()
                .threadingMode(transport == Transport.IPC ? ThreadingMode.SHARED : ThreadingMode.INVOKER)
                .sharedIdleStrategy(new BackoffIdleStrategy(10, 10, PARK_NS_MIN, PARK_NS_MAX))
                .ipcTermBufferLength(TERM_LENGTH)
                .publicationTermBufferLength(TERM_LENGTH)
                .termBufferSparseFile(isSparse)
                .dirDeleteOnShutdown(true)
                .warnIfDirectoryExists(false));
        invoker = driver.sharedAgentInvoker();
        giveBack();
    }

    /** Starts a driver in its own directory, which is deleted when it is closed. */
    public static InProcessDriver launch(final Transport transport) {
        return new InProcessDriver(transport, false);
    }

    /**
     * Starts a driver whose term buffers take memory only as they are written, for very many streams. The warm-up must
     * pass through those that are measured.
     */
    public static InProcessDriver sparse(final Transport transport) {
        return new InProcessDriver(transport, true);
    }

    private void drive() {
        while (!isTaken) {
            if (invoker.invoke() == 0) {
                LockSupport.parkNanos(PARK_NS_MIN);
            }
        }
    }

    /** From now on only the calling thread runs a driver that has no thread. */
    public void take() {
        isTaken = true;
        if (starter != null) {
            try {
                starter.join();
            } catch (final InterruptedException stopped) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while the driver was handed over", stopped);
            }
            starter = null;
        }
    }

    /** Lets a helper thread run the driver again, because closing a client waits for it. */
    public void giveBack() {
        if (invoker != null && starter == null) {
            isTaken = false;
            starter = new Thread(this::drive, "latency-driver");
            starter.setDaemon(true);
            starter.start();
        }
    }

    /** Runs a driver that has no thread, and returns the work count. */
    public int doWork() {
        return invoker == null ? 0 : invoker.invoke();
    }

    public Transport transport() {
        return transport;
    }

    public String aeronDirectory() {
        return driver.aeronDirectoryName();
    }

    public Path directory() {
        return Path.of(driver.aeronDirectoryName());
    }

    @Override
    public void close() {
        try {
            take();
        } finally {
            driver.close();
        }
    }
}
