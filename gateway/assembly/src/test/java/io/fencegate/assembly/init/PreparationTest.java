package io.fencegate.assembly.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.init.Preparation.Result;
import io.fencegate.assembly.init.Preparation.State;
import io.fencegate.assembly.registry.Registry;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalRegistry;
import io.fencegate.core.registry.RegistryPage;
import io.fencegate.core.registry.Standing;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalBackup;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.JournalImport;
import io.fencegate.journal.JournalRestore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What init does with real directories, against the sequencer's own rules without a network. */
class PreparationTest {
    private static final Duration WAIT = Duration.ofMinutes(5);
    private static final Duration CHECK_WAIT = Duration.ofSeconds(5);
    private static final String MEMBERS = "gateway.members=a:1100,b:1100,c:1100";

    private final List<Duration> waits = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();
    private JournalRegistry registry = newRegistry();
    private Link link = Link.UP;

    @TempDir
    private Path root;

    private enum Link {
        UP,
        DOWN,
        LOSES_RESPONSES
    }

    @Test
    void theFirstRunCreatesTheJournalAndLaterOnesNeedNoSequencer() {
        final Site site = single("a", "gateway.partition=1/2");

        final Result created = init(site);
        assertEquals(new Result(State.CREATED, created.journalId(), true), created);
        assertEquals(
                created.journalId().orElseThrow(), registry.entries().get(0).journalId());
        assertEquals(new Result(State.EXISTING, created.journalId(), true), init(site));
        link = Link.DOWN;
        assertEquals(new Result(State.EXISTING, created.journalId(), false), init(site));
        assertEquals(List.of(WAIT, CHECK_WAIT, CHECK_WAIT), waits);
        assertFails(FailureKind.INVALID, "1/2", () -> init(single("a", "gateway.partition=0/2")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRunThatEndedAfterItsRegistrationCanBeRepeated(final boolean isMember) {
        final Site site = isMember ? member("a", 0) : single("a");
        link = Link.LOSES_RESPONSES;
        assertFails(FailureKind.UNREACHABLE, "no response", () -> init(site));
        link = Link.UP;

        assertEquals(
                registry.entries().get(0).journalId(), init(site).journalId().orElseThrow());
    }

    @Test
    void anInterruptedReplacementIsNotFinishedWithoutItsFloor() {
        init(single("a"));
        link = Link.LOSES_RESPONSES;
        assertFails(FailureKind.UNREACHABLE, "no response", () -> init(single("b"), 9));
        link = Link.UP;

        assertFails(FailureKind.REFUSED, "TAKEN", () -> init(single("b")));
        assertEquals(State.CREATED, init(single("b"), 9).state());
    }

    @Test
    void aLostJournalIsRefusedUntilItIsReplacedWithAFloorAndThenStaysReplaced() throws IOException {
        final Site site = single("a");
        final Result first = init(site);
        Files.move(site.directory(), root.resolve("old"));

        assertFails(FailureKind.REFUSED, "fencegate restore", () -> init(site));
        assertFails(FailureKind.REFUSED, "TAKEN", () -> init(site, 0));
        assertFalse(Files.exists(site.journal()));

        assertNotEquals(first.journalId(), init(site, 9).journalId());
        assertTrue(init(site).isRegistered());
        assertFails(FailureKind.REFUSED, "was replaced", () -> init(single("old")));
    }

    @Test
    void whatRemainsOfAJournalDoesNotBringItsIdBack() throws IOException {
        final Site site = single("a");
        init(site);
        Files.delete(site.directory().resolve("journal.begun"));
        for (final String name : site.journal().toFile().list()) {
            if (name.matches("checkpoint-.*|gen-.*|fence-.*")) {
                IoUtil.delete(site.journal().resolve(name).toFile(), false);
            }
        }

        assertFails(FailureKind.REFUSED, "TAKEN", () -> init(site));
    }

    @Test
    void aDirectoryRemembersItsJournalIfTheSequencerDoesNot() {
        final Site site = single("a");
        init(site);
        registry = newRegistry();
        IoUtil.delete(site.journal().toFile(), false);

        assertFails(FailureKind.REFUSED, "LOST", () -> init(site));
    }

    @Test
    void aRestoredBackupTakesOverAndItsImportToo() throws IOException {
        final Site original = single("a");
        final Site restored = single("b");
        final Site imported = member("c", 1);
        init(original);
        JournalBackup.run(original.journal(), root.resolve("backups"), step -> {});
        assertFails(FailureKind.REFUSED, "TAKEN", () -> init(restored));
        JournalRestore.prepare(root.resolve("backups"), restored.journalConfig(restored.journal()))
                .run(new Floor(9), step -> {});

        assertTrue(init(restored).isRegistered());
        assertFails(FailureKind.REFUSED, "TAKEN", () -> init(original));

        JournalImport.run(restored.journal(), imported.journalConfig(imported.journal()), Floor.NOT_GIVEN);
        assertEquals(9, JournalIdentity.of(imported.journal()).floor());
        assertFails(FailureKind.REFUSED, "run fencegate init there first", () -> init(member("d", 0)));
        assertTrue(init(imported).isRegistered());
        assertEquals(State.EMPTY, init(member("d", 0)).state());
        assertFails(FailureKind.INVALID, "imported", () -> init(restored));
    }

    @Test
    void aClusterThatWasRestoredElsewhereStaysReplaced() throws IOException {
        final Site first = single("a");
        final Site old = member("old", 0);
        final Site restored = single("b");
        init(first);
        JournalBackup.run(first.journal(), root.resolve("backups"), step -> {});
        JournalImport.run(first.journal(), old.journalConfig(old.journal()), Floor.NOT_GIVEN);
        assertTrue(init(old).isRegistered());
        JournalRestore.prepare(root.resolve("backups"), restored.journalConfig(restored.journal()))
                .run(new Floor(9), step -> {});
        assertTrue(init(restored).isRegistered());
        assertFails(FailureKind.REFUSED, "was replaced", () -> init(old));

        // A journal that was copied from another member lacks this file.
        final Site moved = member("new", 1, "gateway.members=x:1100,y:1100,z:1100");
        JournalImport.run(restored.journal(), moved.journalConfig(moved.journal()), Floor.NOT_GIVEN);
        Files.delete(moved.journal().resolve("declared.floor"));
        assertTrue(init(moved).isRegistered());
        assertFails(FailureKind.REFUSED, "was replaced", () -> init(old));
    }

    @Test
    void memberZeroCanBeReplacedOnAHostThatKnowsNoSequencer() {
        final Site site = member("a", 0, "sequencer.members=");

        assertEquals(State.EMPTY, init(site).state());
        assertFalse(Files.exists(site.journal().getParent()));
        assertTrue(notices.get(0).contains("client.sequencer.endpoints"), notices::toString);
    }

    @Test
    void aJournalThatWasNeverRegisteredIsAdoptedAndItsLossIsNotTakenForAFirstStart() {
        registry.onGap();
        final Site site = single("a");
        JournalIdentity.declare(site.journalConfig(site.journal()), Floor.NOTHING_LOST);

        assertFails(FailureKind.REFUSED, "UNPROVEN", () -> init(single("b")));
        assertEquals(State.EMPTY, init(member("c", 0)).state());
        assertEquals(List.of(), registry.entries());
        assertTrue(init(site).isRegistered());
    }

    @Test
    void onlyMemberZeroOfANewClusterPreparesAJournal() {
        assertEquals(State.EMPTY, init(member("b", 1)).state());
        assertEquals(List.of(), waits);
        final Result created = init(member("a", 0));
        assertEquals(State.CREATED, created.state());
        assertEquals(new Result(State.EXISTING, created.journalId(), true), init(member("a", 0)));

        final Site wiped = member("a2", 0);
        assertEquals(State.EMPTY, init(wiped).state());
        assertEquals(Floor.NOT_GIVEN, preparation(wiped).beforeStart(Floor.NOTHING_LOST));
        assertEquals(List.of(), List.of(wiped.journal().getParent().toFile().list()));
        assertFails(FailureKind.REFUSED, "TAKEN", () -> init(member("x", 0, "gateway.members=x:1100,y:1100,z:1100")));
        assertEquals(State.CREATED, init(wiped, 9).state());
    }

    @Test
    void aPreparedJournalTakesAFloorThatIsGivenLater() {
        final Site site = member("a", 0);
        final Result created = init(site);

        assertEquals(created, init(site, 9));
        assertEquals(
                9,
                JournalIdentity.of(site.journal().resolveSibling("journal.init"))
                        .floor());
    }

    @Test
    void aDamagedJournalIsLeftToTheGateway() throws IOException {
        final Site site = member("a", 1);
        Files.writeString(Files.createDirectories(site.journal()).resolve("checkpoint-000000000001"), "damaged");

        assertEquals(State.EXISTING, init(site).state());
        assertTrue(notices.get(0).contains("cannot be read"), notices::toString);
    }

    @Test
    void aStartWithAFloorRegistersTheJournalThatItWillCreateIfItCan() {
        final Site site = single("a");
        assertEquals(Floor.NOTHING_LOST, preparation(site).beforeStart(Floor.NOTHING_LOST));
        JournalIdentity.declare(site.journalConfig(site.journal()), Floor.NOTHING_LOST);
        assertEquals(
                JournalIdentity.of(site.journal()).journalId(),
                registry.entries().get(0).journalId());

        assertFails(FailureKind.REFUSED, "TAKEN", () -> preparation(single("b")).beforeStart(Floor.NOTHING_LOST));
        assertFails(
                FailureKind.REFUSED,
                "OVERLAP",
                () -> preparation(single("b", "gateway.partition=0/2")).beforeStart(Floor.NOTHING_LOST));

        link = Link.DOWN;
        final Site replacement = single("b");
        assertEquals(new Floor(9), preparation(replacement).beforeStart(new Floor(9)));
        JournalIdentity.declare(replacement.journalConfig(replacement.journal()), new Floor(9));
        link = Link.UP;
        assertTrue(init(replacement).isRegistered());
    }

    @Test
    void withoutASequencerANewJournalNeedsAFloor() {
        final Site external = single("a", "tokens.issuer=zookeeper");

        assertFails(
                FailureKind.INVALID, "set client.sequencer.endpoints", () -> init(single("a", "sequencer.members=")));
        assertFails(FailureKind.INVALID, "pass --floor 0 once", () -> init(external));
        assertEquals(State.CREATED, init(external, 0).state());
        assertEquals(State.EXISTING, init(external).state());
        assertEquals(List.of(), waits);
    }

    private static JournalRegistry newRegistry() {
        final JournalRegistry created = new JournalRegistry();
        created.enableCheckIns();
        return created;
    }

    private Result init(final Site site) {
        return init(site, -1);
    }

    private Result init(final Site site, final long floor) {
        return preparation(site.requireValid()).run(new Floor(floor), WAIT);
    }

    private Preparation preparation(final Site site) {
        final Registry sequencer = new Registry() {
            @Override
            public RegistryPage change(final JournalChange change, final Duration wait) {
                return PreparationTest.this.change(change, wait);
            }

            @Override
            public Standing checkIn(final CheckIn request, final Duration wait) {
                if (link == Link.DOWN) {
                    waits.add(wait);
                    throw new AssemblyException(FailureKind.UNREACHABLE, "no response");
                }
                return registry.checkIn(request, 100, 1);
            }
        };
        return new Preparation(
                site, sequencer, new RegistryCheck(site, sequencer, CHECK_WAIT, notices::add), notices::add);
    }

    private RegistryPage change(final JournalChange change, final Duration wait) {
        waits.add(wait);
        final RegistryPage response = link == Link.DOWN ? null : registry.change(change, true);
        if (link != Link.UP) {
            throw new AssemblyException(FailureKind.UNREACHABLE, "no response");
        }
        return response;
    }

    private Site single(final String name, final String... settings) {
        return new Site(configuration(List.of(), settings), root.resolve(name), OptionalInt.empty());
    }

    private Site member(final String name, final int node, final String... settings) {
        return new Site(
                configuration(List.of(MEMBERS, "journal.durability=replicated"), settings),
                root.resolve(name),
                OptionalInt.of(node));
    }

    static Configuration configuration(final List<String> base, final String... settings) {
        return Configuration.of(
                Settings.all(),
                List.of(
                        Source.texts(
                                "all",
                                List.of(
                                        "sequencer.members=s:1100",
                                        "journal.segment.length=1m",
                                        "journal.free.floor=0")),
                        Source.texts("kind", base),
                        Source.texts("test", List.of(settings))));
    }

    static void assertFails(final FailureKind kind, final String text, final Executable run) {
        final AssemblyException failure = assertThrows(AssemblyException.class, run);
        assertEquals(kind, failure.kind(), failure.getMessage());
        assertTrue(failure.getMessage().contains(text), failure.getMessage());
    }
}
