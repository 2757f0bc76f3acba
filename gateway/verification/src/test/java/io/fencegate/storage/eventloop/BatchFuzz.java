package io.fencegate.storage.eventloop;

import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import io.fencegate.storage.flow.BulkWrites;
import io.fencegate.storage.flow.EventLoopCounters;
import io.fencegate.storage.flow.Recorder;
import io.fencegate.storage.flow.RulesContext;
import io.fencegate.storage.flow.ServingRules;
import io.fencegate.storage.flow.SyncProgress;
import io.fencegate.storage.session.BatchHeader;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.verification.fuzz.Listener;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A series of messages from the owner of a resource, through the gateway's rules. They must not throw, and must journal
 * only whole batches within the limits.
 */
public final class BatchFuzz {
    private static final SessionLimits LIMITS =
            SessionLimits.DEFAULT.withSessionsMax(1).withResponsesPendingMax(2);
    private static final int PAYLOAD_LENGTH_MAX = 16;

    private BatchFuzz() {}

    /** Called by Jazzer with messages, each after one byte with its length. */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        final Object journal = Proxy.newProxyInstance(
                Recorder.class.getClassLoader(),
                new Class<?>[] {Recorder.class, SyncProgress.class},
                (proxy, method, arguments) -> onJournal(method, arguments));
        try (OffHeapFenceTable fences = new OffHeapFenceTable(2, 256, PAYLOAD_LENGTH_MAX, 1)) {
            final ServingRules rules = new ServingRules(
                    new RulesContext(
                            fences,
                            Sealer.none(),
                            (Recorder) journal,
                            (SyncProgress) journal,
                            false,
                            GatewayScope.DEFAULT),
                    LIMITS,
                    (session, response, position) -> ResponseSink.Result.SENT,
                    new Listener().as(EventLoopCounters.class));
            final Session session = new Session(LIMITS, 0);
            final OpenRequest open = new OpenRequest().name(new UnsafeBuffer(new byte[] {'a'}), 0, 1);
            rules.requests().onHello(session, 1, 1, WireLimits.PROTOCOL_VERSION);
            rules.requests().onOpen(session, 2, open.grant(Token.of(1, 1), 1, 0));

            final RequestDecoder decoder = new RequestDecoder(rules.requests(), new BulkWrites());
            int offset = 0;
            while (offset < bytes.length && session.isRead()) {
                session.responses().release(session, Long.MAX_VALUE, Long.MAX_VALUE, rules.sink());
                final int length = Math.min(Byte.toUnsignedInt(bytes[offset++]), bytes.length - offset);
                decoder.onMessage(session, new UnsafeBuffer(bytes, offset, length), 0, length, length);
                offset += length;
            }
        }
    }

    /** A journal that always has room, and is always at position 1. */
    private static Object onJournal(final Method method, final Object[] arguments) {
        if ("appendBatch".equals(method.getName())) {
            checkWhole((BatchHeader) arguments[0], (AppendRecords) arguments[1]);
        }
        if (method.getReturnType() == Recorder.Room.class) {
            return Recorder.Room.AVAILABLE;
        }
        return method.getReturnType() == boolean.class ? (Object) true : (Object) 1L;
    }

    private static void checkWhole(final BatchHeader batch, final AppendRecords records) {
        int count = 0;
        int lengthLongest = 0;
        while (records.next()) {
            count++;
            lengthLongest = Math.max(lengthLongest, records.payloadLength());
        }
        if (count != batch.count()
                || records.bodiesLength() != batch.payloadLength()
                || lengthLongest > PAYLOAD_LENGTH_MAX) {
            throw new AssertionError("count=" + count + " announced=" + batch.count() + " longest=" + lengthLongest);
        }
    }
}
