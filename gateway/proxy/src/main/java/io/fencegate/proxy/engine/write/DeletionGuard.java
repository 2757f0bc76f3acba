package io.fencegate.proxy.engine.write;

import io.fencegate.codecs.text.NameText;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.engine.call.Callbacks;
import io.fencegate.proxy.engine.call.Session;
import java.util.List;
import org.agrona.collections.IntHashSet;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps a repeated append from undoing the deletion of its own token. A deletion makes the append's offset valid again,
 * so only its payloads show that it may be a repeat. They are compared with the journal, which any proxy can do.
 */
final class DeletionGuard {
    /** Bounds the memory and the time of a check. A token that has deleted more records cannot append again. */
    private static final int RECORDS_MAX = 10_000;

    private final PayloadCrc crc = new PayloadCrc();
    private final Session session;
    private final Runnable onLoaded;

    /** The sequence of the deletion that the fields below describe, or 0. */
    private long sequenceDeletion;

    /** Of the deleted payloads; null if they are unknown. */
    private IntHashSet checksums;

    /** Why they could not be read now, or null. */
    private Failure failure;

    private boolean isLoading;

    DeletionGuard(final Session session, final Runnable onLoaded) {
        this.session = session;
        this.onLoaded = onLoaded;
    }

    /** Returns whether {@link #refusalOf} can decide on an append after this deletion. If not, it starts to load. */
    boolean tryLoad(final Grant grant, final long deletion) {
        if (!isLoading && deletion != sequenceDeletion) {
            sequenceDeletion = deletion;
            checksums = null;
            failure = null;
            if (deletion - 1 <= RECORDS_MAX) {
                new DeletedPayloadsCall(session, grant, deletion, new Callbacks<>(this::onRead, this::onFailed)).wake();
                isLoading = true;
            }
        }
        return !isLoading;
    }

    private void onRead(final IntHashSet read) {
        checksums = read;
        isLoading = false;
        onLoaded.run();
    }

    private void onFailed(final Failure cause) {
        // What retention has removed stays unknown.
        failure = cause.verdict().equals(Verdict.TRIMMED.name()) ? null : cause;
        onRead(null);
    }

    /** Returns null if the append is certainly new. */
    Failure refusalOf(final Grant grant, final List<byte[]> payloads) {
        if (failure != null) {
            sequenceDeletion = 0;
            return failure;
        }
        if (checksums != null && !payloads.stream().allMatch(this::wasDeleted)) {
            return null;
        }
        return new Failure(
                Verdict.HISTORY_CHANGED.name(),
                "The append was not stored, because it may repeat one that its ticket has deleted since: resource="
                        + NameText.printable(grant.resource()) + " token=" + grant.token()
                        + ". If it is a new append, acquire the lock again.");
    }

    private boolean wasDeleted(final byte[] payload) {
        return checksums.contains(crc.compute(new UnsafeBuffer(payload), 0, payload.length));
    }
}
