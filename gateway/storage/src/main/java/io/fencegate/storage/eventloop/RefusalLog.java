package io.fencegate.storage.eventloop;

import io.fencegate.core.access.AuditLog;
import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.flow.RefusedRequest;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs journaled refusals, at most one each second, and counts the others. The event loop copies a refusal into a
 * single slot, and never waits or allocates. The other thread allocates only when it logs.
 *
 * <p>It also passes the lines of the gateway's {@link AuditLog} to that thread.
 */
final class RefusalLog {
    private static final Logger LOGGER = LoggerFactory.getLogger(RefusalLog.class);

    private final UnsafeBuffer name = new UnsafeBuffer(new byte[ResourceName.LENGTH_MAX]);
    private final UnsafeBuffer label = new UnsafeBuffer(new byte[HolderIdentity.LABEL_LENGTH_MAX]);
    private final AtomicLong refusals = new AtomicLong();
    private final Queue<String> auditLines = new ConcurrentLinkedQueue<>();
    private final AuditLog audit = new AuditLog(auditLines::add);
    private long refusalsLogged;
    private long nextLineNs = System.nanoTime();
    private int nameLength;
    private int labelLength;
    private long token;
    private long fenceToken;

    /** Null while the slot is empty. Setting it publishes the other fields. */
    private volatile Verdict verdict;

    /** The event loop's thread. */
    void offer(final RefusedRequest refusal, final FenceTable fences) {
        refusals.setRelease(refusals.getPlain() + 1 + refusal.omitted());
        if (verdict != null) {
            return;
        }
        nameLength = refusal.handle() == FenceTable.NO_HANDLE
                ? copy(refusal.name(), name)
                : fences.copyName(refusal.handle(), name, 0);
        labelLength = copy(refusal.label(), label);
        token = refusal.token();
        fenceToken = refusal.fenceToken();
        verdict = refusal.verdict();
    }

    AuditLog audit() {
        return audit;
    }

    synchronized void poll(final boolean isClosing) {
        for (String line = auditLines.poll(); line != null; line = auditLines.poll()) {
            LOGGER.info("{}", line);
        }
        if (verdict != null && (isClosing || System.nanoTime() - nextLineNs >= 0)) {
            nextLineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
            final long total = refusals.get();
            LOGGER.info(
                    "refused a request: verdict={} resource={} label={} token={} fenceToken={} others={}",
                    verdict,
                    name.getStringWithoutLengthUtf8(0, nameLength),
                    label.getStringWithoutLengthUtf8(0, labelLength),
                    token,
                    fenceToken,
                    Math.max(0, total - refusalsLogged - 1));
            refusalsLogged = total;
            verdict = null;
        }
    }

    private static int copy(final DirectBuffer from, final UnsafeBuffer to) {
        to.putBytes(0, from, 0, from.capacity());
        return from.capacity();
    }
}
