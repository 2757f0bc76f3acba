package io.fencegate.storage.session;

/** Why a session ended. */
public enum SessionEnd {
    /** The client sent {@code Goodbye}. */
    GOODBYE,
    /** The client's publication is gone, or it has lost its secret or a right. */
    CLIENT_GONE,
    /** The client sent nothing within the session timeout. */
    SILENT,
    /** The client sent no {@code Hello} in time. */
    NO_HELLO,
    /** The client read no response within the response timeout. */
    RESPONSES_BLOCKED,
    /** The client sent a frame with an impossible length, so its stream cannot be read further. */
    FRAMES_BROKEN,
    /** The gateway has reached its session limit. */
    SESSION_LIMIT,
    /** The last message of a replay was sent. */
    REPLAYED,
    /** A seal key was retired, with which the session may have opened resources. */
    KEY_RETIRED,
    /** The gateway is closing. */
    GATEWAY_CLOSED,
    /** This member of a replicated gateway no longer leads. */
    NOT_LEADER
}
