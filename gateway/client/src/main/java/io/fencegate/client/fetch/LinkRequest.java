package io.fencegate.client.fetch;

import io.fencegate.core.grant.Verdict;

/**
 * A read, a replay or a listing that runs on a {@link FetchLink}, as a series of requests of which one at a time is in flight.
 * It outlives connections, and may be moved to another link.
 *
 * <p>Used on the client's thread.
 */
public abstract class LinkRequest {
    /** Null while it is on no link. This and the next three fields belong to the link. */
    FetchLink link;

    boolean isQueued;
    boolean isLongPoll;
    boolean isRetrying;

    private Runnable observer = () -> {};
    private long responses;

    LinkRequest() {}

    /** Sets library code that runs inside the link's poll, after each response or failure. */
    public final void observe(final Runnable onChange) {
        observer = onChange;
    }

    /** Returns the number of responses that were not transient refusals, which shows progress. */
    public final long responses() {
        return responses;
    }

    /** Returns how much of a wait that lasts until now was not spent behind the responses to other requests. */
    public final long silentNs(final long waitedNs) {
        return link == null || isRetrying ? waitedNs : Math.min(waitedNs, link.unservedNs());
    }

    /** Leaves the link. The response to a request in flight is ignored. */
    public final void detach() {
        if (link != null) {
            link.remove(this);
        }
    }

    /** Returns the details for a timeout. */
    protected final String outage() {
        return link == null ? "" : link.outage();
    }

    final void onProgress() {
        responses++;
        observer.run();
    }

    abstract boolean wantsRequest();

    /** Encodes the next request, and returns whether the gateway may hold it until it has something to send. */
    abstract boolean encode(FetchConnection connection, long correlationId);

    abstract void onSent();

    abstract void onConnectionLost();

    /** The gateway refuses the connection for good. */
    protected abstract void fail(Verdict verdict);

    protected abstract boolean isEnded();
}
