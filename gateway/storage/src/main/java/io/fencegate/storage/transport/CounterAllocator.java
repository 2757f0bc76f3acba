package io.fencegate.storage.transport;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.status.AtomicCounter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allocates counters, and waits for each for as long as Aeron considers the media driver alive. A process that is
 * killed while it sends a command, such as the previous gateway, blocks all later commands until the driver times it
 * out. Aeron's blocking calls would give up at just that time.
 *
 * <p>Used by the thread that launches the gateway, before another thread runs Aeron's conductor.
 */
public final class CounterAllocator {
    private static final Logger LOGGER = LoggerFactory.getLogger(CounterAllocator.class);

    /** A driver that is not stalled responds much sooner. */
    private static final long WARN_AFTER_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long POLL_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final Aeron aeron;
    private boolean hasWarned;

    public CounterAllocator(final Aeron aeron) {
        this.aeron = aeron;
    }

    /**
     * Adds a counter.
     *
     * @throws AeronException if the driver is dead, or this thread is interrupted
     */
    public AtomicCounter addCounter(final int typeId, final String label) {
        final long id = aeron.asyncAddCounter(typeId, label);
        final long startNs = System.nanoTime();
        AtomicCounter counter = aeron.getCounter(id);
        while (counter == null) {
            if (Thread.currentThread().isInterrupted()) {
                throw new AeronException("interrupted while waiting for the media driver");
            }
            if (!hasWarned && System.nanoTime() - startNs > WARN_AFTER_NS) {
                hasWarned = true;
                LOGGER.warn("the media driver is running but not responding, possibly because a client was killed"
                        + " while sending it a command; waiting for the driver to time out that client"
                        + " (aeron.client.liveness.timeout)");
            }
            LockSupport.parkNanos(POLL_NS);
            counter = aeron.getCounter(id);
        }
        return counter;
    }
}
