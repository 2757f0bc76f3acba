package io.fencegate.assembly.init;

import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.init.Preparation.Result;
import io.fencegate.assembly.init.RegistryCheck.Finding;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.checkin.Objection;
import io.fencegate.core.checkin.Server;
import io.fencegate.core.registry.Standing;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.storage.PartitionFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Prepares the directory of a single gateway.
 *
 * <p>Runs on the main thread.
 */
final class SinglePreparation implements Preparation.Kind {
    private final Site site;
    private final JournalSteps steps;

    SinglePreparation(final Site site, final JournalSteps steps) {
        this.site = site;
        this.steps = steps;
    }

    @Override
    public boolean hasJournal() {
        return new JournalDirectory(site.journal()).holdsJournal();
    }

    @Override
    public Floor registerFirstStart(final Floor floor) {
        if (!hasJournal()) {
            steps.replacement().requireAllowedAtStart(floor);
            steps.registration().reserve(site.journal(), floor, null);
        }
        return floor;
    }

    @Override
    public Result prepare(final Floor floor, final Duration wait) {
        final Path journal = site.journal();
        if (!hasJournal()) {
            if (!floor.isGiven() && DataDirectory.hadJournal(site.directory())) {
                throw RefusalText.ofLost(site);
            }
            return establish(
                    floor, floor.token() > 0 ? steps.check().requireHighEnough(floor) : Optional.empty(), wait);
        }
        JournalIdentity.requireUsable(journal, floor);
        PartitionFile.claim(journal, site.partition(), true);
        final Optional<Server> server = site.server(floor);
        if (server.isEmpty()) {
            return establish(floor, Optional.empty(), wait);
        }
        if (site.stored().isDrill()) {
            return steps.drill();
        }
        if (JournalIdentity.isCopy(journal)) {
            site.stored().requireBelow(floor, RefusalText.withoutFloor(site));
        }
        final Finding finding = steps.check()
                .compare(server.get(), floor.equals(Floor.NOTHING_LOST) ? Intent.INTACT : Intent.REPLACE, false);
        if (finding.is(Objection.FLOOR_TOO_LOW) && !floor.isGiven() && finding.standing() != null) {
            // The gateway that this one replaces has gone on serving since the restore, or since an interrupted init.
            return replace(floor, wait);
        }
        if (finding.refusal() != null) {
            throw RefusalText.of(site, finding);
        }
        if (floor.equals(Floor.NOTHING_LOST) && site.hasSequencer()) {
            steps.check().remember(Intent.INTACT);
        }
        return establish(floor, Optional.ofNullable(finding.standing()), wait);
    }

    @Override
    public Result replace(final Floor given, final Duration wait) {
        if (hasJournal()) {
            JournalIdentity.requireUsable(site.journal(), Floor.NOTHING_LOST);
            PartitionFile.claim(site.journal(), site.partition(), true);
        }
        final Floor floor = steps.replacement().floor(given, wait);
        return establish(floor, steps.check().look(), wait);
    }

    /**
     * Creates a single gateway's journal or applies the floor to it, and registers it.
     *
     * @param before what the registry knew
     */
    private Result establish(final Floor floor, final Optional<Standing> before, final Duration wait) {
        final Path journal = site.journal();
        final long first = Math.max(
                floor.token(), site.isReadable() ? JournalIdentity.of(journal).floor() : 0);
        before.ifPresent(standing -> steps.replacement().expectLateFences(standing, first));
        final Result result;
        if (hasJournal()) {
            if (floor.isGiven()) {
                JournalIdentity.declare(site.journalConfig(journal), floor);
            }
            result = steps.adopt(journal);
        } else {
            result = steps.create(journal, floor, steps.registration().reserve(journal, floor, wait));
            steps.check().rememberCreated();
        }
        if (before.isEmpty() || !site.stored().needsFloorAbove(first)) {
            return result;
        }
        if (!result.isRegistered()) {
            throw RefusalText.ofUnfinished(
                    site, FailureKind.UNREACHABLE, "the sequencer has not responded, or has refused the login");
        }
        JournalIdentity.declare(site.journalConfig(journal), steps.replacement().floor(Floor.NOT_GIVEN, wait));
        return new Result(
                result.state(), result.journalId(), steps.adopt(journal).isRegistered());
    }
}
