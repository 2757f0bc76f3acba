package io.fencegate.assembly.init;

import static io.fencegate.assembly.init.PreparationTest.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.registry.Registry;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.registry.Site.Starter;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.core.checkin.CheckInSession;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.registry.BoundFloor;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.JournalRegistry;
import io.fencegate.core.registry.RegistryPage;
import io.fencegate.core.registry.Stamp;
import io.fencegate.core.registry.Standing;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.JournalImport;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.replica.MemberConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How init, gateway and up replace a journal, with real directories and the sequencer's rules without a network. */
@Tag("system")
class ReplacementTest {
    private static final Duration WAIT = Duration.ofSeconds(5);
    private static final long LATE_FENCE = 1000;
    private static final Stamp STAMP = new Stamp(1, 1);

    private final Sequencer sequencer = new Sequencer();

    @TempDir
    private Path root;

    /** Runs no clean-up, like a killed process. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** A serving gateway that is replaced fences with {@link #LATE_FENCE} just before it notices. */
    private static final class Sequencer implements Registry {
        private final JournalRegistry registry = new JournalRegistry();
        private Runnable afterChange = () -> {};
        private long token = 100;
        private long lateFenceMs = Long.MAX_VALUE;
        private boolean isSealedByEarlierRelease;

        Sequencer() {
            registry.enableCheckIns();
        }

        @Override
        public RegistryPage change(final JournalChange change, final Duration wait) {
            final boolean wasServing = registry.progressOf(change.journal()).hasReports();
            final RegistryPage response = registry.change(change, true);
            if (wasServing && !registry.progressOf(change.journal()).hasReports()) {
                lateFenceMs = RegistryCheck.nowMs() + CheckInSession.IDLE_INTERVAL_MS;
            }
            final Runnable fault = afterChange;
            afterChange = () -> {};
            fault.run();
            return response;
        }

        @Override
        public Standing checkIn(final CheckIn request, final Duration wait) {
            if (RegistryCheck.nowMs() >= lateFenceMs) {
                token = Math.max(token, LATE_FENCE + 1);
            }
            return registry.checkIn(request, request.kind() == CheckIn.Kind.FLOOR ? token++ : token, 1);
        }

        @Override
        public boolean isSealed(final Duration wait) {
            return isSealedByEarlierRelease;
        }

        @Override
        public void requireBoundSeals() {
            if (isSealedByEarlierRelease) {
                throw new AssemblyException(FailureKind.REFUSED, "earlier release");
            }
        }

        JournalEntry registered() {
            return registry.entries().get(0);
        }

        void killNextCaller() {
            afterChange = () -> {
                throw new Killed();
            };
        }
    }

    @Test
    void aNewJournalGetsASecondFloorAboveTheLastFenceOfTheGatewayThatItReplaces() {
        serve();
        final Site site = single("new", Starter.GATEWAY);

        assertTrue(init(site).replace(Floor.NOT_GIVEN, WAIT).isRegistered());

        assertServesAboveLateFence(site);
    }

    @Test
    void afterAKilledInitTheGatewayRefusesToStartUntilInitIsRepeated() {
        serve();
        final Site site = restored("new");
        sequencer.killNextCaller();
        assertThrows(Killed.class, () -> init(site).run(Floor.NOT_GIVEN, WAIT));

        assertFails(FailureKind.REFUSED, "FLOOR_TOO_LOW", () -> start(Floor.NOT_GIVEN, false, site));
        assertTrue(init(site).run(Floor.NOT_GIVEN, WAIT).isRegistered());

        assertServesAboveLateFence(site);
    }

    @Test
    void anInitThatIsKilledBeforeItCreatesTheJournalIsNotFinishedWithItsFirstFloor() {
        serve();
        final Site site = single("new", Starter.GATEWAY);
        final Floor first = new Floor(90);
        sequencer.killNextCaller();
        assertThrows(Killed.class, () -> init(site).run(first, WAIT));

        assertFails(FailureKind.REFUSED, "FLOOR_TOO_LOW", () -> start(first, false, site));
        assertTrue(init(site).run(first, WAIT).isRegistered());

        assertServesAboveLateFence(site);
    }

    @Test
    void initFailsIfItsRegistrationGetsNoResponseAndUpTakesTheSecondFloor() {
        serve();
        final Site site = restored("new");
        sequencer.afterChange = () -> {
            throw new AssemblyException(FailureKind.UNREACHABLE, "no response");
        };
        assertFails(FailureKind.UNREACHABLE, "unfinished", () -> init(site).run(Floor.NOT_GIVEN, WAIT));

        assertTrue(start(Floor.NOT_GIVEN, false, single("new", Starter.UP)).token() > LATE_FENCE);
    }

    @Test
    void upReplacesAnEmptyDirectoryWithANewFloor() throws IOException {
        final Site site = single("a", Starter.UP);
        Files.createDirectories(site.journal());

        assertTrue(start(Floor.NOTHING_LOST, true, site).token() > 0);
    }

    @Test
    void upReplacesAJournalWithADamagedCeilingWithANewFloor() throws IOException {
        final Site site = single("a", Starter.UP);
        init(site).run(Floor.NOT_GIVEN, WAIT);
        Files.writeString(new JournalDirectory(site.journal()).ceiling(), "damaged");

        assertTrue(start(Floor.NOT_GIVEN, true, site).token() > 0);
    }

    @Test
    void upFinishesAnInterruptedNewClusterFromItsJournalAndWithTheLatestFloor() {
        final Site source = restored("source");
        final long journalId = JournalIdentity.of(source.journal()).journalId();
        final Site[] members = IntStream.range(0, 3)
                .mapToObj(node -> site(
                        "up",
                        OptionalInt.of(node),
                        Starter.UP,
                        "gateway.members=a:1100,b:1100,c:1100",
                        "journal.durability=replicated"))
                .toArray(Site[]::new);
        final Path staged = MemberConfig.journalOf(members[1].partitionHome().resolveSibling("node1.new"));
        JournalImport.run(source.journal(), source.journalConfig(staged), new Floor(70));

        assertEquals(new Floor(80), start(new Floor(80), true, members));

        assertTrue(members[1].stored().exists());
        assertEquals(new JournalIdentity(journalId, 80), JournalIdentity.of(members[1].journal()));
    }

    @Test
    void aRestoredJournalNeverPassesForAnUnrelatedGateway() {
        serve();
        final Site site = restored("new");

        assertFails(FailureKind.REFUSED, "UNREGISTERED", () -> start(Floor.NOT_GIVEN, false, site));
    }

    @Test
    void anUnrelatedGatewayStaysOutOfTheRegistryAfterAStartWithFloorZero() {
        serve();
        final Site site = single("other", Starter.GATEWAY);
        JournalIdentity.declare(site.journalConfig(site.journal()), Floor.NOTHING_LOST);
        site.checkIns().update(state -> state.with(Intent.INDEPENDENT));

        assertEquals(Floor.NOTHING_LOST, start(Floor.NOTHING_LOST, false, site));

        assertEquals(Intent.INDEPENDENT, site.checkIns().read().intent());
    }

    @Test
    void anUnrelatedGatewayWithAKeyStartsOnlyWithTheFloorThatSealsAreBoundTo() {
        final Floor bound = new Floor(BoundFloor.above(0, 7));
        sequencer.registry.restore(new JournalEntry(Partition.WHOLE, 1, bound.token(), 0, ""));
        final Site site = site("other", OptionalInt.empty(), Starter.GATEWAY, "seal.key.file=" + root.resolve("key"));
        JournalIdentity.declare(site.journalConfig(site.journal()), Floor.NOTHING_LOST);
        site.checkIns().update(state -> state.with(Intent.INDEPENDENT));

        assertFails(FailureKind.REFUSED, "--floor " + bound.token(), () -> start(Floor.NOT_GIVEN, false, site));
        assertEquals(Floor.NOT_GIVEN, start(Floor.NOT_GIVEN, false, single("other", Starter.GATEWAY)));

        JournalIdentity.declare(site.journalConfig(site.journal()), start(bound, false, site));
        assertEquals(bound.token(), JournalIdentity.declaredFloor(site.journal()));
        assertEquals(Floor.NOT_GIVEN, start(Floor.NOT_GIVEN, false, site));
    }

    @Test
    void aSequencerOfAnEarlierReleaseGivesOnlyFloorsThatAreNotBound() {
        sequencer.isSealedByEarlierRelease = true;
        final Site site = single("new", Starter.GATEWAY);

        assertFails(FailureKind.REFUSED, "earlier release", () -> init(site).replace(Floor.NOT_GIVEN, WAIT));
        assertFalse(site.stored().exists());

        sequencer.registry.restore(new JournalEntry(Partition.WHOLE, 1, 0, 0, ""));
        assertTrue(init(site).replace(Floor.NOT_GIVEN, WAIT).isRegistered());
    }

    @Test
    void floorZeroDoesNotAdmitAnEarlierStateThatLacksReportedRecords() {
        final Site site = single("old", Starter.GATEWAY);
        init(site).run(Floor.NOT_GIVEN, WAIT);
        final long position = site.stored().extent().position();
        final Stamp later = new Stamp(2, 2);
        report(site, Stamp.NONE, STAMP, position);
        assertEquals(Floor.NOTHING_LOST, start(Floor.NOTHING_LOST, false, site));

        report(site, STAMP, later, position + 1);

        final AssemblyException refused =
                assertThrows(AssemblyException.class, () -> start(Floor.NOTHING_LOST, false, site));
        assertTrue(refused.getMessage().startsWith("ROLLED_BACK"), refused.getMessage());
    }

    /** Reports progress without a fence, as a server whose stamp the directory lacks. */
    private void report(final Site site, final Stamp from, final Stamp to, final long position) {
        sequencer.checkIn(
                new CheckIn(
                        CheckIn.Kind.REPORT, sequencer.registered(), 0, from, to, site.place(), position, 0, 0, true),
                WAIT);
    }

    private void assertServesAboveLateFence(final Site site) {
        assertTrue(
                site.stored().storedFloor() > LATE_FENCE,
                () -> "floor=" + site.stored().storedFloor());
        assertEquals(site.stored().storedFloor(), sequencer.registered().floor());
        assertFalse(site.stored().needsHigherFloor());
        assertEquals(Floor.NOT_GIVEN, start(Floor.NOT_GIVEN, false, site));
    }

    /** Registers a gateway that has just reported fence 50. */
    private void serve() {
        final Site old = single("old", Starter.GATEWAY);
        init(old).run(Floor.NOT_GIVEN, WAIT);
        sequencer.checkIn(
                new CheckIn(
                        CheckIn.Kind.REPORT,
                        sequencer.registered(),
                        0,
                        Stamp.NONE,
                        STAMP,
                        old.place(),
                        1,
                        50,
                        0,
                        false),
                WAIT);
    }

    /** Returns a site with a journal as a restore leaves it, with floor 60. */
    private Site restored(final String name) {
        final Site site = single(name, Starter.GATEWAY);
        JournalIdentity.declare(site.journalConfig(site.journal()), new Floor(60));
        site.stored().onRestored();
        return site;
    }

    private Floor start(final Floor floor, final boolean replaces, final Site... sites) {
        return new GatewayStart(List.of(sites), sequencer, WAIT, notice -> {}).check(floor, replaces);
    }

    private Preparation init(final Site site) {
        return new Preparation(site, sequencer, check(site), notice -> {});
    }

    private RegistryCheck check(final Site site) {
        return new RegistryCheck(site, sequencer, WAIT, notice -> {});
    }

    private Site single(final String name, final Starter starter) {
        return site(name, OptionalInt.empty(), starter);
    }

    private Site site(final String name, final OptionalInt node, final Starter starter, final String... settings) {
        return new Site(PreparationTest.configuration(List.of(), settings), root.resolve(name), node, starter);
    }
}
