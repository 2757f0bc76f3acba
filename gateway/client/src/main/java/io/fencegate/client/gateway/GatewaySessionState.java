package io.fencegate.client.gateway;

/** The state of a {@link GatewaySession}. */
enum GatewaySessionState {
    /** The streams are not connected yet, or a login is in progress. */
    CONNECTING,
    /** The Hello was sent. */
    GREETING,
    /** A member of a replicated gateway has refused the Hello with RECOVERING. It may be repeated. */
    NOT_LEADING,
    /** The Welcome has arrived, and requests may be sent. */
    ACTIVE,
    /** The session has ended. This state is final. */
    LOST
}
