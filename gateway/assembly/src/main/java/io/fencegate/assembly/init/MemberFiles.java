package io.fencegate.assembly.init;

import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.TokenText;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.membership.DirectoryState;
import io.fencegate.cluster.membership.Membership;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.Standing;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.JournalImport;
import io.fencegate.journal.backup.FileCopy;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.replica.GatewayMember;
import io.fencegate.replica.MemberConfig;
import io.fencegate.storage.PartitionFile;
import io.fencegate.storage.recovery.ScopeMismatchException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The changes to a member's directory that follow from a check. Methods throw {@link UncheckedIOException}.
 *
 * <pre>
 *   nodeI/floor.given    a floor that the journal must enforce once the member has one
 *   nodeI.new/           the first journal of a new cluster, while it is imported from nodeI/
 *   nodeI.replaced/      the directory that the member had in the cluster before, numbered if there are several
 * </pre>
 *
 * <p>Runs on the main thread, except for {@link #markRolledBack}.
 */
final class MemberFiles {
    private final Site site;
    private final Path home;

    MemberFiles(final Site site) {
        this.site = site;
        home = site.partitionHome();
    }

    /** Returns whether the member has, or has begun, a Raft log. */
    boolean hasLog() {
        return Files.exists(home.resolve("cluster"));
    }

    /**
     * Refuses another number of members or partitions than the member has run with. Call it before anything records the
     * new settings, in the directory or in the registry.
     *
     * @throws AssemblyException INVALID if one differs
     */
    void requireSameShape() {
        final Membership membership;
        final Partition stored;
        try {
            membership = Membership.read(home.resolve("cluster"));
            stored = site.stored().partition();
        } catch (final CorruptFileException | UncheckedIOException reportedByTheMember) {
            return;
        }
        if (membership == null || membership.state() != DirectoryState.MEMBER) {
            return;
        }
        final int members = site.configuration().get(Settings.GATEWAY_MEMBERS).size();
        if (members != 0 && members != membership.members()) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "a replicated gateway keeps its size: dir=" + home + " members=" + membership.members() + " asked="
                            + members + "; list " + membership.members() + " in gateway.members again");
        }
        // A member also lacks the file until it has checked a copied journal, but it checks in only after that.
        final boolean isKnown = Files.exists(home.resolve(PartitionFile.NAME))
                || site.checkIns().read().journalId() != 0;
        if (isKnown && !stored.equals(site.partition())) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    ScopeMismatchException.of(stored, site.partition(), home.toString())
                            .getMessage());
        }
    }

    /** Makes the member reseed before it votes. The mark comes first, because the intent lets its check-in pass. */
    void markRolledBack() {
        GatewayMember.markRolledBack(
                home,
                "If a majority was rolled back or lost, stop all members, and find the highest positionLast with"
                        + " fencegate journal digest. Only on the member that has it, run its own command: "
                        + RefusalText.replaceCommand(site));
        site.checkIns().update(state -> state.refused(null).with(Intent.RESEED));
    }

    /** Returns the directory of the journal that member 0 has prepared for a new cluster. It may be missing. */
    Path prepared() {
        return site.journal().resolveSibling(site.journal().getFileName() + ".init");
    }

    /**
     * Deletes a prepared journal if the cluster has formed, with another member's or with this one before a rollback.
     * Returns whether it did.
     */
    boolean dropOutdatedPrepared(final RegistryCheck check) {
        if (Files.notExists(prepared())) {
            return false;
        }
        final JournalEntry own = site.entryOf(JournalIdentity.of(prepared()));
        final boolean isOutdated =
                check.look().filter(standing -> hasFormed(own, standing)).isPresent();
        if (isOutdated) {
            FileTree.deleteUnchecked(prepared());
        }
        return isOutdated;
    }

    private static boolean hasFormed(final JournalEntry prepared, final Standing standing) {
        final JournalEntry known = standing.known();
        if (known == null) {
            return false;
        }
        final boolean hasServed = standing.progress().hasReports();
        return known.journalId() == prepared.journalId()
                ? hasServed
                : prepared.isSameCluster(known) && (hasServed || known.floor() > prepared.floor());
    }

    /** Returns whether a call of {@link #found} was interrupted. */
    boolean isFounding() {
        return Files.exists(staging()) && canFound();
    }

    /** Returns whether {@link #found} has something to continue from. */
    boolean canFound() {
        return site.stored().exists() || Files.exists(MemberConfig.journalOf(staging()));
    }

    /** Makes the member's journal the first one of a new cluster. If that is interrupted, call it again. */
    void found(final Floor floor) {
        if (site.stored().exists()) {
            JournalImport.run(site.journal(), site.journalConfig(MemberConfig.journalOf(staging())), floor);
        }
        setAside();
        move(staging(), home);
        if (site.stored().storedFloor() < floor.token()) {
            // This has finished an interrupted call, which had a lower floor.
            found(floor);
        }
    }

    /** Leaves the member without a directory, so that it copies its data from the others. */
    void setAside() {
        if (Files.exists(home)) {
            move(home, asideName());
        }
    }

    /** Returns a name for the member's directory that is not taken. */
    Path asideName() {
        Path aside = sibling(".replaced");
        for (int number = 2; Files.exists(aside); number++) {
            aside = sibling(".replaced-" + number);
        }
        return aside;
    }

    /**
     * Checks that the member's journal enforces the operator's floor. Only a new cluster can take one, so a member that
     * has yet to copy its journal stores the floor, and a later call checks it.
     *
     * @throws AssemblyException INVALID if the journal has a lower floor
     */
    void requireFloor(final Floor floor) {
        final long given = Math.max(floor.token(), floorPending());
        if (given <= 0) {
            return;
        }
        try {
            if (!site.stored().exists()) {
                new JournalDirectory(home).make();
                SyncedFile.replace(floorFile(), given + "\n");
            } else if (site.stored().storedFloor() >= given) {
                Files.deleteIfExists(floorFile());
            } else {
                throw floorNotApplied(given);
            }
        } catch (final IOException e) {
            throw unusableFloorFile(e);
        }
    }

    /** Returns the floor that {@link #requireFloor} has stored, or 0. */
    long floorPending() {
        try {
            return Long.parseLong(FileCopy.readStart(floorFile(), Long.SIZE).strip());
        } catch (final NoSuchFileException none) {
            return 0;
        } catch (final NumberFormatException damaged) {
            throw unusableFloorFile(new IOException("it is damaged; remove it, and pass --floor again", damaged));
        } catch (final IOException e) {
            throw unusableFloorFile(e);
        }
    }

    /** Returns the error for a floor above the one that the member's journal enforces. */
    AssemblyException floorNotApplied(final long given) {
        return new AssemblyException(
                FailureKind.INVALID,
                "--floor cannot be applied to one member: the journal of this replicated gateway has a lower"
                        + " floor, and takes a new one only as a new cluster: dir=" + home + " given="
                        + TokenText.of(given) + ". If fences may be missing on a majority, stop all members"
                        + " and " + RefusalText.replaceAdvice(site) + ". Otherwise leave out --floor"
                        + (Files.exists(floorFile()) ? ", and remove " + floorFile() : ""));
    }

    private UncheckedIOException unusableFloorFile(final IOException cause) {
        return new UncheckedIOException("cannot record the given floor: file=" + floorFile(), cause);
    }

    private Path floorFile() {
        return home.resolve("floor.given");
    }

    private Path staging() {
        return sibling(".new");
    }

    private Path sibling(final String suffix) {
        return home.resolveSibling(home.getFileName() + suffix);
    }

    private static void move(final Path from, final Path to) {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            SyncedFile.sync(to.getParent());
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot rename a member's directory: from=" + from + " to=" + to, e);
        }
    }
}
