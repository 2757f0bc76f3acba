package io.fencegate.client.session.lease;

/** The types of command that a client sends to the sequencer. */
public enum CommandKind {
    /** Acquires a lease. */
    ACQUIRE,
    /** Extends a lease. */
    RENEW,
    /** Ends the caller's own lease, now or after a delay. */
    RELEASE,
    /** Lists a page of the live leases. */
    LIST,
    /** Ends the wait of a queued acquire. */
    CANCEL_WAIT,
    /** Ends any holder's lease. */
    REVOKE,
    /** Makes all future tokens higher than a given one, such as a token from before the sequencer was rebuilt. */
    RAISE_FLOOR,
    /** Returns the holder of a resource. */
    DESCRIBE,
    /** Subscribes to lease events. */
    WATCH,
    /** Ends a watch. */
    UNWATCH,
    /** Adds or removes a principal's rights. */
    CHANGE_ACCESS,
    /** Lists a page of the access rules. */
    DESCRIBE_ACCESS,
    /** Lists the live seal keys. */
    DESCRIBE_KEYS,
    /** Adds or retires a seal key. */
    CHANGE_KEY,
    /** Returns the limits of the lease table. */
    DESCRIBE_LIMITS,
    /** Changes the limits of the lease table. */
    CHANGE_LIMITS,
    /** Lists a page of the registered journals. */
    DESCRIBE_JOURNALS,
    /** Registers or forgets a journal. */
    CHANGE_JOURNALS,
    /** Returns when the last lease of a resource ended. */
    DESCRIBE_LAST_END,
    /** Compares a server's journal with the registry, and may store its progress. */
    CHECK_IN,
    /** Lists a page of the live leases with their ages. */
    INSPECT,
    /** Lists a page of a resource's waiters. */
    LIST_WAITERS,
    /** Sets what remains of a running grant delay. */
    SET_GRANT_DELAY
}
