package io.fencegate.storage.eventloop;

/** The state of a gateway's event loop, as published in its {@code state} counter. */
public enum EventLoopState {
    /** The journal is being recovered. Requests are refused with {@code RECOVERING}. */
    RECOVERING(1),
    /** The gateway is serving requests. */
    SERVING(2),
    /** The event loop has stopped. */
    CLOSED(3),
    /** A member of a replicated gateway that does not lead. Requests are refused with {@code RECOVERING}. */
    STANDBY(4);

    private final int code;

    EventLoopState(final int code) {
        this.code = code;
    }

    /** {@return the counter value for this state} */
    public int code() {
        return code;
    }
}
