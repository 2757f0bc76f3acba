package io.fencegate.benchmarks.local;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.benchmarks.run.ShutdownHook;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.cluster.driver.WakingDriver;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.transport.wakeup.LocalDriver;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.BackoffIdleStrategy;

/**
 * A media driver in this JVM. Its directory is deleted when it is closed, or when the JVM exits. A driver without
 * threads is run by a helper thread until the measuring thread takes it, and again during closing.
 *
 * <p>Unless it is {@link #sparse}, its term buffers are touched beforehand. Otherwise the first pass through them would
 * measure page faults.
 */
public final class InProcessDriver implements AutoCloseable {
    /** The length of all term buffers in bytes, except for those of a {@link #waking} driver. */
    private static final int TERM_LENGTH = 1 << 20;

    private static final long PARK_NS_MIN = TimeUnit.MICROSECONDS.toNanos(1);
    private static final long PARK_NS_MAX = TimeUnit.MILLISECONDS.toNanos(1);

    private final MediaDriver driver;
    private final AgentInvoker invoker;
    private final Transport transport;
    private final ShutdownHook deletion;
    private Thread starter;
    private volatile boolean isTaken;

    private InProcessDriver(final Transport transport, final MediaDriver.Context context) {
        this.transport = transport;
        // This applies to every Aeron client that the process creates from now on, including the gateway's.
        System.setProperty(
                Aeron.Configuration.PRE_TOUCH_MAPPED_MEMORY_PROP_NAME,
                Boolean.toString(!context.termBufferSparseFile()));
        driver = MediaDriver.launch(context);
        deletion = new ShutdownHook(
                () -> FileTree.tryDelete(context.aeronDirectory().toPath()));
        invoker = driver.sharedAgentInvoker();
        giveBack();
    }

    /**
     * Starts a driver for round trips. Over IPC it is not on a message's path, and only advances publication limits.
     * Its one thread sleeps between bursts, while half a term buffer takes the messages.
     *
     * <p>Over UDP it is on the path four times in a round trip, so its sleeps would dominate the figures. The client
     * thread therefore runs it before each poll, for both sides, and two cores suffice. The hand-offs to a deployed
     * driver's threads are in neither system's figures.
     */
    public static InProcessDriver launch(final Transport transport) {
        return new InProcessDriver(transport, roundTrips(transport));
    }

    /**
     * Starts a driver whose term buffers take memory only as they are written, for very many streams. The warm-up must
     * pass through those that are measured.
     */
    public static InProcessDriver sparse(final Transport transport) {
        return new InProcessDriver(transport, roundTrips(transport).termBufferSparseFile(true));
    }

    /** Starts an IPC driver whose threads sleep until they are woken, as in the shipped profiles. */
    public static InProcessDriver waking() {
        final String directory = CommonContext.generateRandomDirName();
        final MediaDriver.Context context =
                context(directory, ThreadingMode.SHARED_NETWORK).sharedNetworkThreadFactory(Thread::new);
        return new InProcessDriver(Transport.IPC, WakingDriver.configure(context, new LocalDriver(directory)));
    }

    private static MediaDriver.Context roundTrips(final Transport transport) {
        final ThreadingMode mode = transport == Transport.IPC ? ThreadingMode.SHARED : ThreadingMode.INVOKER;
        return context(CommonContext.generateRandomDirName(), mode)
                .sharedIdleStrategy(new BackoffIdleStrategy(10, 10, PARK_NS_MIN, PARK_NS_MAX))
                .ipcTermBufferLength(TERM_LENGTH)
                .publicationTermBufferLength(TERM_LENGTH);
    }

    private static MediaDriver.Context context(final String directory, final ThreadingMode mode) {
        return new MediaDriver.Context()
                .aeronDirectoryName(directory)
                .threadingMode(mode)
                .termBufferSparseFile(false)
                .dirDeleteOnShutdown(true)
                .warnIfDirectoryExists(false);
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
            starter = new Thread(this::drive, "driver-helper");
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

    @Override
    public void close() {
        CloseHelper.closeAll(this::take, driver, deletion);
    }
}
