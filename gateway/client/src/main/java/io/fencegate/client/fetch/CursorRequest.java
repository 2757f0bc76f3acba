package io.fencegate.client.fetch;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.HistoryChangedException;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.OffsetMismatchException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.client.session.writer.GatewayIdentity;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Verdict;
import java.nio.charset.StandardCharsets;

/** Runs a {@link FetchCursor} on a link, and turns its failure into an exception. Used on the client's thread. */
public final class CursorRequest extends LinkRequest {
    private final String resource;
    private final byte[] name;
    private final FetchCursor cursor;

    /** The plain offset from which the read starts, if the connection has returned it; otherwise 0. */
    private final long offsetReturned;

    /** Throws {@link IllegalArgumentException} if the name is invalid. */
    public CursorRequest(
            final String resource,
            final LogPosition start,
            final boolean isFollowing,
            final FetchCursor.Snapshots snapshots) {
        this(resource, new FetchCursor(start, isFollowing, snapshots), 0);
    }

    CursorRequest(final String resource, final FetchCursor cursor, final long offsetReturned) {
        if (!ResourceName.isValid(resource)) {
            throw new IllegalArgumentException(ResourceName.RULE + ": resource=" + resource);
        }
        this.resource = resource;
        this.name = resource.getBytes(StandardCharsets.UTF_8);
        this.cursor = cursor;
        this.offsetReturned = offsetReturned;
    }

    public String resource() {
        return resource;
    }

    public FetchCursor cursor() {
        return cursor;
    }

    /** Sends the next fetch, if it has waited for the consumer to take records. */
    public void onConsumed() {
        if (link != null && cursor.wantsFetch()) {
            link.sendSoon(this);
        }
    }

    /** Moves the whole batches that have arrived to a new queue. Returns null if there are none, or throws. */
    public RecordQueue takeReady() {
        checkFailure();
        if (!cursor.records().hasNext()) {
            return null;
        }
        final RecordQueue records = cursor.records().takeReady();
        onConsumed();
        return records;
    }

    /** Throws the cursor's failure, once the records before it have been taken. */
    public void checkFailure() {
        if (cursor.failure() != null && !cursor.records().hasNext()) {
            throw failure();
        }
    }

    private FencegateException failure() {
        final GatewayIdentity found = cursor.gatewayFound();
        if (found != null) {
            final GatewayIdentity known = cursor.gateway();
            return new GatewayWentBackException(
                    known.journalId(), known.generation(), found.journalId(), found.generation());
        }
        final String check = cursor.failedCheck().isEmpty() ? "" : " detectedBy=client check=" + cursor.failedCheck();
        // A negative offset stands for a start that the gateway has not resolved.
        final String offset = cursor.offsetFailed() < 0 ? "" : "offset=" + cursor.offsetFailed();
        return switch (cursor.failure()) {
            case TRIMMED -> new HistoryTrimmedException(resource, cursor.offsetFirst(), cursor.loadsSnapshots());
            case HISTORY_CHANGED ->
                offsetReturned > 0 && !cursor.isAccepted()
                        ? HistoryChangedException.ofReturnedOffset(resource, offsetReturned)
                        : new HistoryChangedException(resource, cursor.offsetFailed());
            case OFFSET_MISMATCH ->
                new OffsetMismatchException(resource, 0, cursor.offsetFailed(), cursor.offsetNext());
            case CORRUPT_PAYLOAD ->
                new RefusedException(Verdict.CORRUPT_PAYLOAD, resource, 0, (offset + check).strip());
            default -> new RefusedException(cursor.failure(), resource, 0, "");
        };
    }

    /** Returns the exception for a caller whose time has run out. */
    public NotReachableException unreachable() {
        return NotReachableException.ofGateway("unreachable=gateway resource=" + resource + outage(), null);
    }

    @Override
    boolean wantsRequest() {
        return cursor.wantsFetch();
    }

    @Override
    boolean encode(final FetchConnection connection, final long correlationId) {
        connection.encodeFetch(correlationId, name, cursor);
        return cursor.waitMs() > 0;
    }

    @Override
    void onSent() {
        cursor.onSent();
    }

    @Override
    void onConnectionLost() {
        cursor.onConnectionLost();
    }

    @Override
    protected void fail(final Verdict verdict) {
        cursor.fail(verdict);
    }

    @Override
    protected boolean isEnded() {
        return cursor.isEnded();
    }
}
