package io.fencegate.benchmarks.local;

import io.fencegate.benchmarks.run.WrongResponseException;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;

/** Idles a client that waits for responses, and gives up after a minute without work. One thread. */
public final class ResponseTimeout {
    private static final long ANSWER_DEADLINE_NS = WriteStream.TIMEOUT_NS;

    private final IdleStrategy idle;
    private long sinceNs;
    private boolean isIdle;

    public ResponseTimeout(final IdleStrategy idle) {
        this.idle = idle;
    }

    /** Call it after each duty cycle. It throws a {@link WrongResponseException} when it gives up. */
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
