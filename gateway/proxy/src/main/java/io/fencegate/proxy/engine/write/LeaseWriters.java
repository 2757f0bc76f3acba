package io.fencegate.proxy.engine.write;

import io.fencegate.client.session.writer.Marks;
import io.fencegate.client.session.writer.WindowPool;
import io.fencegate.core.grant.Grant;
import io.fencegate.proxy.backend.Result;
import io.fencegate.proxy.engine.call.Callbacks;
import io.fencegate.proxy.engine.call.Session;
import io.fencegate.proxy.engine.read.NextOffsetCall;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.collections.ArrayUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** The cached writers of one principal. */
public final class LeaseWriters {
    private static final int WRITES_MAX = 1024;
    private static final int PAYLOADS_LENGTH_MAX = 1 << 20;

    final WindowPool windows = new WindowPool(WRITES_MAX, PAYLOADS_LENGTH_MAX);
    final UnsafeBuffer view = new UnsafeBuffer(ArrayUtil.EMPTY_BYTE_ARRAY);

    private final Map<Key, LeaseWriter> byLease = new HashMap<>();

    /** Only tickets that a server has confirmed. It saves parsing them again. */
    private final Map<String, LeaseWriter> byTicket = new HashMap<>();

    /** The writer with the highest confirmed token of each resource. */
    private final Map<String, LeaseWriter> newest = new HashMap<>();

    /** The cached writers of all principals, least recently created or renewed first. */
    private final Set<LeaseWriter> all;

    private final Session session;

    /** A gateway session has at most one writer for each. */
    record Key(String resource, long token) {
        Key(final Grant grant) {
            this(grant.resource(), grant.token());
        }
    }

    public LeaseWriters(final Session session, final Set<LeaseWriter> all) {
        this.session = session;
        this.all = all;
    }

    /** Returns the writer whose {@link LeaseWriter#confirmed()} grant has exactly this ticket, or null. */
    public LeaseWriter find(final String ticket) {
        return byTicket.get(ticket);
    }

    public void submit(final WriterCall<?> call) {
        writerOf(call.grant).submit(call);
    }

    /** Queues the open of a new grant. {@code maySettle} is whether its sequencer accepts a settled release. */
    public void submitFirst(final OpenCall call, final boolean maySettle) {
        writerOf(call.grant).maySettle = maySettle;
        submit(call);
    }

    /** Keeps a new grant whose mark is valid at the gateway, so that its first append carries the open. */
    public void onMarked(final Grant grant, final long mark, final long nextOffset) {
        writerOf(grant).onMarked(grant, mark, nextOffset);
    }

    /** Returns the mark for the release of a lease whose holder has finished, or {@link Marks#NONE}. */
    public long settledMark(final Grant grant) {
        final LeaseWriter writer = byLease.get(new Key(grant));
        return writer == null ? Marks.NONE : writer.settledMark();
    }

    /** A holder that has moved here from another proxy needs its fence kept too, unless a record keeps it. */
    public void onRenewed(final Grant grant, final long remainingMs) {
        final LeaseWriter writer = writerOf(grant);
        final boolean isNew = writer.confirmed() == null;
        all.remove(writer);
        all.add(writer);
        writer.onRenewed(grant, remainingMs);
        if (isNew) {
            final Result<Long> result = new Callbacks<>(
                    nextOffset -> {
                        if (nextOffset == 0) {
                            writer.onFoundEmpty();
                        }
                    },
                    failure -> writer.onLeaseEnded());
            new NextOffsetCall(session.background, grant.resource(), result).start();
        }
    }

    /** Closes a lease's writer as soon as it is idle. */
    public void onLeaseEnded(final Grant grant) {
        final LeaseWriter writer = byLease.get(new Key(grant));
        // The sequencer reports any lease as lost to another client ID than its holder's.
        if (writer != null && (writer.confirmed() == null || writer.confirmed().clientId() == grant.clientId())) {
            writer.onLeaseEnded();
        }
    }

    private LeaseWriter writerOf(final Grant grant) {
        final Key key = new Key(grant);
        LeaseWriter writer = byLease.get(key);
        if (writer == null) {
            makeRoom();
            writer = new LeaseWriter(session, this, key);
            byLease.put(key, writer);
            all.add(writer);
        }
        return writer;
    }

    private void makeRoom() {
        if (all.size() >= session.context.limits.writersMax()) {
            all.stream().filter(LeaseWriter::isIdle).findFirst().ifPresent(LeaseWriter::close);
        }
    }

    /** Indexes a writer under its confirmed ticket, in place of the one before. Either may be null. */
    void onConfirmed(final LeaseWriter writer, final String before, final String ticket) {
        byTicket.remove(before);
        final String resource = writer.key.resource();
        if (ticket == null) {
            newest.remove(resource, writer);
            return;
        }
        byTicket.put(ticket, writer);
        final LeaseWriter other = newest.get(resource);
        if (other == null || other.key.token() < writer.key.token()) {
            newest.put(resource, writer);
            if (other != null) {
                other.onLeaseEnded();
            }
        }
    }

    void onClosed(final LeaseWriter writer) {
        byLease.remove(writer.key);
        all.remove(writer);
    }

    public boolean isEmpty() {
        return byLease.isEmpty();
    }

    /** Closes all writers. None may have calls. */
    public void close() {
        List.copyOf(byLease.values()).forEach(LeaseWriter::close);
    }
}
