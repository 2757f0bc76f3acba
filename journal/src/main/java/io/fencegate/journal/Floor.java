package io.fencegate.journal;

/**
 * A token floor: the minimum fence of every resource. An operator supplies it when the journal was lost or restored
 * from a backup, because the gateway cannot know which fences are missing.
 *
 * <p>Immutable.
 *
 * @param token the lowest token that may open a resource; 0 if no fences were lost; -1 if no floor is specified
 */
public record Floor(long token) {
    /** No floor is specified. The gateway continues an existing journal, but refuses a missing or copied one. */
    public static final Floor NOT_GIVEN = new Floor(-1);

    /** Declares that no fences were lost. The gateway may create a journal or use a copied one. */
    public static final Floor NOTHING_LOST = new Floor(0);

    /**
     * Creates a token floor.
     *
     * @param token the lowest token that may open a resource; 0 if no fences were lost; -1 if no floor is specified
     * @throws IllegalArgumentException if the token is below -1
     */
    public Floor {
        if (token < -1) {
            throw new IllegalArgumentException("token floor must not be below -1: token=" + token);
        }
    }

    /** {@return whether a floor is specified, which is false only for {@link #NOT_GIVEN}} */
    public boolean isGiven() {
        return token >= 0;
    }
}
