package io.fencegate.assembly.registry;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.TokenText;
import io.fencegate.core.checkin.CheckInState;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.checkin.Objection;
import io.fencegate.core.checkin.Refusal;
import io.fencegate.core.checkin.TokenFloors;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.registry.BoundFloor;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalExtent;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.JournalRole;
import io.fencegate.journal.JournalTrimmedException;
import io.fencegate.journal.Replay;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.StoredCeiling;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.storage.PartitionFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.MutableLong;

/**
 * What a stopped journal's files say about tokens. The journal may be missing. Methods throw the journal's exceptions if
 * it is damaged or cannot be read.
 *
 * <p>Runs on the main thread.
 */
public final class StoredJournal {
    private final Path journal;
    private final Path home;
    private final int member;
    private JournalExtent extent;

    /** {@code home} has the files of partition and check-ins: the journal's directory, or a member's. */
    StoredJournal(final Path journal, final Path home, final int member) {
        this.journal = journal;
        this.home = home;
        this.member = member;
    }

    /** Returns the journal in a directory, which may be a single gateway's, a member's or a backup's. */
    public static StoredJournal in(final Path journal) {
        final Path parent = journal.toAbsolutePath().normalize().getParent();
        final String name = parent == null ? "" : String.valueOf(parent.getFileName());
        return name.matches("node[0-4]") && Files.notExists(journal.resolve(CheckInFile.NAME))
                ? new StoredJournal(journal, parent, name.charAt(name.length() - 1) - '0')
                : new StoredJournal(journal, journal, 0);
    }

    /**
     * Refuses a floor for an import or split, if the journal may lack fences and has one above it.
     *
     * @throws AssemblyException INVALID if it is too low
     */
    public void requireNew(final Floor floor) {
        final JournalRole role = JournalRole.of(journal);
        if (role.clusterId().isPresent() || role.equals(JournalRole.SINGLE) && JournalIdentity.isCopy(journal)) {
            requireBelow(floor, "leave out --floor to get one from the sequencer");
        }
    }

    /** Throws INVALID if the journal's own fences prove that a floor is no new token. Floor 0 makes no such claim. */
    public void requireBelow(final Floor floor, final String remedy) {
        if (floor.token() > 0 && floor.token() < extent().fenceHighest()) {
            throw floorTooLow(floor, remedy);
        }
    }

    /** Returns the error for a floor below the journal's highest fence. */
    public AssemblyException floorTooLow(final Floor floor, final String remedy) {
        return new AssemblyException(
                FailureKind.INVALID,
                "the token floor is too low: the journal already has a higher fence, and may have lost others:"
                        + " floor=" + TokenText.of(floor.token()) + " fence="
                        + TokenText.of(extent().fenceHighest()) + "; " + remedy);
    }

    /**
     * Gives a journal that was imported or split from this one its record of check-ins, so that it is not taken for a
     * rollback, and a refusal still applies to it.
     *
     * @param target the new journal's directory, or its member's
     * @param isIntact whether the operator declares that no fence is missing
     */
    public void handOver(final Path target, final boolean isIntact) {
        if (Files.notExists(checkIns().path()) && !isIntact) {
            return;
        }
        final CheckInState own = checkIns().read();
        final Refusal refusal = own.refusal();
        // A split is the remedy for an overlap. Whether its children may serve is then for the sequencer to say.
        final CheckInState state = refusal != null && refusal.objection() == Objection.OVERLAP
                ? own.refused(new Refusal(Objection.UNREGISTERED, refusal.floorRequired()))
                : own;
        new CheckInFile(target, member).update(ignored -> state.with(isIntact ? Intent.INTACT : Intent.NONE));
    }

    /** Records that a journal which was just restored may serve only as the registered one. */
    public void onRestored() {
        final JournalIdentity identity = JournalIdentity.of(journal);
        final JournalEntry entry = new JournalEntry(partition(), identity.journalId(), identity.floor(), 0, "");
        checkIns().update(ignored -> CheckInState.created(entry));
    }

    CheckInFile checkIns() {
        return new CheckInFile(home, member);
    }

    /** Returns whether the directory holds a journal with a checkpoint. */
    public boolean exists() {
        return Files.isDirectory(journal)
                && !new JournalDirectory(journal).checkpoints().isEmpty();
    }

    /** Returns whether a stored refusal says that fences may lie above the operator's floor of this journal. */
    public boolean needsHigherFloor() {
        return needsFloorAbove(exists() ? JournalIdentity.of(journal).floor() : 0);
    }

    /** Returns whether a stored refusal says that fences may lie above a floor. */
    public boolean needsFloorAbove(final long floor) {
        final Refusal refusal = checkIns().read().refusalAt(floor);
        return refusal != null && refusal.objection() == Objection.FLOOR_TOO_LOW;
    }

    /** Returns whether a stored refusal says that another journal, or another state of this one, may have later writes. */
    public boolean isRefusedAsOutdated() {
        final Refusal refusal = checkIns().read().refusal();
        return refusal != null
                && refusal.objection() != Objection.OVERLAP
                && refusal.objection() != Objection.UNREGISTERED
                && JournalIdentity.of(journal).floor() < refusal.floorRequired();
    }

    /** Returns whether this is the copy of a restore drill, whose floor no token reaches. */
    public boolean isDrill() {
        return storedFloor() == TokenFloors.UNREACHABLE;
    }

    /** Returns the token floor that the journal has stored, or 0 if there is no journal. */
    public long storedFloor() {
        return exists() ? JournalIdentity.storedFloor(journal) : 0;
    }

    /** Returns how far the journal reaches, as read at the first call; zeros if there is no journal. */
    public JournalExtent extent() {
        if (extent == null) {
            extent = exists() ? JournalExtent.of(journal) : new JournalExtent(0, 0);
        }
        return extent;
    }

    /** Returns the highest token that the directory knows to have been issued, or 0. */
    long tokenIssued() {
        return Math.max(extent().fenceHighest(), checkIns().read().tokenKnown() - 1);
    }

    /** Returns when the last record was written, since the Unix epoch, or 0 if that is unknown. */
    long lastRecordMs() {
        final long position = extent().position();
        if (position == 0) {
            return 0;
        }
        final MutableLong writtenNs = new MutableLong();
        try (JournalReader reader = Replay.of(journal)
                .nameless()
                .copy()
                .positions(position, position)
                .open()) {
            reader.poll(record -> writtenNs.set(record.timestampNs()), Integer.MAX_VALUE);
        } catch (final JournalCorruptException | JournalTrimmedException beforeTheCheckpoint) {
            // Damage that does not stop a start must not stop a recovery either.
            return 0;
        }
        return TimeUnit.NANOSECONDS.toMillis(writtenNs.get());
    }

    /**
     * Returns whether an import would lose the floor that seals are bound to. Members know only the stored floor, which
     * power loss raises above it.
     */
    public boolean wouldLoseBinding(final Floor given) {
        final long declared = exists() ? JournalIdentity.declaredFloor(journal) : 0;
        return BoundFloor.is(declared)
                && given.token() <= declared
                && JournalRole.of(journal).equals(JournalRole.SINGLE)
                && (storedFloor() != declared
                        || StoredCeiling.read(new JournalDirectory(journal)).token() != 0);
    }

    /** Returns the partition that the journal belongs to. */
    public Partition partition() {
        final Path file = home.resolve(PartitionFile.NAME);
        try {
            return Files.exists(file)
                    ? Partition.parse(FileCopy.readStart(file, Long.SIZE).strip())
                    : Partition.WHOLE;
        } catch (final IOException | IllegalArgumentException e) {
            throw new UncheckedIOException(new IOException("cannot read the partition file: file=" + file, e));
        }
    }
}
