package io.fencegate.assembly.init;

import io.fencegate.assembly.registry.NewFloor;
import io.fencegate.assembly.registry.Registry;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.TokenText;
import io.fencegate.core.checkin.CheckInState;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.checkin.Objection;
import io.fencegate.core.checkin.Refusal;
import io.fencegate.core.checkin.SilenceWatch;
import io.fencegate.core.registry.Standing;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The precautions for a journal that takes the place of the registered one: its floor is high enough, and it does not
 * stop a serving gateway by accident.
 *
 * <p>Runs on the main thread.
 */
final class Replacement {
    private static final long POLL_MS = 250;

    private final Site site;
    private final Registry registry;
    private final RegistryCheck check;
    private final Consumer<String> notices;

    Replacement(final Site site, final Registry registry, final RegistryCheck check, final Consumer<String> notices) {
        this.site = site;
        this.registry = registry;
        this.check = check;
        this.notices = notices;
    }

    /** Returns the operator's floor if it is not provably too low, or else a new one from the sequencer. */
    Floor floor(final Floor given, final Duration wait) {
        if (given.isGiven()) {
            site.stored().requireBelow(given, RefusalText.withoutFloor(site));
            check.requireHighEnough(given);
            return given;
        }
        site.requireSequencer();
        final Floor floor = NewFloor.fetch(registry, wait, site.partition(), List.of(site.stored()), notices);
        notices.accept("took a new token floor from the sequencer: floor=" + TokenText.of(floor.token()));
        return floor;
    }

    /** A start with a floor creates a journal in place of a lost one, but not of one that serves. */
    void requireAllowedAtStart(final Floor floor) {
        if (site.stored().needsFloorAbove(floor.token())) {
            throw RefusalText.ofUnfinished(site, FailureKind.REFUSED, "init was interrupted");
        }
        if (floor.token() > 0 && isAnotherServing(check.requireHighEnough(floor))) {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    "IN_USE: another gateway is serving this partition, and a start does not replace it: partition="
                            + site.partition() + ". To stop it and start without its data, "
                            + RefusalText.withoutFloor(site));
        }
    }

    /** One member's journal may lack acknowledged writes, so it must not replace a cluster that still has them. */
    void requireMembersStopped() {
        final Optional<Standing> standing = check.look();
        final boolean isOwnCluster = standing.map(Standing::known)
                .filter(site.entryOf(new JournalIdentity(0, 0))::isSameCluster)
                .isPresent();
        if (isOwnCluster && isAnotherServing(standing)) {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    "IN_USE: other members of this gateway are running, and may have writes that this one lacks. If a"
                            + " majority of them is intact, this member copies their data when it starts. Otherwise"
                            + " stop all members, and run this command again");
        }
        final long reported =
                standing.map(known -> known.progress().positionHighest()).orElse(0L);
        final long position = site.stored().extent().position();
        if (isOwnCluster && reported > position) {
            notices.accept("this member's journal lacks records that the gateway has had: positionLast=" + position
                    + " positionReported=" + reported);
        }
    }

    /**
     * Call this before a single gateway's journal takes a floor and is registered. A gateway that it replaces raises
     * fences until it notices, so if one is serving, this stores a refusal that only a second floor ends. Every command
     * honours that, wherever this one is interrupted.
     *
     * @param before what the registry knows
     */
    void expectLateFences(final Standing before, final long floor) {
        if (before.known() == null
                || floor <= before.known().floor()
                || !SilenceWatch.isAnotherRecent(before, site.place())
                || !site.stored().exists() && !before.known().partition().equals(site.partition())) {
            return;
        }
        try {
            new JournalDirectory(site.journal()).make();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        site.checkIns().update(state -> {
            final long earlier = state.refusal() == null ? 0 : state.refusal().floorRequired();
            return state.refused(new Refusal(Objection.FLOOR_TOO_LOW, Math.max(earlier, floor + 1)));
        });
    }

    /** Lets the server register a journal with a new floor, as {@code init} would have if the sequencer had responded. */
    void leaveToServer(final JournalIdentity identity) {
        final CheckInState state = site.checkIns().read();
        if (identity.floor() > 0
                && (!state.isOf(site.entryOf(identity)) || state.confirmed().isNone())
                && state.intent() == Intent.NONE) {
            check.remember(Intent.REPLACE);
        }
    }

    /** A server that was killed counts as serving for a few seconds, so this waits that long. */
    private boolean isAnotherServing(final Optional<Standing> first) {
        Optional<Standing> standing = first;
        for (long waitedMs = 0; waitedMs <= SilenceWatch.SILENCE_MS; waitedMs += POLL_MS) {
            if (standing.filter(known -> SilenceWatch.isAnotherRecent(known, site.place()))
                    .isEmpty()) {
                return false;
            }
            NewFloor.pause(POLL_MS);
            standing = check.look();
        }
        return true;
    }
}
