package io.fencegate.client.link;

import io.aeron.Aeron;
import io.aeron.CncFileDescriptor;
import io.aeron.exceptions.AeronException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.session.LinkDelay;
import io.fencegate.transport.clock.DriverClock;
import io.fencegate.transport.heartbeat.DriverProbe;
import java.nio.file.AccessMode;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/**
 * The client's connection to its media driver. It connects at first use, and reconnects as soon as a driver is
 * available if Aeron has closed the connection: the driver died or restarted, or this process paused past the driver's
 * timeout.
 *
 * <p>Aeron's own connect waits for the driver's CnC file and heartbeat, so it is called only when both exist. A driver
 * that restarts in the same directory is detected by its new file, long before the old heartbeat times out.
 *
 * <p>Used on the client's thread. Aeron's conductor thread reports its errors here, and none of them stops the process.
 */
public final class AeronLink implements Supplier<Aeron>, AutoCloseable {
    private static final long PROBE_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long HEARTBEAT_STALE_MS = TimeUnit.SECONDS.toMillis(3);

    private final LinkDelay delay = new LinkDelay();
    private final long driverTimeoutMs;
    private final ClientThread thread;
    private final boolean isOwnerDaemon;
    private String aeronDirectoryName;
    private HostSource hosts = HostSource.NONE;
    private UnmapGuard guard;
    private long staleHeartbeatMs;
    private long staleSeenNs;
    private Aeron aeron;
    private DriverProbe driver;
    private long probedNs;
    private volatile Throwable lastError;
    private volatile boolean hasConductorDied;

    /** Thrown on the client's thread, because every new conductor would fail in the same way. */
    private volatile LinkageError linkageError;

    /**
     * Creates a link that connects at first use.
     *
     * @param driverTimeoutNs how long a silent media driver counts as alive; raised to three seconds if shorter,
     *     because a driver updates its heartbeat only once a second
     */
    public AeronLink(final String aeronDirectoryName, final long driverTimeoutNs) {
        this(aeronDirectoryName, driverTimeoutNs, new ClientThread());
    }

    /**
     * Creates a link whose buffers stay mapped while {@code thread} is entered. The caller must enter it around every
     * use of a publication or subscription.
     */
    public AeronLink(final String aeronDirectoryName, final long driverTimeoutNs, final ClientThread thread) {
        this(aeronDirectoryName, driverTimeoutNs, thread, Thread.currentThread().isDaemon());
    }

    private AeronLink(
            final String aeronDirectoryName,
            final long driverTimeoutNs,
            final ClientThread thread,
            final boolean isOwnerDaemon) {
        this.isOwnerDaemon = isOwnerDaemon;
        this.thread = thread;
        this.aeronDirectoryName = aeronDirectoryName;
        this.driverTimeoutMs = Math.max(HEARTBEAT_STALE_MS, TimeUnit.NANOSECONDS.toMillis(driverTimeoutNs));
        this.probedNs = System.nanoTime() - PROBE_INTERVAL_NS;
    }

    /** Returns a new link to another driver, with this one's timeout and thread. */
    public AeronLink linkTo(final String otherDirectory) {
        return new AeronLink(otherDirectory, TimeUnit.MILLISECONDS.toNanos(driverTimeoutMs), thread, isOwnerDaemon);
    }

    /** Sets where the users of this unused link find their servers, and the link its media driver. */
    public AeronLink follow(final HostSource source) {
        hosts = source;
        return this;
    }

    public HostSource hosts() {
        return hosts;
    }

    /** Returns a live Aeron client, connecting if needed, or null with the cause in {@link #lastError()}. */
    @Override
    public Aeron get() {
        if (aeron != null && isLost()) {
            disconnect();
        }
        if (aeron == null && isProbeDue()) {
            connect();
        }
        return aeron;
    }

    /** Disconnects from a lost or replaced driver without reconnecting, and returns the work count. */
    public int poll() {
        if (aeron == null || !isLost()) {
            return 0;
        }
        disconnect();
        return 1;
    }

    /** An error, such as a full heap, ends the conductor's thread, which may then fail to close the client. */
    private boolean isLost() {
        if (linkageError != null) {
            throw linkageError;
        }
        return aeron.isClosed() || hasConductorDied || hasMoved() || isReplaced();
    }

    private boolean hasMoved() {
        final String directory = hosts.current().aeronDirectory();
        return directory != null && !directory.equals(aeronDirectoryName);
    }

    private Thread newConductor(final Runnable runner) {
        final Thread created = new Thread(runner);
        // A connection reconnects on whichever thread polls it.
        created.setDaemon(created.isDaemon() || isOwnerDaemon);
        created.setUncaughtExceptionHandler((dead, error) -> {
            try {
                onConductorError(error);
            } finally {
                hasConductorDied = true;
            }
        });
        hasConductorDied = false;
        return created;
    }

    private void onConductorError(final Throwable error) {
        lastError = error;
        if (error instanceof LinkageError permanent && !OutOfMemory.isCauseOf(error)) {
            linkageError = permanent;
        }
    }

    private boolean isProbeDue() {
        final long nowNs = System.nanoTime();
        if (nowNs - probedNs < PROBE_INTERVAL_NS) {
            return false;
        }
        probedNs = nowNs;
        return true;
    }

    private boolean isReplaced() {
        if (driver.heartbeatAgeMs() < HEARTBEAT_STALE_MS || !isProbeDue()) {
            return false;
        }
        try (DriverProbe found = DriverProbe.open(aeronDirectoryName)) {
            return found != null && !found.isSameDriver(driver) && found.heartbeatAgeMs() < driverTimeoutMs;
        } catch (final AeronException | IllegalStateException ex) {
            lastError = ex;
            return false;
        }
    }

    private void connect() {
        if (hasMoved()) {
            aeronDirectoryName = hosts.current().aeronDirectory();
        }
        DriverProbe found = null;
        try {
            found = DriverProbe.open(aeronDirectoryName);
            if (found == null || !isAlive(found)) {
                lastError = new IllegalStateException(
                        found == null
                                ? "the directory has no initialized cnc.dat file"
                                : "the media driver's heartbeat has stopped");
                return;
            }
            guard = new UnmapGuard(thread);
            final Aeron.Context context = guard.install(new Aeron.Context());
            final long startMs =
                    found.heartbeatAgeMs() < driverTimeoutMs ? System.currentTimeMillis() : found.heartbeatMs();
            final DriverClock clock = new DriverClock(startMs, found::heartbeatMs, System::nanoTime);
            final FirstHeartbeatClock nanoClock = new FirstHeartbeatClock(context.keepAliveIntervalNs());
            aeron = Aeron.connect(context.epochClock(clock)
                    .nanoClock(nanoClock)
                    .aeronDirectoryName(aeronDirectoryName)
                    .driverTimeoutMs(driverTimeoutMs)
                    .threadFactory(this::newConductor)
                    .clientName("fencegate-client")
                    .errorHandler(this::onConductorError));
            nanoClock.catchUp();
            driver = found;
        } catch (final AeronException | IllegalStateException ex) {
            lastError = ex;
        } finally {
            if (aeron == null) {
                CloseHelper.quietClose(found);
            }
        }
    }

    /** A heartbeat that disagrees with the wall clock still shows a live driver if it advances. */
    private boolean isAlive(final DriverProbe found) {
        if (found.heartbeatAgeMs() < driverTimeoutMs) {
            return true;
        }
        final long beforeMs = staleHeartbeatMs;
        final boolean isRecent = TimeUnit.NANOSECONDS.toMillis(probedNs - staleSeenNs) < driverTimeoutMs;
        staleHeartbeatMs = found.heartbeatMs();
        staleSeenNs = probedNs;
        return isRecent && beforeMs > 0 && staleHeartbeatMs > beforeMs;
    }

    private void requireAccess() {
        final Optional<String> denial = FileAccess.denial(
                Path.of(aeronDirectoryName, CncFileDescriptor.CNC_FILE), AccessMode.READ, AccessMode.WRITE);
        if (denial.isPresent()) {
            throw new NotReachableException(
                    "Permission denied on the media driver's files: unreachable=mediaDriver " + denial.get()
                            + ". Run as the driver's user, or start the driver with driver.group set to a group"
                            + " of this user.",
                    null);
        }
    }

    private void disconnect() {
        if (guard != null) {
            guard.release();
        }
        CloseHelper.quietCloseAll(aeron, driver);
        aeron = null;
        driver = null;
    }

    /**
     * Waits for a live media driver.
     *
     * @throws NotReachableException if there is none within the timeout
     */
    public void await(final CallTimer timer, final long timeoutNs) {
        timer.begin(timeoutNs);
        while (get() == null) {
            if (timer.isOver()) {
                // Checked only after the timeout, because a starting driver has not shared its files yet.
                requireAccess();
                throw new NotReachableException(
                        "There is no live media driver: unreachable=mediaDriver directory=" + aeronDirectoryName
                                + " waitedMs=" + TimeUnit.NANOSECONDS.toMillis(timeoutNs)
                                + ". Start one in that directory, or configure the directory of a running driver.",
                        lastError);
            }
            timer.idle(0);
        }
    }

    /** Returns whether there is an Aeron client, even if its driver has died. */
    public boolean isConnected() {
        return aeron != null;
    }

    /** Returns the delay of the network to the nearest server, which all of the client's UDP sessions measure. */
    public LinkDelay delay() {
        return delay;
    }

    /** Returns the last error, or null. */
    public Throwable lastError() {
        return lastError;
    }

    /** Records an error for {@link #lastError()}. */
    public void onError(final Throwable error) {
        lastError = error;
    }

    @Override
    public void close() {
        disconnect();
    }
}
