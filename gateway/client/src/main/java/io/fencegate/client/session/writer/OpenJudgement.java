package io.fencegate.client.session.writer;

/** The result of validating an {@code Opened} response against the gateway's earlier responses. */
enum OpenJudgement {
    /** The gateway has every acknowledged write, and none under this token that this writer did not send. */
    CONSISTENT,
    /** The gateway has lost writes that it acknowledged or reported earlier. */
    ACKNOWLEDGED_LOST,
    /** The gateway has records under this token that this writer did not write. */
    FOREIGN
}
