package io.fencegate.assembly.init;

import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.init.Preparation.Result;
import io.fencegate.assembly.init.Preparation.State;
import io.fencegate.assembly.init.Registration.Decision;
import io.fencegate.assembly.init.RegistryCheck.Finding;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.codecs.internal.SyncedFile;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.checkin.Objection;
import io.fencegate.core.checkin.Server;
import io.fencegate.journal.Floor;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.storage.PartitionFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Prepares the directory of a replicated gateway's member. Only member 0 creates a journal, in {@code journal.init}. The
 * member takes that for its own only if no other member has one.
 *
 * <p>Runs on the main thread.
 */
final class MemberPreparation implements Preparation.Kind {
    private final Site site;
    private final JournalSteps steps;

    MemberPreparation(final Site site, final JournalSteps steps) {
        this.site = site;
        this.steps = steps;
    }

    /** Whatever is in a member's journal directory is the member's to check. */
    @Override
    public boolean hasJournal() {
        return hasEntries(site.journal());
    }

    @Override
    public Floor registerFirstStart(final Floor floor) {
        if (hasMemberData() || isPrepared(floor)) {
            return floor;
        }
        steps.replacement().requireAllowedAtStart(floor);
        return createForMember(floor, null).state() == State.EMPTY ? Floor.NOT_GIVEN : floor;
    }

    @Override
    public Result prepare(final Floor floor, final Duration wait) {
        final MemberFiles files = new MemberFiles(site);
        files.requireSameShape();
        if (hasJournal()) {
            if (site.isReadable()) {
                files.requireFloor(floor);
            }
            return checkMember(floor);
        }
        final boolean mayCreate = site.member() == 0 && !hasMemberData();
        final Result result;
        if (mayCreate && isPrepared(floor)) {
            result = files.dropOutdatedPrepared(steps.check()) ? empty() : adoptForMember(prepared());
        } else if (mayCreate && (floor.isGiven() || !DataDirectory.hadJournal(site.directory()))) {
            if (floor.token() > 0) {
                steps.check().requireHighEnough(floor);
            }
            result = createForMember(floor, wait);
        } else {
            result = empty();
        }
        files.requireFloor(floor);
        return result;
    }

    /** A member that was rolled back may start, because it then reseeds before it votes. */
    private Result checkMember(final Floor floor) {
        final Optional<Server> server = site.isReadable() ? site.server(Floor.NOT_GIVEN) : Optional.empty();
        if (server.isEmpty()) {
            return adoptForMember(site.journal());
        }
        if (site.stored().isDrill()) {
            return steps.drill();
        }
        final boolean isImported = server.get().role() == Server.Role.IMPORTED;
        final boolean isIntact = isImported && (floor.equals(Floor.NOTHING_LOST) || hasIntent(Intent.INTACT));
        final boolean reseeds = !isImported && (hasIntent(Intent.RESEED) || !new MemberFiles(site).hasLog());
        final Intent intent = isIntact ? Intent.INTACT : reseeds ? Intent.RESEED : Intent.REPLACE;
        final Finding finding = steps.check().compare(server.get(), intent, false);
        if (finding.is(Objection.ROLLED_BACK) && !isImported) {
            steps.notice(
                    "this member's directory was rolled back, so it copies its data from the others when it starts");
            return new Result(
                    State.EXISTING, OptionalLong.of(server.get().journal().journalId()), false);
        }
        if (finding.refusal() != null) {
            throw RefusalText.of(site, finding);
        }
        if (isIntact && site.hasSequencer()) {
            steps.check().remember(Intent.INTACT);
        }
        return adoptForMember(site.journal());
    }

    @Override
    public Result replace(final Floor given, final Duration wait) {
        final MemberFiles files = new MemberFiles(site);
        if (!files.canFound() && site.member() != 0) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "this member has no journal to start a new cluster from: dir=" + site.journal()
                            + "; run the command for the member with the longest journal, or for member 0 if none has one");
        }
        steps.replacement().requireMembersStopped();
        final Floor floor = steps.replacement().floor(given, wait);
        if (files.canFound()) {
            files.found(floor);
            steps.notice("member " + site.member() + " starts a new cluster. Move the other members' directories"
                    + " away, and start all members");
            return adoptForMember(site.journal());
        }
        files.setAside();
        return createForMember(floor, wait);
    }

    private boolean hasIntent(final Intent intent) {
        return site.checkIns().read().intent() == intent;
    }

    private Result createForMember(final Floor floor, final Duration wait) {
        final Path staging = JournalDirectory.fresh(prepared());
        final Decision decision = steps.registration().reserve(staging, floor, wait);
        if (decision == Decision.COPY) {
            return empty();
        }
        final Result result = steps.create(staging, floor, decision);
        try {
            Files.move(staging, prepared(), StandardCopyOption.ATOMIC_MOVE);
            SyncedFile.sync(staging.getParent());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return result;
    }

    /** A member writes its partition file only once it has checked a copied journal against its settings. */
    private Result adoptForMember(final Path journal) {
        if (site.partition().count() > 1 && Files.notExists(site.partitionHome().resolve(PartitionFile.NAME))) {
            return new Result(State.EXISTING, OptionalLong.empty(), false);
        }
        PartitionFile.claim(site.partitionHome(), site.partition(), true);
        return steps.adopt(journal);
    }

    private Result empty() {
        if (site.node().getAsInt() == 0) {
            steps.notice("this gateway may have had a journal, so member 0 creates none and copies it from the others."
                    + " If no member has one, see docs/operate/recovery.md");
        }
        return new Result(State.EMPTY, OptionalLong.empty(), false);
    }

    /** A prepared journal goes back to its staging directory if the operator has a floor for it. */
    private boolean isPrepared(final Floor floor) {
        if (floor.token() > 0 && Files.exists(prepared())) {
            final Path staging = JournalDirectory.fresh(prepared());
            FileTree.deleteUnchecked(staging);
            try {
                Files.move(prepared(), staging, StandardCopyOption.ATOMIC_MOVE);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return Files.exists(prepared());
    }

    private boolean hasMemberData() {
        return hasEntries(site.journal()) || Files.exists(sibling(".copy")) || Files.exists(sibling(".damaged"));
    }

    private Path prepared() {
        return new MemberFiles(site).prepared();
    }

    private Path sibling(final String suffix) {
        return site.journal().resolveSibling(site.journal().getFileName() + suffix);
    }

    private static boolean hasEntries(final Path directory) {
        final String[] names = directory.toFile().list();
        return names != null && names.length > 0;
    }
}
