package io.fencegate.app.audit;

/** What the audit tells of a record, in this order. Immutable; any thread. */
enum Column {
    /** Position of the record. */
    POSITION("position", 8, true),
    /** Generation in which it stands. */
    GENERATION("generation", 3, true),
    /** Time of its append. */
    TIME("time", -30, false),
    /** What it tells: generationStarted, fenceRaised, writeAccepted, requestRefused. */
    KIND("kind", -17, false),
    /** Resource that it is about. */
    RESOURCE("resource", -24, false),
    /** Token of fence, write or refused request. */
    TOKEN("token", 16, true),
    /** First part of the token: for programs. */
    TERM("term", 0, true),
    /** Second part of the token: for programs. */
    SERIAL("serial", 0, true),
    /** Sequence of the write. */
    SEQUENCE("sequence", 8, true),
    /** Verdict as a word. */
    VERDICT("verdict", -16, false),
    /** Client of fence or refused request. */
    CLIENT_ID("clientId", -16, false),
    /** Fence at the moment of a refusal. */
    FENCE_TOKEN("fenceToken", 16, true),
    /** Length of the payload in bytes. */
    LENGTH("length", 6, true),
    /** Refusals before this one that were not journaled. */
    OMITTED("omitted", 7, true),
    /** The token as a string, for readers that round large numbers. */
    TOKEN_TEXT("tokenText", 0, false),
    /** The fence as a string. */
    FENCE_TOKEN_TEXT("fenceTokenText", 0, false),
    /** Label of the client that raised the fence or was refused; on a write, that of its fence. */
    LABEL("label", -24, false),
    /** Login name of the same client. */
    PRINCIPAL("principal", -9, false),
    PAYLOAD_CRC("payloadCrc", -10, false),
    FENCE_LABEL("fenceLabel", -24, false),
    FENCE_PRINCIPAL("fencePrincipal", -14, false);

    private final String word;
    private final int width;
    private final boolean isNumber;

    Column(final String word, final int width, final boolean isNumber) {
        this.word = word;
        this.width = width;
        this.isNumber = isNumber;
    }

    /** Its name in lowerCamelCase. */
    String word() {
        return word;
    }

    /** Characters in a table: negative where the text stands left, 0 where no table has it. */
    int width() {
        return width;
    }

    /** Whether JSON has it without quotes. */
    boolean isNumber() {
        return isNumber;
    }

    /** Whether it holds digits that must not be read as a number. */
    boolean isExact() {
        return this == TOKEN_TEXT || this == FENCE_TOKEN_TEXT;
    }
}
