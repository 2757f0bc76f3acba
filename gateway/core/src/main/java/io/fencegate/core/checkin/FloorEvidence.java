package io.fencegate.core.checkin;

/**
 * Internal: what is known without a sequencer about the tokens of a journal that needs a floor. Immutable.
 *
 * @param surviving the highest token that the journal and its directory know to have been issued, or 0
 * @param floorStored the journal's token floor, or 0
 * @param later the highest floor of an earlier restore of this backup, or fence or floor of a newer backup, or 0
 * @param ageMs the time since the backup, or else the journal's last record; not positive if that is unknown, or
 *     a clock is wrong
 */
public record FloorEvidence(long surviving, long floorStored, long later, long ageMs) {
    /** Limits what a clock that is far ahead can use up. */
    private static final int STEPS_OF_AGE_MAX = 12;

    private static final long HOUR_MS = 3_600_000;

    /** Returns a token that an intact sequencer has passed. */
    public long tokenReached() {
        return Math.max(surviving, later);
    }

    /** Returns a token above those that were probably issued since. */
    public long estimate() {
        final long ofJournal = TokenFloors.estimateAbove(Math.max(surviving, floorStored), stepsOfAge());
        return Math.max(ofJournal, TokenFloors.estimateAbove(later));
    }

    /** One after an hour, and one more each time the age doubles: the tokens have too few steps for a linear rule. */
    private int stepsOfAge() {
        final long hours = Math.max(0, ageMs) / HOUR_MS;
        return Math.min(STEPS_OF_AGE_MAX, Long.SIZE - Long.numberOfLeadingZeros(hours));
    }
}
