package io.fencegate.benchmarks.latency.system;

import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.fencegate.benchmarks.local.RawQueue;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import net.openhft.chronicle.core.time.SystemTimeProvider;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;

/**
 * The baseline's server thread. It appends each message to a raw Chronicle queue, and sends it back. It owns the queue,
 * because Chronicle binds an appender to its thread.
 */
final class EchoAgent implements Agent {
    private static final int FRAGMENTS_MAX = 10;
    private static final long BACK_PRESSURE_TIMEOUT_SECONDS = 10;

    private final Subscription requests;
    private final ExclusivePublication responses;
    private final Path directory;
    private final FragmentHandler onPing = this::onPing;
    private RawQueue queue;

    EchoAgent(final Subscription requests, final ExclusivePublication responses, final Path directory) {
        this.requests = requests;
        this.responses = responses;
        this.directory = directory;
    }

    @Override
    public void onStart() {
        queue = new RawQueue(directory, SystemTimeProvider.INSTANCE);
    }

    @Override
    public int doWork() {
        return requests.poll(onPing, FRAGMENTS_MAX);
    }

    private void onPing(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        queue.append(buffer, offset, length);
        if (responses.offer(buffer, offset, length) < 0) {
            offerAgain(buffer, offset, length);
        }
    }

    /** Only the media driver ends back pressure, and its thread may have to wait for a core. */
    private void offerAgain(final DirectBuffer buffer, final int offset, final int length) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(BACK_PRESSURE_TIMEOUT_SECONDS);
        while (responses.offer(buffer, offset, length) < 0) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException(
                        "the baseline's client is not consuming responses: seconds=" + BACK_PRESSURE_TIMEOUT_SECONDS);
            }
            Thread.yield();
        }
    }

    @Override
    public void onClose() {
        CloseHelper.close(queue);
    }

    @Override
    public String roleName() {
        return EchoBaseline.THREAD_NAME;
    }
}
