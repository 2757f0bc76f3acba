package io.fencegate.assembly.init;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.init.Preparation.State;
import io.fencegate.assembly.registry.Registry;
import io.fencegate.assembly.registry.Site;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalRegistry;
import io.fencegate.core.registry.RegistryOutcome;
import io.fencegate.core.registry.RegistryPage;
import io.fencegate.core.registry.Stamp;
import io.fencegate.core.registry.Standing;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalRole;
import io.fencegate.replica.GatewayMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Member 0's volume as it was after {@code init}, and before its first check-in. */
class PreparedJournalTest implements Registry {
    private static final Duration WAIT = Duration.ofSeconds(5);

    private final JournalRegistry registry = new JournalRegistry();
    private Site site;
    private Path prepared;

    @BeforeEach
    void prepare(@TempDir final Path directory) {
        final List<String> settings = List.of(
                "sequencer.members=s:1100",
                "gateway.members=a:1100,b:1100,c:1100",
                "journal.durability=replicated",
                "journal.segment.length=1m",
                "journal.free.floor=0");
        site = new Site(
                Configuration.of(Settings.all(), List.of(Source.texts("test", settings))),
                directory,
                OptionalInt.of(0));
        prepared = site.journal().resolveSibling("journal.init");
        registry.enableCheckIns();
        assertEquals(State.CREATED, init());
    }

    @Test
    void itIsKeptUntilTheClusterHasServed() {
        assertEquals(State.EXISTING, init());
        assertEquals(Floor.NOT_GIVEN, start(Floor.NOT_GIVEN));

        assertTrue(Files.exists(prepared));
    }

    @Test
    void initDropsItAfterARollback() {
        serve(50);

        assertEquals(State.EMPTY, init());
        assertFalse(Files.exists(prepared));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStartDropsItAfterARollbackAndCreatesNoOther(final boolean hasFloor0) {
        serve(50);

        assertEquals(Floor.NOT_GIVEN, start(hasFloor0 ? Floor.NOTHING_LOST : Floor.NOT_GIVEN));
        assertFalse(Files.exists(prepared));
    }

    @ParameterizedTest
    @CsvSource({"0, false", "50, true"})
    void aMemberThatHasStartedButNeverReportedMustHaveTheReportedFences(final long fence, final boolean isRolledBack)
            throws IOException {
        start(Floor.NOT_GIVEN);
        Files.move(prepared, site.journal());
        JournalRole.memberOf(1).store(site.journal());
        Files.createDirectory(site.partitionHome().resolve("cluster"));
        serve(fence);

        start(Floor.NOT_GIVEN);

        assertEquals(isRolledBack, GatewayMember.isRolledBack(site.partitionHome()));
        assertEquals(Intent.RESEED, site.checkIns().read().intent());
    }

    @Test
    void aMemberThatHasNeverCheckedInWaitsForTheSequencerUnlessItOnlyCopies() throws IOException {
        assertTrue(StartChecks.needsResponse(site), "with a prepared journal");

        Files.move(prepared, site.journal());
        JournalRole.memberOf(1).store(site.journal());
        assertTrue(StartChecks.needsResponse(site), "with a journal");

        assertFalse(StartChecks.needsResponse(new Site(site.configuration(), site.directory(), OptionalInt.of(1))));
    }

    private void serve(final long fence) {
        final CheckIn report = new CheckIn(
                CheckIn.Kind.REPORT, registry.entries().get(0), 0, Stamp.NONE, new Stamp(1, 1), 1, 9, fence, 0, true);
        assertEquals(RegistryOutcome.CHANGED, registry.checkIn(report, 100, 1).outcome());
    }

    private State init() {
        return new Preparation(site, this, new RegistryCheck(site, this, WAIT, notice -> {}), notice -> {})
                .run(Floor.NOT_GIVEN, WAIT)
                .state();
    }

    private Floor start(final Floor floor) {
        return new GatewayStart(List.of(site), this, WAIT, notice -> {}).check(floor, false);
    }

    @Override
    public RegistryPage change(final JournalChange change, final Duration wait) {
        return registry.change(change, true);
    }

    @Override
    public Standing checkIn(final CheckIn request, final Duration wait) {
        return registry.checkIn(request, 100, 1);
    }
}
