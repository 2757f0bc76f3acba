package io.fencegate.journal;

/**
 * What an operator tells of fences that a journal's directory has forgotten: the least fence of every resource. A gateway
 * cannot know by itself what stood in a directory that is gone, or what came after the backup that is there now.
 *
 * <p>Immutable; any thread.
 *
 * @param token that no lower one may open anything from now on; 0: nothing was forgotten; -1: nothing was told
 */
public record Floor(long token) {
    /** Nothing was told: a journal goes on where it ended, and none is begun. */
    public static final Floor UNTOLD = new Floor(-1);

    /** Nothing was forgotten: a journal may be begun. */
    public static final Floor NONE = new Floor(0);

    /** Checks the token. */
    public Floor {
        if (token < -1) {
            throw new IllegalArgumentException("token floor must not be below -1: token=" + token);
        }
    }

    /** Whether somebody knows what was forgotten. @return false for {@link #UNTOLD} */
    public boolean isTold() {
        return token >= 0;
    }
}
