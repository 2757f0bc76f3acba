package io.fencegate.client.error;

import java.util.HexFormat;

/**
 * Thrown when the gateway has a different journal than before, or an earlier generation of it, because its directory
 * was lost or restored. Acknowledged writes may be missing, and existing writers stop. Check the journal before opening
 * a new grant.
 */
public final class GatewayWentBackException extends FencegateException {
    private static final long serialVersionUID = 1L;

    /** The previous journal ID. */
    private final long journalIdKnown;

    /** The previous generation. */
    private final long generationKnown;

    /** The current journal ID. */
    private final long journalIdFound;

    /** The current generation. */
    private final long generationFound;

    /**
     * Creates the exception.
     *
     * @param journalIdKnown the previous journal ID
     * @param generationKnown the previous generation
     * @param journalIdFound the current journal ID
     * @param generationFound the current generation
     */
    public GatewayWentBackException(
            final long journalIdKnown,
            final long generationKnown,
            final long journalIdFound,
            final long generationFound) {
        super(
                new Explanation(
                        "The gateway's journal was replaced or restored, so acknowledged writes may be lost",
                        "Run fencegate audit --verify before writing under a new grant."),
                "journalIdKnown=" + HexFormat.of().toHexDigits(journalIdKnown) + " generationKnown=" + generationKnown
                        + " journalIdFound=" + HexFormat.of().toHexDigits(journalIdFound) + " generationFound="
                        + generationFound,
                null);
        this.journalIdKnown = journalIdKnown;
        this.generationKnown = generationKnown;
        this.journalIdFound = journalIdFound;
        this.generationFound = generationFound;
    }

    /** {@return the previous journal ID} */
    public long journalIdKnown() {
        return journalIdKnown;
    }

    /** {@return the previous generation} */
    public long generationKnown() {
        return generationKnown;
    }

    /** {@return the current journal ID} */
    public long journalIdFound() {
        return journalIdFound;
    }

    /** {@return the current generation} */
    public long generationFound() {
        return generationFound;
    }
}
