package io.fencegate.benchmarks.driver;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * A system in a world without time of its own: the clock rises by a step whenever the loop idles, each response takes
 * {@code serviceNs}, no response comes during a stall, and no more than {@code windowMax} messages are taken unanswered.
 */
final class ScriptedSystem implements SystemUnderTest {
    static final long SERVICE_NS = 1_000;

    final List<Integer> offers = new ArrayList<>();
    private final Deque<Long> sentNs = new ArrayDeque<>();
    private final Deque<Integer> senders = new ArrayDeque<>();
    private final int writers;
    long stepNs = 1_000;
    long stallFromNs = Long.MAX_VALUE;
    long stallToNs = Long.MAX_VALUE;
    int windowMax = Integer.MAX_VALUE;
    long wrongResponseAt = Long.MAX_VALUE;
    private long nowNs;
    private long acknowledged;

    ScriptedSystem(final int writers) {
        this.writers = writers;
    }

    @Override
    public int writers() {
        return writers;
    }

    @Override
    public boolean offer(final int writer) {
        if (sentNs.size() >= windowMax) {
            return false;
        }
        offers.add(writer);
        sentNs.add(nowNs);
        senders.add(writer);
        return true;
    }

    @Override
    public int poll(final Responses responses) {
        int count = 0;
        while (!sentNs.isEmpty() && !isStalled() && sentNs.peek() + SERVICE_NS <= nowNs) {
            if (++acknowledged == wrongResponseAt) {
                throw new WrongResponseException("scripted");
            }
            sentNs.remove();
            responses.onResponse(senders.remove());
            count++;
        }
        return count;
    }

    private boolean isStalled() {
        return nowNs >= stallFromNs && nowNs < stallToNs;
    }

    long nanoTime() {
        return nowNs;
    }

    void idle(final int workCount) {
        if (workCount == 0) {
            nowNs += stepNs;
        }
    }
}
