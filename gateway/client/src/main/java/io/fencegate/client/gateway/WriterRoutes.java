package io.fencegate.client.gateway;

import io.fencegate.client.session.writer.Opened;
import io.fencegate.client.session.writer.WriterSession;
import io.fencegate.client.session.writer.WriterState;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Finds the writer that a response of one session belongs to. A handle usually has one writer. If a newer grant is
 * opened in the same session, the older writer still receives its refusals.
 *
 * <p>Used on the client's thread. A look-up does not allocate.
 */
final class WriterRoutes {
    static final int NO_HANDLE = -1;

    /** The number of the map's slots that a sweep may visit for each add since the last one. */
    private static final int SWEEP_SLOTS_PER_ADD = 16;

    private final Int2ObjectHashMap<WriterSession> newestByHandle = new Int2ObjectHashMap<>();
    private final List<Route> superseded = new ArrayList<>();

    private int addsSinceSweep;

    private record Route(int handle, WriterSession writer) {}

    void add(final int handle, final WriterSession writer) {
        superseded.removeIf(route -> route.writer().isOver());
        // Finds the closed writers that onClosed had to keep, or whose route it did not know.
        if (++addsSinceSweep >= newestByHandle.capacity() / SWEEP_SLOTS_PER_ADD) {
            addsSinceSweep = 0;
            newestByHandle.values().removeIf(other -> other.life().state() == WriterState.CLOSED && other.isOver());
        }
        final WriterSession before = newestByHandle.put(handle, writer);
        if (before != null && before.grant().token() != writer.grant().token()) {
            superseded.add(new Route(handle, before));
        }
    }

    /** Drops the route of a closed writer, unless it still expects responses. */
    void onClosed(final int handle, final WriterSession writer) {
        if (writer.isOver() && newestByHandle.get(handle) == writer) {
            newestByHandle.remove(handle);
        }
    }

    /** Returns the writer, or null. */
    WriterSession find(final int handle, final long token) {
        final WriterSession newest = newestByHandle.get(handle);
        return newest != null && newest.grant().token() == token ? newest : findSuperseded(handle, token);
    }

    /** Returns the handle that a writer has opened in this session, or {@link #NO_HANDLE}. */
    int handleOf(final WriterSession writer) {
        final Opened opened = writer.life().opened();
        return opened != null && find(opened.handle(), writer.grant().token()) == writer ? opened.handle() : NO_HANDLE;
    }

    private WriterSession findSuperseded(final int handle, final long token) {
        for (int i = 0; i < superseded.size(); i++) {
            final Route route = superseded.get(i);
            if (route.handle() == handle && route.writer().grant().token() == token) {
                return route.writer();
            }
        }
        return null;
    }
}
