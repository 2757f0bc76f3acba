package io.fencegate.transport.driver;

import io.aeron.driver.Receiver;
import io.aeron.driver.Sender;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.CompositeAgent;

/**
 * The parts of a shared media driver's duty cycle. Each part visits every stream, so a thread that knows what has
 * happened saves most of that time by running only one.
 *
 * <p>It reads {@code CompositeAgent.agents}, and calls the private {@code Sender.doSend}. No upstream issue is known.
 *
 * <p>Call the steps only while holding the driver's {@link SharedAgent}. Does not allocate.
 */
final class DriverSteps {
    /** Null if this version of Aeron has no such method. */
    private static final MethodHandle DO_SEND = findDoSend();

    private final Agent driver;
    private Agent receiver;
    private Sender sender;

    /** If the parts cannot be found, each step runs the whole duty cycle. */
    DriverSteps(final Agent driver) {
        this.driver = driver;
        receiver = driver;
        for (final Agent part : partsOf(driver)) {
            if (part instanceof Receiver) {
                receiver = part;
            } else if (part instanceof Sender found && DO_SEND != null) {
                sender = found;
            }
        }
    }

    /** Reads a datagram from each receive socket. Returns the work count, which includes their bytes. */
    int receive() throws Exception {
        return receiver.doWork();
    }

    /** Sends what has been published, and reads no socket. Returns the work count, which includes the bytes. */
    int send() throws Throwable {
        return sender == null ? driver.doWork() : (int) DO_SEND.invokeExact(sender, System.nanoTime());
    }

    /** Also runs commands, timers, flow control and loss detection. */
    int runAll() throws Exception {
        return driver.doWork();
    }

    private static Agent[] partsOf(final Agent driver) {
        try {
            final Field agents = CompositeAgent.class.getDeclaredField("agents");
            agents.setAccessible(true);
            return (Agent[]) agents.get(driver);
        } catch (final ReflectiveOperationException | RuntimeException otherVersion) {
            return new Agent[0];
        }
    }

    private static MethodHandle findDoSend() {
        try {
            return MethodHandles.privateLookupIn(Sender.class, MethodHandles.lookup())
                    .findVirtual(Sender.class, "doSend", MethodType.methodType(int.class, long.class));
        } catch (final ReflectiveOperationException otherVersion) {
            return null;
        }
    }
}
