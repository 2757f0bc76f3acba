package io.fencegate.client.session.writer;

import io.fencegate.core.grant.Grant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The writers of one client. Only one at a time writes with a ticket, and it knows of the opens that those before it with
 * that ticket had lost.
 *
 * <p>Duty cycles do not allocate. One thread.
 */
public final class WriterSessions {
    private final List<WriterSession> writers = new ArrayList<>();
    private final Set<LostOpens> ofClosed = new LinkedHashSet<>();

    /**
     * From now on this writer is driven, until it is closed.
     *
     * @param writer that begins
     * @param nowNs the time
     * @throws IllegalStateException if another one writes with its ticket
     */
    public void add(final WriterSession writer, final long nowNs) {
        checkAlone(writer);
        ofClosed.removeIf(lost -> lost.isOver(nowNs));
        for (final WriterSession other : writers) {
            if (isSameTicket(other.grant(), writer.grant())) {
                writer.follow(other.lostOpens());
            }
            if (isClosed(other) && !other.lostOpens().isOver(nowNs)) {
                ofClosed.add(other.lostOpens());
            }
        }
        for (final LostOpens lost : ofClosed) {
            if (isSameTicket(lost.grant(), writer.grant())) {
                writer.follow(lost);
            }
        }
        writers.removeIf(WriterSessions::isClosed);
        writers.add(writer);
    }

    /**
     * Only one writer may write with a ticket, whether it begins or comes back.
     *
     * @param writer that wants to
     * @throws IllegalStateException if another one does
     */
    public void checkAlone(final WriterSession writer) {
        final Grant grant = writer.grant();
        for (final WriterSession other : writers) {
            if (other != writer && other.life().isActive() && isSameTicket(other.grant(), grant)) {
                throw new IllegalStateException("This client already has a writer for this grant: resource="
                        + grant.resource() + " token=" + grant.token() + ". Close it before opening another.");
            }
        }
    }

    private static boolean isSameTicket(final Grant one, final Grant other) {
        return one.token() == other.token() && one.resource().equals(other.resource());
    }

    private static boolean isClosed(final WriterSession writer) {
        return writer.life().state() == WriterState.CLOSED;
    }

    /** A lease was renewed: a writer under its grant opens with the new seal from now on. @param grant of any lease */
    public void onRenewed(final Grant grant) {
        for (int i = 0; i < writers.size(); i++) {
            writers.get(i).onRenewed(grant);
        }
    }

    /** Whether any of them writes, or does what it can to write. @return true if a session is needed */
    public boolean isAnyActive() {
        boolean isActive = false;
        for (int i = 0; i < writers.size() && !isActive; i++) {
            isActive = writers.get(i).life().isActive();
        }
        return isActive;
    }

    /** A duty cycle of each. @param nowNs the time @param port to the gateway @return work done */
    public int work(final long nowNs, final SessionPort port) {
        int workCount = 0;
        for (int i = 0; i < writers.size(); i++) {
            workCount += writers.get(i).work(nowNs, port);
        }
        return workCount;
    }

    /** The owner has closed them all. */
    public void close() {
        writers.forEach(WriterSession::close);
    }
}
