package io.fencegate.core.checkin;

import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.Stamp;

/**
 * What a server's directory remembers of its check-ins. It is rolled back and copied with the journal. Immutable.
 *
 * @param journalId of the journal that the stamps belong to
 * @param floor that journal's floor in the registry
 * @param member the index under which the stamps were reported
 * @param confirmed a stamp that the sequencer has had
 * @param pending the stamp after it, which the sequencer may have; {@link Stamp#NONE} if there is none
 * @param tokenKnown the highest token that a sequencer has named as its next one
 * @param intent for the next check-in
 * @param refusal the last one, or null
 */
public record CheckInState(
        long journalId,
        long floor,
        int member,
        Stamp confirmed,
        Stamp pending,
        long tokenKnown,
        Intent intent,
        Refusal refusal) {

    /** Returns the state of a directory whose server has never checked in. */
    public static CheckInState initial(final int member) {
        return new CheckInState(0, 0, member, Stamp.NONE, Stamp.NONE, 0, Intent.NONE, null);
    }

    /** Returns the state of a new journal, which may serve only as the registered one. */
    public static CheckInState created(final JournalEntry journal) {
        return new CheckInState(journal.journalId(), journal.floor(), 0, Stamp.NONE, Stamp.NONE, 0, Intent.NONE, null);
    }

    /** Returns a copy with another intent. */
    public CheckInState with(final Intent other) {
        return new CheckInState(journalId, floor, member, confirmed, pending, tokenKnown, other, refusal);
    }

    /** Returns a copy with another refusal, or with none for null. */
    public CheckInState refused(final Refusal other) {
        return new CheckInState(journalId, floor, member, confirmed, pending, tokenKnown, intent, other);
    }

    /**
     * Returns a copy with what another state has learned from a refusal, or from its end. The stamps stay, unless the
     * other state has dropped their unconfirmed floor, which would lift the refusal.
     */
    public CheckInState withRefusalOf(final CheckInState other) {
        final Intent kept = other.refusal != null && intent == Intent.INTACT ? Intent.NONE : intent;
        final boolean dropsFloor =
                other.refusal != null && other.refusalAt(floor) == null && other.journalId == 0 && confirmed.isNone();
        final CheckInState base = dropsFloor ? withoutJournal() : this;
        return base.refused(other.refusal).knowing(other.tokenKnown).with(kept);
    }

    /** Returns the refusal that applies to a journal with an operator's floor, or null. */
    public Refusal refusalAt(final long journalFloor) {
        return refusal != null && journalFloor < refusal.floorRequired() ? refusal : null;
    }

    /** Returns whether the stamps belong to a journal. A higher floor makes it another one. */
    public boolean isOf(final JournalEntry journal) {
        return journalId == journal.journalId() && floor == journal.floor();
    }

    CheckInState withStamps(final Stamp newConfirmed, final Stamp newPending) {
        return new CheckInState(journalId, floor, member, newConfirmed, newPending, tokenKnown, intent, refusal);
    }

    CheckInState withoutJournal() {
        return new CheckInState(0, 0, member, Stamp.NONE, Stamp.NONE, tokenKnown, intent, refusal);
    }

    CheckInState knowing(final long token) {
        return new CheckInState(
                journalId, floor, member, confirmed, pending, Math.max(tokenKnown, token), intent, refusal);
    }
}
