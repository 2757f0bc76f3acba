package io.fencegate.assembly.init;

import io.fencegate.assembly.init.RegistryCheck.Finding;
import io.fencegate.assembly.registry.NewFloor;
import io.fencegate.assembly.registry.Registry;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.TokenText;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.checkin.Objection;
import io.fencegate.core.checkin.Server;
import io.fencegate.core.registry.Standing;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.StoredCeiling;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.replica.GatewayMember;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides whether one gateway may start: a single one, one member, or under {@code up} all members. A minority of members
 * that were rolled back is made to reseed. Whatever else has lost data needs the operator's decision.
 *
 * <p>Runs on the main thread.
 */
final class GatewayStart {
    private final List<RegistryCheck> checks = new ArrayList<>();
    private final List<Site> sites;
    private final Site first;
    private final Registry registry;
    private final Duration wait;
    private final Consumer<String> notices;

    GatewayStart(final List<Site> sites, final Registry registry, final Duration wait, final Consumer<String> notices) {
        this.sites = sites;
        this.registry = registry;
        this.wait = wait;
        this.notices = notices;
        first = sites.get(0);
    }

    /** Returns whether the sequencer has not responded, or has refused the login. */
    boolean hasFailed() {
        return checks.stream().anyMatch(RegistryCheck::hasFailed);
    }

    /**
     * Returns the floor to start with.
     *
     * @param replaces whether to continue with a new floor from what is left, instead of refusing
     * @throws AssemblyException if the gateway may not start
     */
    Floor check(final Floor floor, final boolean replaces) {
        if (first.isMember() && !replaces) {
            sites.forEach(site -> new MemberFiles(site).requireSameShape());
        }
        final Optional<Site> interrupted = sites.stream()
                .filter(site -> replaces && site.isMember() && new MemberFiles(site).isFounding())
                .findFirst();
        if (interrupted.isPresent()) {
            return refound(interrupted.get(), floor);
        }
        if (sites.stream().noneMatch(site -> site.server(floor).isPresent())
                || replaces && sites.stream().noneMatch(site -> site.stored().exists())) {
            return checkMissing(floor, replaces);
        }
        if (sites.stream().anyMatch(site -> site.isReadable() && site.stored().isDrill())) {
            notices.accept(RefusalText.DRILL);
            return floor;
        }
        return first.isMember() ? checkMembers(floor, replaces) : checkSingle(floor, replaces);
    }

    /** A journal that is damaged, or may not be created, is left to the gateway. */
    private Floor checkMissing(final Floor given, final boolean replaces) {
        if (sites.stream().anyMatch(site -> site.stored().exists())) {
            return given;
        }
        final RegistryCheck check = checkOf(first);
        if (first.isMember() && given.token() <= 0) {
            new MemberFiles(first).dropOutdatedPrepared(check);
        }
        final Floor floor;
        if (first.starter() == Site.Starter.UP) {
            floor = replaces && given.token() <= 0 ? newFloor() : floorOfNew(check, given);
        } else {
            floor = new Preparation(first, registry, check, notices).beforeStart(given);
        }
        if (first.isMember()) {
            if (replaces && floor.token() > 0) {
                sites.forEach(site -> new MemberFiles(site).setAside());
            }
            sites.forEach(this::expectSeeding);
        }
        return floor;
    }

    /** A journal replaces another only with a higher floor, which does no harm if nothing was ever fenced. */
    private Floor floorOfNew(final RegistryCheck check, final Floor given) {
        final Optional<Standing> standing = given.isGiven() ? check.requireHighEnough(given) : Optional.empty();
        return standing.map(Standing::known)
                        .filter(known -> known.floor() >= given.token())
                        .isPresent()
                ? newFloor()
                : given;
    }

    private Floor checkSingle(final Floor floor, final boolean replaces) {
        final boolean isCopy = JournalIdentity.isCopy(first.journal());
        if (replaces
                && !floor.isGiven()
                && (isCopy
                        || StoredCeiling.read(new JournalDirectory(first.journal()))
                                .isDamaged())) {
            return newFloor();
        }
        if (isCopy) {
            JournalIdentity.requireUsable(first.journal(), floor);
            first.stored().requireBelow(floor, RefusalText.withoutFloor(first));
        }
        final RegistryCheck check = checkOf(first);
        final Finding finding = check.compare(first.server(floor).orElseThrow(), intentOf(first, floor), true);
        if (finding.refusal() == null) {
            if (floor.equals(Floor.NOTHING_LOST) && first.hasSequencer()) {
                check.remember(Intent.INTACT);
            }
            return floor;
        }
        // The operator has asked for a floor before, as by a restore, and it has turned out too low.
        final boolean isCompleting = first.starter() == Site.Starter.UP && finding.is(Objection.FLOOR_TOO_LOW);
        if (!floor.isGiven() && (replaces || isCompleting) && !finding.is(Objection.OVERLAP)) {
            return newFloor();
        }
        throw RefusalText.of(first, finding);
    }

    private Floor checkMembers(final Floor floor, final boolean replaces) {
        final List<Site> rolledBack = new ArrayList<>();
        Finding refused = null;
        Site refusedSite = null;
        int unusable = 0;
        for (final Site site : sites) {
            final Finding finding = compareMember(site, floor);
            final boolean isRolledBack = finding != null
                    && finding.is(Objection.ROLLED_BACK)
                    && finding.server().role() == Server.Role.MEMBER;
            if (isRolledBack) {
                rolledBack.add(site);
            } else if (finding != null && finding.refusal() != null) {
                refused = finding;
                refusedSite = site;
            }
            unusable += isRolledBack || isMarked(site) || !new MemberFiles(site).hasLog() || !site.isReadable() ? 1 : 0;
        }
        final boolean lacksMajority = sites.size() > 1
                && 2 * unusable > sites.size()
                && sites.stream().anyMatch(this::hasServed);
        if (replaces && (refused != null || lacksMajority || floor.token() > 0)) {
            return refound(newestMember(), floor);
        }
        if (refused != null) {
            throw RefusalText.of(refusedSite, refused);
        }
        if (lacksMajority && (!rolledBack.isEmpty() || sites.stream().anyMatch(GatewayStart::isMarked))) {
            throw RefusalText.ofLostMajority(first, unusable);
        }
        for (final Site site : sites) {
            if (site.isReadable()) {
                new MemberFiles(site).requireFloor(floor);
            }
        }
        rolledBack.forEach(site -> new MemberFiles(site).markRolledBack());
        sites.forEach(this::expectSeeding);
        return floor;
    }

    /** Returns null if nothing says which journal the member has. */
    private Finding compareMember(final Site site, final Floor floor) {
        final Optional<Server> server = site.server(Floor.NOT_GIVEN);
        if (server.isEmpty()) {
            return null;
        }
        final RegistryCheck check = checkOf(site);
        if (server.get().role() == Server.Role.MEMBER) {
            if (!new MemberFiles(site).hasLog()) {
                return check.compare(server.get(), Intent.RESEED, true);
            }
            final Finding finding = check.compare(server.get(), Intent.NONE, true);
            if (!isSeededWithoutFences(site, finding)) {
                return finding;
            }
            site.checkIns().update(state -> state.with(Intent.NONE));
            return check.compare(server.get(), Intent.NONE, true);
        }
        final Intent intent = intentOf(site, floor);
        final Finding finding = check.compare(server.get(), intent, true);
        return finding.refusal() == null && finding.standing() != null
                ? check.reportImported(finding, intent)
                : finding;
    }

    /**
     * A member may take over any stamp until its first report, and a snapshot of that time would keep this right for good.
     * So the member loses it once it has a journal, if that lacks a reported fence.
     */
    private static boolean isSeededWithoutFences(final Site site, final Finding finding) {
        final Standing standing = finding.standing();
        if (finding.refusal() != null
                || standing == null
                || standing.known() == null
                || site.checkIns().read().intent() != Intent.RESEED
                || isMarked(site)
                || !site.isReadable()) {
            return false;
        }
        final long reported = standing.progress().tokenHighest();
        try {
            // A split's child may lack the name that had its parent's highest token.
            return standing.known().partition().equals(site.partition())
                    && finding.server().storedFloor() < reported
                    && site.stored().extent().fenceHighest() < reported;
        } catch (final JournalCorruptException replacedByAPeersCopy) {
            return false;
        }
    }

    private Site newestMember() {
        return sites.stream()
                .filter(Site::isReadable)
                .max(Comparator.<Site>comparingLong(site -> site.stored().storedFloor())
                        .thenComparingLong(site -> site.stored().extent().position()))
                .orElseThrow(() -> new AssemblyException(
                        FailureKind.DAMAGED, "no member has a journal that can be read: dir=" + first.directory()));
    }

    /** Starts a new cluster from one member's journal, which the others copy. */
    private Floor refound(final Site source, final Floor given) {
        final Floor floor = given.token() > 0 ? given : newFloor();
        source.stored().requireBelow(floor, RefusalText.withoutFloor(first));
        checkOf(source).requireHighEnough(floor);
        // The source goes last, so that an interrupted call finds it again.
        sites.stream().filter(site -> !site.equals(source)).forEach(site -> new MemberFiles(site).setAside());
        new MemberFiles(source).found(floor);
        notices.accept("starting a new cluster from the journal of member " + source.member()
                + "; the members' old directories are kept beside the new ones");
        return checkMembers(floor, false);
    }

    /** A member without a log copies everything before it votes, so it may take over the stamp of its predecessor. */
    private void expectSeeding(final Site site) {
        final boolean isImported = site.server(Floor.NOT_GIVEN)
                .filter(server -> server.role() == Server.Role.IMPORTED)
                .isPresent();
        if (site.hasSequencer() && !isImported && !new MemberFiles(site).hasLog()) {
            try {
                new JournalDirectory(site.partitionHome()).make();
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
            site.checkIns().update(state -> state.with(Intent.RESEED));
        }
    }

    private boolean hasServed(final Site site) {
        return site.server(Floor.NOT_GIVEN)
                .filter(server -> server.role() == Server.Role.MEMBER)
                .isPresent();
    }

    private static boolean isMarked(final Site site) {
        return GatewayMember.isRolledBack(site.partitionHome());
    }

    private static Intent intentOf(final Site site, final Floor floor) {
        if (floor.equals(Floor.NOTHING_LOST)) {
            return Intent.INTACT;
        }
        final boolean hasIntent = site.checkIns().read().intent() != Intent.NONE;
        return site.starter() == Site.Starter.UP && !hasIntent ? Intent.REPLACE : Intent.NONE;
    }

    private Floor newFloor() {
        first.requireSequencer();
        final Floor floor = NewFloor.fetch(
                registry,
                wait,
                first.partition(),
                sites.stream()
                        .filter(site -> site.isReadable() || !site.stored().exists())
                        .map(Site::stored)
                        .toList(),
                notices);
        notices.accept("took a new token floor from the sequencer: partition=" + first.partition() + " floor="
                + TokenText.of(floor.token()));
        return floor;
    }

    private RegistryCheck checkOf(final Site site) {
        final RegistryCheck check = new RegistryCheck(site, registry, wait, notices);
        checks.add(check);
        return check;
    }
}
