package io.fencegate.benchmarks.steps.write;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Subscription;
import io.fencegate.benchmarks.local.InProcessDriver;
import io.fencegate.benchmarks.run.WrongResponseException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;

/**
 * The media driver of the IPC steps, with touched term buffers of the product's length. During a measurement the step's
 * own thread runs it between batches, so nothing runs beside a batch, and no batch meets a publication's limit. A
 * helper thread runs it while streams are opened and closed.
 */
final class StepDriver implements AutoCloseable {
    private static final String CHANNEL = "aeron:ipc";
    private static final int STREAM_ID = 9100;
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(10);

    private final String directory = System.getProperty(StepRuns.AERON_DIRECTORY);
    private final InProcessDriver driver = InProcessDriver.invoked(directory);
    private final Aeron aeron =
            Aeron.connect(new Aeron.Context().aeronDirectoryName(directory).useConductorAgentInvoker(true));

    Aeron aeron() {
        return aeron;
    }

    String directory() {
        return directory;
    }

    /** From now on the driver runs only in {@link #work}. */
    void take() {
        driver.take();
    }

    /** Lets the helper thread run the driver again, so that streams can be closed. */
    void giveBack() {
        driver.giveBack();
    }

    /** Between two batches: the driver and its client do what is due. */
    void work() {
        driver.doWork();
        aeron.conductorAgentInvoker().invoke();
    }

    /** Waits, while opening. */
    void await(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        while (!condition.getAsBoolean()) {
            aeron.conductorAgentInvoker().invoke();
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException("timed out waiting: for=" + what);
            }
            Thread.yield();
        }
    }

    /** Opens a stream whose reader is in this thread too. */
    Stream stream() {
        final Subscription subscription = aeron.addSubscription(CHANNEL, STREAM_ID);
        final ExclusivePublication publication = aeron.addExclusivePublication(CHANNEL, STREAM_ID);
        await("stream", () -> publication.isConnected() && subscription.imageCount() > 0);
        return new Stream(this, publication, subscription.imageAtIndex(0));
    }

    @Override
    public void close() {
        CloseHelper.closeAll(driver::giveBack, aeron, driver);
    }

    /** A stream into which a step writes. Its reader skips what was written, between two batches. One thread. */
    record Stream(StepDriver driver, ExclusivePublication publication, Image image) {
        /** What was not sent is offered again, as long as it was not for want of room. */
        void checkRoom() {
            if (publication.availableWindow() < InProcessDriver.TERM_LENGTH >> 2) {
                throw new WrongResponseException("the publication is full: window=" + publication.availableWindow());
            }
        }

        /** The reader catches up, and then the driver: the next batch has room. */
        void catchUp() {
            final long end = publication.position();
            while (image.position() < end) {
                final long termEnd = (image.position() | (InProcessDriver.TERM_LENGTH - 1)) + 1;
                image.position(Math.min(end, termEnd));
            }
            driver.work();
        }
    }
}
