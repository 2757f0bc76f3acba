package io.fencegate.storage.session;

/** The kind of a response: one value for each message that a gateway sends to a session. */
public enum ResponseKind {
    /** The session is established. */
    WELCOME,
    /** An open that waits for its fence to be durable. Its verdict is decided again when it is sent. */
    OPENED,
    /** An open was refused. */
    OPEN_REFUSED,
    /** A write was accepted, or is a duplicate of one that was. */
    WRITE_ACCEPTED,
    /** A write was refused. */
    WRITE_REFUSED,
    /** The last accepted record of a resource. */
    LAST_RECORD,
    /** A hello or a read was refused, or a message was malformed. */
    REQUEST_REFUSED,
    /** A trim was accepted or refused. */
    TRIMMED,
    /** An open whose records were accepted with it. Like a write's, its verdict is final. */
    OPENED_AND_WRITTEN
}
