package io.fencegate.benchmarks.local;

import io.fencegate.benchmarks.run.WrongResponseException;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;

/** What a client does while no answer comes: idles, and gives up after a while. One thread. */
public final class ResponseTimeout {
    private static final long ANSWER_DEADLINE_NS = WriteStream.TIMEOUT_NS;

    private final IdleStrategy idle;
    private long sinceNs;
    private boolean isIdle;

    /**
     * A patience.
     *
     * @param idle what to do while nothing happens
     */
    public ResponseTimeout(final IdleStrategy idle) {
        this.idle = idle;
    }

    /**
     * After each turn.
     *
     * @param workCount of the turn
     * @throws WrongResponseException if nothing happened for a minute
     */
    public void after(final int workCount) {
        if (workCount > 0) {
            if (isIdle) {
                idle.reset();
                isIdle = false;
            }
            return;
        }
        final long nowNs = System.nanoTime();
        if (!isIdle) {
            isIdle = true;
            sinceNs = nowNs;
        } else if (nowNs - sinceNs > ANSWER_DEADLINE_NS) {
            throw new WrongResponseException(
                    "no response for seconds=" + TimeUnit.NANOSECONDS.toSeconds(nowNs - sinceNs));
        }
        idle.idle();
    }
}
