package io.fencegate.storage.admission;

import io.aeron.ExclusivePublication;
import io.fencegate.storage.line.ReadPosition;
import java.util.ArrayList;
import org.agrona.collections.ArrayListUtil;

/**
 * Closes the response publications of disconnected clients once they have read their last responses.
 *
 * <p>The media driver keeps a closed publication's log until its reader has drained it. So the publication of a client
 * that stops reading is revoked after a timeout, and the client holds its slot until then. Clients that reconnect
 * without reading thus use no more of the driver's memory than those that stay.
 *
 * <p>The admission agent's thread.
 */
final class Farewells implements AutoCloseable {
    private final ArrayList<Farewell> farewells = new ArrayList<>();

    /** One client's publication, and its progress in reading it. */
    private static final class Farewell {
        private final ExclusivePublication answers;
        private final Entrance entrance;
        private final ReadPosition read;
        private final long patienceNs;
        private long readPosition;
        private long readNs;

        private Farewell(
                final ExclusivePublication answers,
                final Entrance entrance,
                final ReadPosition read,
                final long patienceNs,
                final long nowNs) {
            this.answers = answers;
            this.entrance = entrance;
            this.read = read;
            this.patienceNs = patienceNs;
            readNs = nowNs;
        }
    }

    /**
     * Schedules a publication to be closed.
     *
     * @param entrance where the client's slot is released
     * @param patienceNs how long the client may read nothing before the rest is discarded
     */
    void add(
            final ExclusivePublication answers,
            final ReadPosition read,
            final Entrance entrance,
            final long patienceNs,
            final long nowNs) {
        farewells.add(new Farewell(answers, entrance, read, patienceNs, nowNs));
    }

    /** Closes the publications that are drained or have timed out, and returns their number. */
    int poll(final long nowNs) {
        int work = 0;
        for (int i = farewells.size() - 1; i >= 0; i--) {
            final Farewell farewell = farewells.get(i);
            final boolean isRead = isRead(farewell, nowNs);
            if (isRead || nowNs - farewell.readNs > farewell.patienceNs) {
                if (!isRead) {
                    farewell.answers.revokeOnClose();
                }
                farewell.answers.close();
                farewell.entrance.leave();
                ArrayListUtil.fastUnorderedRemove(farewells, i);
                work++;
            }
        }
        return work;
    }

    private boolean isRead(final Farewell farewell, final long nowNs) {
        final long position = farewell.read.get();
        if (position > farewell.readPosition) {
            farewell.readPosition = position;
            farewell.readNs = nowNs;
        }
        return position >= farewell.answers.position();
    }

    /** Closes all publications without waiting. */
    @Override
    public void close() {
        farewells.forEach(farewell -> farewell.answers.close());
        farewells.clear();
    }
}
