package io.fencegate.cluster.aeron.idle;

import io.aeron.Aeron;
import io.fencegate.transport.wakeup.LocalDriver;
import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/**
 * How a component waits for the response to a driver command: it runs the driver itself, and parks briefly.
 *
 * <p>Aeron's components yield instead. On a busy host each yield lets every other thread run first, so a command takes
 * hundreds of milliseconds, and a leader needs several for each step of an election.
 *
 * <p>It relies on a private field of {@code ClientConductor}, because the consensus module and the archive create their
 * own clients. No upstream issue is known.
 *
 * <p>Thread-safe; does not allocate.
 */
final class DriverWait implements IdleStrategy {
    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(50);

    private final LocalDriver driver;

    DriverWait(final LocalDriver driver) {
        this.driver = driver;
    }

    /**
     * Makes a client wait in this way. Call it before the client's thread starts.
     *
     * @throws IllegalStateException if this version of Aeron has other fields
     */
    void installIn(final Aeron client) {
        try {
            final Object conductor = field(client, "conductor").get(client);
            field(conductor, "awaitingIdleStrategy").set(conductor, this);
        } catch (final ReflectiveOperationException changed) {
            throw new IllegalStateException("this version of aeron-client is not supported: " + changed, changed);
        }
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

    private static Field field(final Object owner, final String name) throws NoSuchFieldException {
        final Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
