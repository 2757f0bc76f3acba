package io.fencegate.assembly.init;

import io.fencegate.assembly.init.RegistryCheck.Finding;
import io.fencegate.assembly.registry.NewFloor;
import io.fencegate.assembly.registry.Registry;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.TokenText;
import io.fencegate.assembly.start.StartDecision.Ask;
import io.fencegate.assembly.start.StartDecision.CopyWithoutFloor;
import io.fencegate.assembly.start.StartDecision.Create;
import io.fencegate.assembly.start.StartDecision.Drill;
import io.fencegate.assembly.start.StartDecision.FloorBelowOwnFence;
import io.fencegate.assembly.start.StartDecision.FloorBelowReportedFence;
import io.fencegate.assembly.start.StartDecision.FloorForOneMember;
import io.fencegate.assembly.start.StartDecision.Join;
import io.fencegate.assembly.start.StartDecision.LeaveToServer;
import io.fencegate.assembly.start.StartDecision.LostMajority;
import io.fencegate.assembly.start.StartDecision.NoReadableJournal;
import io.fencegate.assembly.start.StartDecision.Objected;
import io.fencegate.assembly.start.StartDecision.Refound;
import io.fencegate.assembly.start.StartDecision.Refused;
import io.fencegate.assembly.start.StartDecision.Register;
import io.fencegate.assembly.start.StartDecision.Serve;
import io.fencegate.assembly.start.StartFacts;
import io.fencegate.assembly.start.StartFacts.Registered;
import io.fencegate.assembly.start.StartFacts.Request;
import io.fencegate.assembly.start.StartFacts.Responses;
import io.fencegate.assembly.start.StartRules;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.checkin.Objection;
import io.fencegate.core.checkin.Server;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.Standing;
import io.fencegate.journal.Floor;
import io.fencegate.journal.FloorMissingException;
import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Does the I/O around {@link StartRules} for one gateway: it reads the directories, asks the sequencer what the rules
 * need to know, and carries out their decision.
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

    /** The details of the sequencer's responses, which only the errors need. */
    private final Map<Integer, Finding> findings = new HashMap<>();

    private Optional<Standing> standing = Optional.empty();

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
     * @throws AssemblyException if the settings do not fit the directories, or the gateway may not start
     */
    Floor check(final Floor floor, final boolean replaces) {
        if (first.isMember() && !replaces) {
            sites.forEach(site -> new MemberFiles(site).requireSameShape());
        }
        return run(new StartFacts(
                new Request(floor, replaces, first.starter() == Site.Starter.UP, first.isMember()),
                sites.stream().map(DirectoryFacts::of).toList(),
                Responses.NONE));
    }

    private Floor run(final StartFacts facts) {
        final Floor given = facts.request().floor();
        return switch (StartRules.decide(facts)) {
            case Ask question ->
                run(new StartFacts(facts.request(), facts.directories(), ask(question, given, facts.responses())));
            case Refused refused -> throw errorOf(refused);
            case Serve(Floor floor) -> serve(floor);
            case Drill(Floor floor) -> {
                notices.accept(RefusalText.DRILL);
                yield floor;
            }
            case LeaveToServer(Floor floor) -> floor;
            case Register(Floor floor) -> register(floor);
            case Create(Floor floor, boolean setsAside) -> create(given, floor, setsAside);
            case Join(Floor floor, List<Integer> rolledBack) -> join(floor, rolledBack);
            case Refound(int source, Floor floor) -> refound(sites.get(source), floor);
        };
    }

    private Responses ask(final Ask question, final Floor given, final Responses known) {
        return switch (question) {
            case OBJECTIONS -> known.with(compare(given));
            case REGISTERED -> known.with(lookUp());
            case NEW_FLOOR -> known.with(newFloor());
        };
    }

    private RuntimeException errorOf(final Refused refused) {
        return switch (refused) {
            case CopyWithoutFloor() -> FloorMissingException.ofCopy(first.journal());
            case FloorBelowOwnFence(int index, Floor floor) ->
                sites.get(index).stored().floorTooLow(floor, RefusalText.withoutFloor(first));
            case FloorBelowReportedFence(int index, Floor floor) ->
                RefusalText.ofLowFloor(sites.get(index), floor, standing.orElseThrow());
            case FloorForOneMember(int index, long token) -> new MemberFiles(sites.get(index)).floorNotApplied(token);
            case Objected(int index) -> RefusalText.of(sites.get(index), findings.get(index));
            case LostMajority(int unusable) -> RefusalText.ofLostMajority(first, unusable);
            case NoReadableJournal() ->
                new AssemblyException(
                        FailureKind.DAMAGED, "no member has a journal that can be read: dir=" + first.directory());
        };
    }

    private Map<Integer, Objection> compare(final Floor given) {
        final Map<Integer, Objection> objections = new HashMap<>();
        for (int index = 0; index < sites.size(); index++) {
            final Site site = sites.get(index);
            final Optional<Finding> finding = new SiteComparison(site, checkOf(site)).run(given);
            if (finding.isPresent() && finding.get().refusal() != null) {
                findings.put(index, finding.get());
                objections.put(index, finding.get().refusal().objection());
            }
        }
        return objections;
    }

    private Registered lookUp() {
        standing = checkOf(first).look();
        return standing.map(found -> new Registered(
                        found.progress().tokenHighest(),
                        Optional.ofNullable(found.known())
                                .map(JournalEntry::floor)
                                .orElse(Registered.UNKNOWN.floor())))
                .orElse(Registered.UNKNOWN);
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

    private Floor serve(final Floor floor) {
        if (floor.equals(Floor.NOTHING_LOST) && first.hasSequencer()) {
            checkOf(first).remember(Intent.INTACT);
        }
        return floor;
    }

    private Floor register(final Floor given) {
        final RegistryCheck check = checkOf(first);
        dropOutdatedPrepared(given, check);
        final Floor floor = new Preparation(first, registry, check, notices).beforeStart(given);
        sites.forEach(GatewayStart::expectSeeding);
        return floor;
    }

    private Floor create(final Floor given, final Floor floor, final boolean setsAside) {
        dropOutdatedPrepared(given, checkOf(first));
        if (setsAside) {
            sites.forEach(site -> new MemberFiles(site).setAside());
        }
        sites.forEach(GatewayStart::expectSeeding);
        return floor;
    }

    private void dropOutdatedPrepared(final Floor given, final RegistryCheck check) {
        if (first.isMember() && given.token() <= 0) {
            new MemberFiles(first).dropOutdatedPrepared(check);
        }
    }

    private Floor join(final Floor floor, final List<Integer> rolledBack) {
        sites.stream().filter(Site::isReadable).forEach(site -> new MemberFiles(site).requireFloor(floor));
        rolledBack.forEach(index -> new MemberFiles(sites.get(index)).markRolledBack());
        sites.forEach(GatewayStart::expectSeeding);
        return floor;
    }

    private Floor refound(final Site source, final Floor floor) {
        // The source goes last, so that an interrupted call finds it again.
        sites.stream().filter(site -> !site.equals(source)).forEach(site -> new MemberFiles(site).setAside());
        new MemberFiles(source).found(floor);
        notices.accept("starting a new cluster from the journal of member " + source.member()
                + "; the members' old directories are kept beside the new ones");
        return check(floor, false);
    }

    /** A member without a log copies everything before it votes, so it may take over the stamp of its predecessor. */
    private static void expectSeeding(final Site site) {
        if (!site.isMember()) {
            return;
        }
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

    private RegistryCheck checkOf(final Site site) {
        final RegistryCheck check = new RegistryCheck(site, registry, wait, notices);
        checks.add(check);
        return check;
    }
}
