package io.fencegate.journal.recovery;

/**
 * Internal: decides what a start does with a token ceiling, below which opens were acknowledged without a sync.
 * Deterministic and stateless.
 */
public final class CeilingRecovery {
    /** The offset of a witness that is missing or cannot be trusted. No fence log reaches it. */
    public static final long NO_WITNESS = Long.MAX_VALUE;

    private CeilingRecovery() {}

    /**
     * Returns the token floor that stands in for lost fences.
     *
     * @param ceiling the stored ceiling, or 0
     * @param witnessedOffset the end of the fence log at the last such open, or {@link #NO_WITNESS}
     * @param recoveredOffset the end of the fence log that recovery has found
     * @return the first token above the ceiling, or 0 if no acknowledged fence was lost
     */
    public static long floor(final long ceiling, final long witnessedOffset, final long recoveredOffset) {
        return ceiling == 0 || recoveredOffset >= witnessedOffset ? 0 : ceiling + 1;
    }
}
