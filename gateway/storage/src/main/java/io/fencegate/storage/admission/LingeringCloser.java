package io.fencegate.storage.admission;

import io.aeron.ExclusivePublication;
import io.fencegate.storage.eventloop.ReadPosition;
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
final class LingeringCloser implements AutoCloseable {
    private final ArrayList<Lingering> lingering = new ArrayList<>();

    /** One client's publication, and its progress in reading it. */
    private static final class Lingering {
        private final ExclusivePublication responses;
        private final ClientGroup group;
        private final ReadPosition readPosition;
        private final long timeoutNs;
        private long lastPosition;
        private long progressNs;

        private Lingering(
                final ExclusivePublication responses,
                final ClientGroup group,
                final ReadPosition readPosition,
                final long timeoutNs,
                final long nowNs) {
            this.responses = responses;
            this.group = group;
            this.readPosition = readPosition;
            this.timeoutNs = timeoutNs;
            progressNs = nowNs;
        }
    }

    /**
     * Schedules a publication to be closed.
     *
     * @param group where the client's slot is released
     * @param timeoutNs how long the client may read nothing before the rest is discarded
     */
    void add(
            final ExclusivePublication responses,
            final ReadPosition readPosition,
            final ClientGroup group,
            final long timeoutNs,
            final long nowNs) {
        lingering.add(new Lingering(responses, group, readPosition, timeoutNs, nowNs));
    }

    /** Closes the publications that are drained or have timed out, and returns their number. */
    int poll(final long nowNs) {
        int work = 0;
        for (int i = lingering.size() - 1; i >= 0; i--) {
            final Lingering client = lingering.get(i);
            final boolean isDrained = isDrained(client, nowNs);
            if (isDrained || nowNs - client.progressNs > client.timeoutNs) {
                if (!isDrained) {
                    client.responses.revokeOnClose();
                }
                client.responses.close();
                client.group.releaseSlot();
                ArrayListUtil.fastUnorderedRemove(lingering, i);
                work++;
            }
        }
        return work;
    }

    private boolean isDrained(final Lingering client, final long nowNs) {
        final long position = client.readPosition.get();
        if (position > client.lastPosition) {
            client.lastPosition = position;
            client.progressNs = nowNs;
        }
        return position >= client.responses.position();
    }

    /** Closes all publications without waiting. */
    @Override
    public void close() {
        lingering.forEach(client -> client.responses.close());
        lingering.clear();
    }
}
