package io.fencegate.transport.driver;

import io.aeron.driver.Receiver;
import io.aeron.driver.Sender;
import org.agrona.concurrent.Agent;

/**
 * The parts of a shared media driver's duty cycle. Each part visits every stream, so a thread that knows what has
 * happened saves most of that time by running only one.
 *
 * <p>It reads {@code CompositeAgent.agents}, and calls the private {@code Sender.doSend}. No upstream issue is known.
 *
 * <p>Call the steps only while holding the driver's {@link SharedAgent}. Does not allocate.
 */
final class DriverSteps {
    private final Agent driver;
    private Agent receiver;
    private Sender sender;

    /** Takes the agent of a driver whose sender and receiver share a thread. */
    DriverSteps(final Agent driver) {
        this.driver = driver;
        for (final Agent part : DriverInternals.parts(driver)) {
            if (part instanceof Receiver) {
                receiver = part;
            } else if (part instanceof Sender found) {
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
        return DriverInternals.send(sender, System.nanoTime());
    }

    /** Also runs commands, timers, flow control and loss detection. */
    int runAll() throws Exception {
        return driver.doWork();
    }
}
