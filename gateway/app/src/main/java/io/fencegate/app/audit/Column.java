package io.fencegate.app.audit;

/** The columns of the audit's output, in order. */
enum Column {
    POSITION("position", 8, true),
    GENERATION("generation", 3, true),
    /** When the record was appended. */
    TIME("time", -30, false),
    /** The kind of record, such as {@code fenceRaised}, {@code writeAccepted} or {@code requestRefused}. */
    KIND("kind", -17, false),
    RESOURCE("resource", -24, false),
    /** The token of the fence, write or refused request. */
    TOKEN("token", 16, true),
    /** The token's term; only in JSON. */
    TERM("term", 0, true),
    /** The token's serial; only in JSON. */
    SERIAL("serial", 0, true),
    SEQUENCE("sequence", 8, true),
    VERDICT("verdict", -16, false),
    /** The client that raised the fence or was refused. */
    CLIENT_ID("clientId", -16, false),
    /** The fence at the time of a refusal. */
    FENCE_TOKEN("fenceToken", 16, true),
    /** The payload's length in bytes. */
    LENGTH("length", 6, true),
    /** The number of refusals before this one that were not journaled, or of the records in a gap. */
    OMITTED("omitted", 7, true),
    /** The token as a string, for readers that round large numbers. */
    TOKEN_TEXT("tokenText", 0, false),
    /** The fence as a string. */
    FENCE_TOKEN_TEXT("fenceTokenText", 0, false),
    /** Label of the client that raised the fence or was refused; on a write, that of its sender. */
    LABEL("label", -24, false),
    /** Login name of the same client. */
    PRINCIPAL("principal", -9, false),
    PAYLOAD_CRC("payloadCrc", -10, false),
    FENCE_LABEL("fenceLabel", -24, false),
    FENCE_PRINCIPAL("fencePrincipal", -14, false),
    /** A write's offset, the lowest offset that a trim leaves, or the next offset that a leader assigned. */
    OFFSET("offset", 8, true),
    /** The write's number in an atomic batch of several, from 0. */
    BATCH_INDEX("batchIndex", 10, true),
    BATCH_COUNT("batchCount", 10, true),
    /** Which chunk of a snapshot the write is: {@code first}, {@code middle}, {@code last} or {@code only}. */
    CHUNK("chunk", -6, false),
    /** A payload that is valid UTF-8; only in JSON. */
    PAYLOAD("payload", 0, false),
    /** Any other payload; only in JSON. */
    PAYLOAD_BASE64("payloadBase64", 0, false);

    private final String header;
    private final int width;
    private final boolean isNumber;

    Column(final String header, final int width, final boolean isNumber) {
        this.header = header;
        this.width = width;
        this.isNumber = isNumber;
    }

    /** Returns the column's name in lowerCamelCase. */
    String header() {
        return header;
    }

    /** Returns the width in a table: negative if left-aligned, and 0 if tables omit the column. */
    int width() {
        return width;
    }

    /** Returns whether JSON prints the value without quotes. */
    boolean isNumber() {
        return isNumber;
    }

    /** Returns whether the value consists of digits that must not be read as a number. */
    boolean isExact() {
        return this == TOKEN_TEXT || this == FENCE_TOKEN_TEXT;
    }
}
