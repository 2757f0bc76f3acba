package io.fencegate.client.gateway;

/**
 * Where a session with a gateway stands.
 *
 * <p>Immutable; any thread.
 */
enum GatewaySessionState {
    /** Its streams are not connected yet, or it logs in. */
    CONNECTING,
    /** The Hello was sent. */
    GREETING,
    /** A member of a replicated gateway has refused the Hello with RECOVERING. It may be repeated. */
    NOT_LEADING,
    /** The gateway has welcomed the client. */
    ACTIVE,
    /** It is over. */
    LOST
}
