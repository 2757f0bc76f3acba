package io.fencegate.core.checkin;

import io.fencegate.core.grant.TokenClock;

/**
 * Internal: what is known without a sequencer about the tokens of a journal that needs a floor. Immutable.
 *
 * @param surviving the highest token that the journal and its directory know to have been issued, or 0
 * @param floorStored the journal's token floor, or 0
 * @param later the highest floor of an earlier restore of this backup, or fence or floor of a newer backup, or 0
 * @param writtenMs the time of the backup, or else of the journal's last record, since the Unix epoch; 0 if unknown
 * @param nowMs this host's clock
 * @param backedUp the highest token or floor that a backup had at {@code writtenMs}; 0 if that is no backup's time
 */
public record FloorEvidence(long surviving, long floorStored, long later, long writtenMs, long nowMs, long backedUp) {
    /** How far apart the clocks of two hosts may be, before one of them counts as wrong. */
    private static final long SKEW_MAX_MS = 60_000;

    /** Ten years. A floor from a clock that is further ahead would be above that of every later restore. */
    private static final long AGE_MAX_MS = 3653 * 86_400_000L;

    /** For a journal that is no backup. */
    public FloorEvidence(
            final long surviving, final long floorStored, final long later, final long writtenMs, final long nowMs) {
        this(surviving, floorStored, later, writtenMs, nowMs, 0);
    }

    /** Returns a token that an intact sequencer has passed. */
    public long tokenReached() {
        return Math.max(surviving, later);
    }

    /** Returns whether the clock is before the journal's time, implausibly far after it, or out of range. */
    public boolean isClockWrong() {
        return !TokenClock.covers(nowMs)
                || nowMs < writtenMs - SKEW_MAX_MS
                || TokenClock.covers(writtenMs) && nowMs - writtenMs > AGE_MAX_MS;
    }

    /** Returns a token above all that were issued, provided that the clock is right. */
    public long estimate() {
        final long highest = Math.max(tokenReached(), floorStored);
        final boolean isAhead = highest >= TokenClock.at(nowMs) + SKEW_MAX_MS * TokenClock.TOKENS_PER_MS;
        // A backup keeps its lead after the clock has passed its tokens, because an earlier restore has used that lead.
        final long present = Math.max(TokenClock.at(nowMs), plusAge(backedUp));
        return Math.max(present, isAhead ? plusAge(highest) : highest);
    }

    /** Tokens that were raised ahead of the clock have risen more slowly than it since. */
    private long plusAge(final long token) {
        final long age = TokenClock.at(nowMs) - TokenClock.at(Math.min(writtenMs, nowMs));
        return token + Math.min(age, TokenFloors.UNREACHABLE - token);
    }
}
