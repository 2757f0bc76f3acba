package io.fencegate.client.link;

import io.aeron.CncFileDescriptor;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.fencegate.transport.wakeup.Doorbell;
import io.fencegate.transport.wakeup.LocalDriver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.BufferUtil;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.status.CountersReader;

/**
 * A {@link ResponseWait} on the sockets of an embedded media driver that has no other client. The status messages that
 * open a sender's window wake nobody, so sleeps are short after flow control has stopped a sender.
 *
 * <p>It maps the driver's counters itself, because the driver unmaps them whenever its thread is interrupted.
 */
public final class DriverWait implements ResponseWait {
    private static final long SLEEP_MIN_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final int FLUSHES_MAX = 64;

    private final LocalDriver driver;
    private final Path cncFile;

    /** Null while released. */
    private volatile Doorbell doorbell;

    private volatile boolean isWoken;
    private MappedByteBuffer cnc;
    private AtomicBuffer counters;
    private long senderStops;
    private long senderStoppedNs = System.nanoTime();

    private DriverWait(final LocalDriver driver, final Path cncFile) {
        this.driver = driver;
        this.cncFile = cncFile;
    }

    /** Returns a wait on a driver's sockets, or null if the driver does not report its datagrams. */
    public static ResponseWait of(final MediaDriver embedded) {
        return LocalDriver.find(embedded.aeronDirectoryName())
                .filter(local -> local.waiters().isEnabled())
                .map(local -> new DriverWait(local, Path.of(embedded.aeronDirectoryName(), CncFileDescriptor.CNC_FILE)))
                .orElse(null);
    }

    @Override
    public long prepare() {
        if (doorbell == null) {
            // Another duty cycle has to find what has arrived until now.
            return tryOpen() ? 0 : UNAVAILABLE;
        }
        int flushes = 0;
        long sentLength;
        do {
            sentLength = counter(SystemCounterDescriptor.BYTES_SENT);
            if (!driver.tryFlush()) {
                return SLEEP_MIN_NS;
            }
        } while (counter(SystemCounterDescriptor.BYTES_SENT) != sentLength && ++flushes < FLUSHES_MAX);
        // A long send may have made room for a writer that met back pressure.
        return flushes > 1 ? 0 : Math.max(SLEEP_MIN_NS, sinceSenderStoppedNs());
    }

    private long sinceSenderStoppedNs() {
        final long nowNs = System.nanoTime();
        final long stops = counter(SystemCounterDescriptor.SENDER_FLOW_CONTROL_LIMITS);
        if (stops != senderStops) {
            senderStops = stops;
            senderStoppedNs = nowNs;
        }
        return nowNs - senderStoppedNs;
    }

    private long counter(final SystemCounterDescriptor descriptor) {
        return counters.getLongVolatile(CountersReader.counterOffset(descriptor.id()));
    }

    private boolean tryOpen() {
        try {
            mapCounters();
            doorbell = new Doorbell();
        } catch (final IOException | UncheckedIOException | OutOfMemoryError noDriverOrResources) {
            release();
            return false;
        }
        doorbell.watchSockets(true);
        driver.addWatcher(doorbell);
        // Any duty cycle of the driver may take a datagram from its socket, after the client has looked for it.
        driver.waiters().setDataListener(this::wake);
        return true;
    }

    private void mapCounters() throws IOException {
        try (FileChannel file = FileChannel.open(cncFile)) {
            cnc = file.map(FileChannel.MapMode.READ_ONLY, 0, file.size());
        }
        counters = CncFileDescriptor.createCountersValuesBuffer(cnc, CncFileDescriptor.createMetaDataBuffer(cnc));
    }

    @Override
    public void sleep(final long timeoutNs) {
        final long timeoutMs = TimeUnit.NANOSECONDS.toMillis(timeoutNs);
        doorbell.arm();
        if (!isWoken && timeoutMs > 0) {
            doorbell.await(timeoutMs);
        } else if (!isWoken) {
            LockSupport.parkNanos(timeoutNs);
        }
        doorbell.disarm();
        isWoken = false;
    }

    @Override
    public void wake() {
        isWoken = true;
        final Doorbell opened = doorbell;
        if (opened != null) {
            opened.wake();
        }
    }

    @Override
    public void release() {
        if (doorbell != null) {
            driver.waiters().setDataListener(null);
            driver.removeWatcher(doorbell);
            doorbell.close();
            doorbell = null;
        }
        counters = null;
        BufferUtil.free(cnc);
        cnc = null;
    }
}
