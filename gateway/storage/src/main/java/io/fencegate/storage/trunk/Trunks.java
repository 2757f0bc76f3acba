package io.fencegate.storage.trunk;

import io.fencegate.transport.trunk.BufferPool;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.ArrayListUtil;

/** The trunks that one agent serves, and the bounds on their memory. That agent's thread. */
public final class Trunks {
    /** The heap for each stream that is allowed. An idle one uses about a quarter of it. */
    private static final int HEAP_PER_STREAM = 8 * 1024;

    /** While unread requests take this many bytes, the trunks are not read. */
    private static final long QUEUED_LENGTH_MAX = 32L << 20;

    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    final BufferPool pool = new BufferPool(QUEUED_LENGTH_MAX);

    private final ArrayList<Trunk> trunks = new ArrayList<>();
    private final long streamsMax = Runtime.getRuntime().maxMemory() / HEAP_PER_STREAM;
    private int streams;
    private long checkedNs;

    /** The trunk that is read first. It rotates, so that one cannot take all the room that becomes free. */
    private int first;

    public void add(final Trunk trunk, final Trunk.Owner owner, final long nowNs) {
        checkedNs = trunks.isEmpty() ? nowNs : checkedNs;
        trunk.start(this, owner, nowNs);
        trunks.add(trunk);
    }

    /** Queues the trunks' requests at their streams, and runs the logins. Returns the work count. */
    public int doWork(final long nowNs, final boolean isServing) {
        final int count = trunks.size();
        first = first + 1 < count ? first + 1 : 0;
        int work = 0;
        for (int i = 0; i < count; i++) {
            work += trunks.get((first + i) % count).doWork(nowNs, isServing);
        }
        if (nowNs - checkedNs >= CHECK_INTERVAL_NS) {
            if (pool.isExhausted()) {
                // What they wait for, such as a credit or the rest of another's batch, may be unread in a trunk.
                trunks.forEach(trunk -> trunk.disconnectStalled(checkedNs));
            }
            checkedNs = nowNs;
            for (int i = count - 1; i >= 0; i--) {
                if (trunks.get(i).tryEnd()) {
                    ArrayListUtil.fastUnorderedRemove(trunks, i);
                }
            }
        }
        return work;
    }

    public boolean isEmpty() {
        return trunks.isEmpty();
    }

    public int streams() {
        return streams;
    }

    public long streamsMax() {
        return streamsMax;
    }

    /** Ends all trunks. Call it after the agent has ended all sessions. */
    public void close() {
        trunks.forEach(Trunk::close);
        trunks.clear();
    }

    /** At the limit, a new stream replaces one that has not logged in, of the trunk that has the most of those. */
    boolean tryAddStream() {
        if (streams >= streamsMax) {
            Collections.max(trunks, Comparator.comparingInt(Trunk::pendingLogins))
                    .evictOldestLogin();
        }
        final boolean hasRoom = streams < streamsMax;
        streams += hasRoom ? 1 : 0;
        return hasRoom;
    }

    void onStreamRemoved() {
        streams--;
    }
}
