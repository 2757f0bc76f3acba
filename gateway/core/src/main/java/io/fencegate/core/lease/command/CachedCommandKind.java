package io.fencegate.core.lease.command;

import io.fencegate.core.access.Right;

/** The kinds of command whose responses are cached. Their codes are stored in snapshots and never change. */
public enum CachedCommandKind {
    ACQUIRE(1),
    RENEW(2),
    RELEASE(3),
    CANCEL_WAIT(4),
    /** Ends any client's lease. */
    REVOKE(5),
    /** Raises the token floor on a gateway's proof. */
    RAISE_FLOOR(6),
    /** Raises the token floor on an operator's authority. */
    SET_FLOOR(7);

    private final int code;

    CachedCommandKind(final int code) {
        this.code = code;
    }

    /** Returns the code that snapshots store, from 1. */
    public int code() {
        return code;
    }

    /** Returns the right that the command requires. */
    public Right right() {
        return switch (this) {
            case REVOKE -> Right.REVOKE;
            case SET_FLOOR -> Right.OPERATE;
            default -> Right.ACQUIRE;
        };
    }

    /** Returns the kind with a code, or null if there is none. */
    public static CachedCommandKind ofCode(final int code) {
        return switch (code) {
            case 1 -> ACQUIRE;
            case 2 -> RENEW;
            case 3 -> RELEASE;
            case 4 -> CANCEL_WAIT;
            case 5 -> REVOKE;
            case 6 -> RAISE_FLOOR;
            case 7 -> SET_FLOOR;
            default -> null;
        };
    }
}
