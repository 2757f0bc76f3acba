package io.fencegate.storage.session;

/** A sink for responses that are ready to be sent. Event loop only. */
@FunctionalInterface
public interface ResponseSink {
    /** The outcome of offering a response. */
    enum Result {
        /** The response was sent. */
        SENT,
        /** The response waits for a record to become durable or to be fetched, or for the next duty cycle. */
        WAITS,
        /** The client's response channel is back-pressured. */
        BLOCKED
    }

    /**
     * Offers a session's oldest pending response. Unless the result is {@code SENT}, it is offered again later.
     *
     * @param response the response; the sink may turn that of an open or a read into a refusal
     * @param durablePosition the journal position that is durable at the gateway's level
     */
    Result onResponse(Session session, PendingResponse response, long durablePosition);
}
