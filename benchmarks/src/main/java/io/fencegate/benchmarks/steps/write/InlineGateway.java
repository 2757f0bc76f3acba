package io.fencegate.benchmarks.steps.write;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.fencegate.benchmarks.local.InProcessDriver;
import io.fencegate.benchmarks.run.WrongResponseException;
import io.fencegate.codecs.GatewayStreams;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * The gateway for the client's steps: the product's fencing rules, journal and encoders between two streams. The
 * client's own thread runs it. It has no admission, other clients or threads.
 */
final class InlineGateway implements FragmentHandler, AutoCloseable {
    private static final int FRAGMENT_LIMIT = 32;
    private static final long ROOM_DEADLINE_NS = TimeUnit.SECONDS.toNanos(10);

    private final StepDriver driver;
    private final Subscription requests;
    private Image image;
    private ExclusivePublication answers;
    private EventLoopFixture line;

    InlineGateway(final StepDriver driver) {
        this.driver = driver;
        requests = driver.aeron().addSubscription("aeron:ipc", GatewayStreams.REQUESTS_ID);
    }

    /** Whether a client's requests have come into sight. */
    boolean isFound() {
        return requests.imageCount() > 0;
    }

    /** Gives the client that was found its event loop. */
    void admit(final int payloadLength) throws Throwable {
        image = requests.imageAtIndex(0);
        answers = driver.aeron()
                .addExclusivePublication(
                        "aeron:ipc?control-mode=response|term-length=" + InProcessDriver.TERM_LENGTH
                                + "|response-correlation-id=" + image.correlationId(),
                        GatewayStreams.ANSWERS_ID);
        driver.await("client", answers::isConnected);
        line = new EventLoopFixture(payloadLength, answers);
    }

    /** Runs one duty cycle, and returns the number of requests and responses. */
    int serve() {
        line.turn();
        return image.poll(this, FRAGMENT_LIMIT) + line.release();
    }

    /** Makes fences durable, while opening. */
    void sync() {
        line.journal.fenceLog().sync();
    }

    /** Between two batches: the driver makes room for the next one. */
    void makeRoom() {
        line.tend();
        driver.work();
        final long startNs = System.nanoTime();
        while (answers.availableWindow() < InProcessDriver.TERM_LENGTH >> 2) {
            if (System.nanoTime() - startNs > ROOM_DEADLINE_NS) {
                throw new WrongResponseException(
                        "the response publication is full: window=" + answers.availableWindow());
            }
            driver.work();
        }
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        try {
            Internals.onMessage(line.adapter, line.session, buffer, offset, length);
        } catch (final Throwable thrown) {
            throw new IllegalStateException(thrown);
        }
    }

    @Override
    public void close() {
        CloseHelper.close(line);
    }
}
