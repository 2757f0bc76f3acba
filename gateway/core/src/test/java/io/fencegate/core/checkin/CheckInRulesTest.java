package io.fencegate.core.checkin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.fencegate.core.grant.Partition;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.JournalRegistry;
import io.fencegate.core.registry.RegistryAction;
import io.fencegate.core.registry.Stamp;
import io.fencegate.core.registry.Standing;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Which directories are accepted. Unless a test says otherwise, the registered journal has ID 1 and floor 10, and has
 * reported stamp 5 and fence 50. A result is the objection, or {@code accepted} or {@code replaces}, followed by
 * {@code if silent} if no other server may be checking in.
 */
class CheckInRulesTest {
    private static final JournalEntry REGISTERED = journal(1, 10, "here");
    private static final long FENCE = 50;

    private JournalRegistry registry;

    @BeforeEach
    void register() {
        rebuild();
        report(REGISTERED, 0, 5);
    }

    /** A negative stamp has the same count, and another nonce. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // name,                                  role,     confirmed, pending, fence, intent, result
        "a restart,                               SINGLE,    5,  0, 50, NONE,    accepted if silent",
        "a report that did not arrive,            SINGLE,    5,  6, 50, NONE,    accepted if silent",
        "a response that did not arrive,          SINGLE,    4,  5, 50, NONE,    accepted if silent",
        "power loss took an unsynced fence,       SINGLE,    4,  5, 40, NONE,    accepted if silent",
        "the sequencer was rolled back,           SINGLE,    7,  8, 70, NONE,    accepted if silent",
        "a rollback,                              SINGLE,    4,  0, 50, NONE,    ROLLED_BACK",
        "a rollback to before the first report,   SINGLE,    0,  0, 50, NONE,    ROLLED_BACK",
        "a copy that lost the race,               SINGLE,    4, -5, 50, NONE,    ROLLED_BACK",
        "a copy with the same count,              SINGLE,   -5,  0, 50, NONE,    ROLLED_BACK",
        "init after a rollback,                   SINGLE,    4,  0, 50, REPLACE, ROLLED_BACK",
        "floor 0 with the highest fence,          SINGLE,    4,  0, 50, INTACT,  accepted if silent",
        "floor 0 without it,                      SINGLE,    4,  0, 49, INTACT,  ROLLED_BACK",
        "a member that lags,                      MEMBER,    5,  0, 20, NONE,    accepted if silent",
        "a member that was rolled back,           MEMBER,    4,  0, 50, NONE,    ROLLED_BACK",
        "floor 0 for such a member,               MEMBER,    4,  0, 50, INTACT,  ROLLED_BACK",
        "an import,                               IMPORTED,  5,  0, 50, NONE,    accepted if silent",
        "an import of a member that lagged,       IMPORTED,  5,  0, 49, NONE,    FLOOR_TOO_LOW",
    })
    void comparesTheStampsOfTheRegisteredJournal(final ArgumentsAccessor row) {
        final CheckInState state =
                state(REGISTERED, row.getLong(2), row.getLong(3)).with(row.get(5, Intent.class));

        assertEquals(
                row.getString(6), decide(server(row.get(1, Server.Role.class), REGISTERED), state, row.getLong(4)));
    }

    /** The stamp is one of the journal itself. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // name,                                  ID, floor, location, stamp, intent, is floor given, result
        "a second gateway,                        2, 10, there, 0, REPLACE, false, TAKEN",
        "a journal that was replaced,             1,  9, here,  9, NONE,    false, TAKEN",
        "a restore in place,                      1, 50, here,  0, NONE,    false, replaces if silent",
        "a restore elsewhere,                     1, 50, there, 0, NONE,    false, UNREGISTERED",
        "its init,                                1, 50, there, 0, REPLACE, false, replaces",
        "a start with a floor,                    2, 50, there, 0, NONE,    true,  replaces if silent",
        "a floor below a reported fence,          1, 49, here,  0, REPLACE, true,  FLOOR_TOO_LOW",
        "a successor that the sequencer has lost, 1, 50, there, 3, NONE,    false, replaces",
        "one that lacks a later fence,            1, 49, there, 3, NONE,    false, FLOOR_TOO_LOW",
    })
    void decidesAboutAnotherJournal(final ArgumentsAccessor row) {
        final JournalEntry journal = journal(row.getLong(1), row.getLong(2), row.getString(3));
        final Server server = new Server(Server.Role.SINGLE, 0, journal, journal.floor(), 1, row.getBoolean(6));
        final CheckInState state = state(journal, row.getLong(4), 0).with(row.get(5, Intent.class));

        assertEquals(row.getString(7), decide(server, state, 0));
    }

    /** The directory has stamp 5, so it matches a sequencer that was rolled back to it. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // objection,   the stamp matches, the sequencer is behind, it was rebuilt, the entry was forgotten
        "ROLLED_BACK,   ROLLED_BACK,        ROLLED_BACK,   ROLLED_BACK,   ROLLED_BACK",
        "FLOOR_TOO_LOW, FLOOR_TOO_LOW,      FLOOR_TOO_LOW, FLOOR_TOO_LOW, FLOOR_TOO_LOW",
        "TAKEN,         TAKEN,              TAKEN,         TAKEN,         accepted",
        "OVERLAP,       OVERLAP,            OVERLAP,       OVERLAP,       accepted",
        "IN_USE,        accepted if silent, IN_USE,        IN_USE,        accepted",
        "UNREGISTERED,  accepted if silent, UNREGISTERED,  UNREGISTERED,  accepted",
    })
    void aRefusalOutlivesItsEvidence(
            final Objection objection,
            final String matching,
            final String behind,
            final String rebuilt,
            final String forgotten) {
        final Server server = server(Server.Role.SINGLE, REGISTERED);
        final CheckInState state = state(REGISTERED, 5, 0).refused(new Refusal(objection, 60));
        assertEquals(matching, decide(server, state, FENCE));

        rebuild();
        assertEquals(rebuilt, decide(server, state, FENCE));

        report(REGISTERED, 0, 2);
        assertEquals(behind, decide(server, state, FENCE));

        registry.change(new JournalChange(RegistryAction.FORGET, REGISTERED), true);
        assertEquals(forgotten, decide(server, state, FENCE));
    }

    @Test
    void onlyTheFloorThatARefusalNamesEndsIt() {
        final CheckInState rolledBack = state(REGISTERED, 4, 0);
        final Server server = server(Server.Role.SINGLE, REGISTERED);
        final Refusal refusal = assertInstanceOf(
                        Decision.Refused.class, CheckInRules.decide(server, rolledBack, look(server), () -> 0))
                .refusal();
        assertEquals(new Refusal(Objection.ROLLED_BACK, FENCE), refusal);
        final CheckInState refused = rolledBack.refused(refusal);
        rebuild();

        assertEquals("ROLLED_BACK", decide(server(Server.Role.SINGLE, journal(1, FENCE - 1, "here")), refused, 0));
        assertEquals("accepted", decide(server(Server.Role.SINGLE, journal(1, FENCE, "here")), refused, 0));
    }

    @Test
    void aCurrentJournalMayGetAFloorBelowItsFences() {
        final Server raised = server(Server.Role.SINGLE, journal(1, 20, "here"));

        assertEquals("replaces if silent", decide(raised, state(REGISTERED, 5, 0), FENCE));
        assertEquals("FLOOR_TOO_LOW", decide(raised, state(REGISTERED, 4, 0), FENCE));
    }

    @Test
    void aRegisteredReplacementMustStillCoverWhatItsPredecessorReported() {
        final JournalEntry restored = journal(1, 20, "here");
        registry.change(new JournalChange(RegistryAction.ADOPT, restored), true);
        final Server server = server(Server.Role.SINGLE, restored);

        assertEquals("FLOOR_TOO_LOW", decide(server, CheckInState.initial(0), FENCE - 1));
        assertEquals("accepted if silent", decide(server, CheckInState.initial(0), FENCE));
    }

    @Test
    void aRestartDoesNotReadTheFences() {
        final Server server = server(Server.Role.SINGLE, REGISTERED);

        assertInstanceOf(
                Decision.Accepted.class,
                CheckInRules.decide(server, state(REGISTERED, 5, 0), look(server), () -> fail("read")));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a split's child,          1, 5, accepted if silent",
        "one of an older state,    1, 4, ROLLED_BACK",
        "a part of another journal, 2, 0, OVERLAP",
    })
    void decidesAboutAPartOfThePartition(final String name, final long id, final long stamp, final String result) {
        final JournalEntry part = new JournalEntry(new Partition(1, 2), id, 10, 0, "there");

        assertEquals(result, decide(server(Server.Role.SINGLE, part), state(part, stamp, 0), 0));
    }

    @Test
    void eachMemberHasItsOwnStampAndOneThatReseedsTakesItOver() {
        final JournalEntry cluster = new JournalEntry(Partition.WHOLE, 1, 10, 77, "members");
        report(cluster, 1, 9);
        // Its copy of the journal enforces the floor, but does not say that an operator gave it.
        final Server member =
                new Server(Server.Role.MEMBER, 1, new JournalEntry(Partition.WHOLE, 1, 0, 77, "members"), 10, 1, false);
        final CheckInState current = new CheckInState(1, 10, 1, stamp(9), Stamp.NONE, 0, Intent.NONE, null);
        final CheckInState older = current.withStamps(stamp(5), Stamp.NONE);

        assertEquals("accepted if silent", decide(member, current, 0));
        assertEquals("ROLLED_BACK", decide(member, older, 0));
        final CheckInState marked =
                older.refused(new Refusal(Objection.ROLLED_BACK, FENCE)).with(Intent.RESEED);
        assertEquals(
                new Decision.Accepted(cluster, current, false, false),
                CheckInRules.decide(member, marked, look(member), () -> 0));
    }

    /** The member's journal has ID 1 and enforces floor 10, but does not say that an operator gave it. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // name,          registry's floor and cluster, has a report, state's ID, floor claimed, replaces
        "a rebuilt sequencer,             ,   , false, 0, 10, false",
        "init has registered a copy,     0, 77, false, 0, 10, true",
        "other members are registered,   5, 78, false, 0,  5, false",
        "another member has reported,    5, 77, true,  0,  5, false",
        "it remembers its last check-in,  ,   , false, 1,  5, false",
    })
    void theFirstMemberToReportNamesTheFloorThatItEnforces(final ArgumentsAccessor row) {
        final JournalEntry copy = new JournalEntry(Partition.WHOLE, 1, 0, 77, "members");
        rebuild();
        if (row.get(1) != null) {
            final JournalEntry known = new JournalEntry(Partition.WHOLE, 1, row.getLong(1), row.getLong(2), "members");
            registry.change(new JournalChange(RegistryAction.ADOPT, known), true);
            if (row.getBoolean(3)) {
                report(known, 0, 1);
            }
        }
        final Server member = new Server(Server.Role.MEMBER, 1, copy, 10, 1, false);
        final CheckInState state = state(journal(row.getLong(4), 5, ""), 0, 0).with(Intent.RESEED);

        final Decision.Accepted accepted =
                assertInstanceOf(Decision.Accepted.class, CheckInRules.decide(member, state, look(member), () -> 0));

        assertEquals(row.getLong(5), accepted.journal().floor());
        assertEquals(row.getBoolean(6), accepted.replaces());
    }

    /** The member enforces floor 10, and has stored it. Power loss may have raised it from a given floor of 5. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // name,     registry's floor and cluster, has a report, confirmed, floor given, result
        "another member reported first,        5, 77, true,  0,  0, true",
        "it reported the same floor,          10, 77, true,  0,  0, false",
        "it reported a higher floor,          20, 77, true,  0,  0, false",
        "nobody has reported,                  5, 77, false, 0,  0, false",
        "other members have reported,          5, 78, true,  0,  0, false",
        "a sequencer has confirmed the floor,  5, 77, true,  1,  0, false",
        "an operator gave the floor,           5, 77, true,  0, 10, false",
    })
    void onlyAnUnconfirmedFloorYieldsToAPeersReport(final ArgumentsAccessor row) {
        final JournalEntry known = new JournalEntry(Partition.WHOLE, 1, row.getLong(1), row.getLong(2), "members");
        rebuild();
        registry.change(new JournalChange(RegistryAction.ADOPT, known), true);
        if (row.getBoolean(3)) {
            report(known, 0, 1);
        }
        final JournalEntry copy = new JournalEntry(Partition.WHOLE, 1, row.getLong(5), 77, "members");
        final Server member = new Server(Server.Role.MEMBER, 1, copy, 10, 1, false);
        final CheckInState state = state(journal(1, 10, ""), row.getLong(4), 2);

        assertEquals(row.getBoolean(6), CheckInRules.hasLostFirstReport(member, state, look(member)));
    }

    @Test
    void aClusterMayChooseAnotherJournalOnlyUntilOneHasReported() {
        final JournalEntry first = new JournalEntry(Partition.WHOLE, 1, 0, 77, "members");
        final Server other = server(Server.Role.MEMBER, new JournalEntry(Partition.WHOLE, 2, 0, 77, "members"));
        rebuild();
        registry.change(new JournalChange(RegistryAction.CREATE, first), true);
        assertEquals("replaces", decide(other, CheckInState.initial(0), 0));

        report(first, 1, 1);
        assertEquals("TAKEN", decide(other, CheckInState.initial(0), 0));
    }

    @ParameterizedTest(name = "floor={0} fence={1}")
    @CsvSource({"49, 49, FLOOR_TOO_LOW", "49, 50, replaces", "50, 0, replaces"})
    void aClusterThatFormedWhileTheSequencerWasDownMustCoverTheReportedFence(
            final long floor, final long fence, final String result) {
        report(new JournalEntry(Partition.WHOLE, 1, 10, 77, "members"), 1, 9);
        final Server member = server(Server.Role.MEMBER, new JournalEntry(Partition.WHOLE, 1, floor, 77, "members"));

        assertEquals(result, decide(member, CheckInState.initial(0), fence));
    }

    @Test
    void everyChildOfARestoredJournalMustCoverTheReportedFence() {
        final JournalEntry first = new JournalEntry(new Partition(0, 2), 1, 20, 0, "there");
        registry.change(new JournalChange(RegistryAction.ADOPT, first), true);
        final Server sibling = server(Server.Role.SINGLE, new JournalEntry(new Partition(1, 2), 1, 20, 0, "there"));

        assertEquals("FLOOR_TOO_LOW", decide(sibling, CheckInState.initial(0).with(Intent.REPLACE), 0));
    }

    @Test
    void aGatewayIsIndependentWhateverItsLocationAndStaysSoAfterARebuild() {
        final JournalEntry other = journal(2, 0, REGISTERED.location());
        final CheckInState leftOut = CheckInState.initial(0).with(Intent.INDEPENDENT);

        assertTrue(CheckInRules.isIndependent(other, CheckInState.initial(0), REGISTERED));
        assertTrue(CheckInRules.isIndependent(other, leftOut, null));
        assertFalse(CheckInRules.isIndependent(other, leftOut, other));
    }

    /** The registered journal is of cluster 77. The stamps belong to the journal that has the state's floor. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // name, role, floor, cluster, state's floor, confirmed, pending, refusal, intent, fence, result
        "a cluster that formed unseen,  MEMBER,   20, 77, 20, 0, 0,             , NONE,    50, replaces",
        "one that lacks a fence,        MEMBER,   20, 77, 20, 0, 0,             , NONE,    49, FLOOR_TOO_LOW",
        "a successor with other members, MEMBER,  50, 78, 50, 0, 0,             , NONE,     0, replaces if silent",
        "an import with a low floor,    IMPORTED, 20, 77, 10, 5, 0,             , REPLACE, 50, FLOOR_TOO_LOW",
        "a replaced cluster,            MEMBER,    9, 77,  9, 5, 0,             , RESEED,  50, TAKEN",
        "a reseed in another cluster,   MEMBER,   10, 78, 10, 0, 0,             , RESEED,   0, accepted if silent",
        "a member that was too early,   MEMBER,   10, 77,  0, 0, 0, TAKEN,        NONE,    50, ROLLED_BACK",
        "a member that was replaced,    MEMBER,   10, 77, 10, 5, 0, TAKEN,        NONE,    50, TAKEN",
        "a gateway that was too early,  SINGLE,   10,  0,  0, 0, 0, TAKEN,        NONE,    50, TAKEN",
        "another journal's stamp,       SINGLE,   10,  0,  9, 5, 0,             , NONE,    50, ROLLED_BACK",
        "its pending stamp,             SINGLE,   10,  0,  9, 4, 5,             , NONE,    50, ROLLED_BACK",
        "a low floor after a lost reply, SINGLE,  20,  0, 10, 4, 5,             , NONE,    50, replaces if silent",
        "a low floor on another journal, SINGLE,  20,  0,  9, 5, 0,             , NONE,    50, FLOOR_TOO_LOW",
        "floor 0 after a refusal,       SINGLE,   10,  0, 10, 4, 0, ROLLED_BACK,  INTACT,  50, accepted if silent",
        "init of a refused successor,   SINGLE,   50,  0, 50, 0, 0, ROLLED_BACK,  REPLACE,  0, ROLLED_BACK",
        "a successor that had to wait,  SINGLE,   50,  0, 50, 0, 0, IN_USE,       NONE,     0, replaces if silent",
        "the init that it waited for,   SINGLE,   50,  0, 50, 0, 0, UNREGISTERED, REPLACE,  0, replaces",
        "a start instead,               SINGLE,   50,  0, 50, 0, 0, UNREGISTERED, NONE,     0, UNREGISTERED",
    })
    void decidesAboutClustersAndEarlierRefusals(final ArgumentsAccessor row) {
        rebuild();
        report(new JournalEntry(Partition.WHOLE, 1, 10, 77, "here"), 0, 5);
        final JournalEntry own = new JournalEntry(Partition.WHOLE, 1, row.getLong(2), row.getLong(3), "here");
        final CheckInState state = state(journal(1, row.getLong(4), "here"), row.getLong(5), row.getLong(6))
                .refused(row.get(7) == null ? null : new Refusal(row.get(7, Objection.class), 60))
                .with(row.get(8, Intent.class));

        assertEquals(row.getString(10), decide(server(row.get(1, Server.Role.class), own), state, row.getLong(9)));
    }

    /** A journal with ID 1, floor 20, cluster 77 and no location has replaced the registered one, and has not reported. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // name,                         role, ID, floor, cluster, stored floor, refusal, result
        "a member that lags,             MEMBER, 1, 20, 77, 20,            , accepted if silent",
        "a gateway that lacks the fence, SINGLE, 1, 20,  0, 20,            , FLOOR_TOO_LOW",
        "one whose floor covers it,      SINGLE, 1, 20,  0, 50,            , accepted if silent",
        "a successor at any location,    SINGLE, 1, 50,  0, 50,            , replaces if silent",
        "the cluster's other journal,    MEMBER, 2, 20, 77, 20,            , replaces",
        "one with a lower floor,         MEMBER, 2, 19, 77, 19,            , TAKEN",
        "one of other members,           MEMBER, 2, 20, 78, 20,            , TAKEN",
        "one that was refused,           MEMBER, 2, 20, 77, 20, ROLLED_BACK, TAKEN",
    })
    void decidesBeforeAReplacementHasReported(final ArgumentsAccessor row) {
        registry.change(
                new JournalChange(RegistryAction.ADOPT, new JournalEntry(Partition.WHOLE, 1, 20, 77, "")), true);
        final JournalEntry own =
                new JournalEntry(Partition.WHOLE, row.getLong(2), row.getLong(3), row.getLong(4), "there");
        final Server server = new Server(row.get(1, Server.Role.class), 0, own, row.getLong(5), 1, false);
        final Refusal refusal = row.get(6) == null ? null : new Refusal(row.get(6, Objection.class), 60);

        assertEquals(row.getString(7), decide(server, CheckInState.initial(0).refused(refusal), 0));
    }

    /** Its journal does not name the floor, so the registry takes its look for another journal's. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // name,                     partitions, stored floor, result
        "a member of a child,        4, 10, accepted if silent",
        "a child of an older floor,  4,  9, OVERLAP",
        "a partition that is no part, 3, 10, OVERLAP",
    })
    void decidesAboutAMemberAfterASplit(final String name, final int count, final long floor, final String result) {
        rebuild();
        final JournalEntry parent = new JournalEntry(new Partition(0, 2), 1, 10, 77, "here");
        report(parent, 0, 5);
        final JournalEntry child = new JournalEntry(new Partition(0, count), 1, 0, 77, "here");
        final Server server = new Server(Server.Role.IMPORTED, 0, child, floor, 1, false);

        assertEquals(result, decide(server, state(parent, 5, 0), 0));
    }

    @Test
    void aSequencerWithoutReportsLiftsOnlyTheRefusalThatAwaitsInit() {
        final Server server = server(Server.Role.SINGLE, REGISTERED);
        final CheckInState state = state(REGISTERED, 0, 0);
        final CheckInState awaiting = state.refused(new Refusal(Objection.UNREGISTERED, 60));
        rebuild();
        assertEquals("accepted", decide(server, awaiting.with(Intent.REPLACE), FENCE));

        registry.change(new JournalChange(RegistryAction.ADOPT, REGISTERED), true);
        final CheckInState rolledBack = state.refused(new Refusal(Objection.ROLLED_BACK, 60));
        assertEquals("ROLLED_BACK", decide(server, rolledBack.with(Intent.INTACT), FENCE));
    }

    /** The server's journal has ID 1, and does not say which floor an operator gave. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // name,                          role, stored floor, state's ID and floor, registry's ID and floor, result
        "a single gateway,                SINGLE, 10, 1, 10, 1, 10,  0",
        "a member's last check-in,        MEMBER, 10, 1, 10, 1,  5, 10",
        "the registry,                    MEMBER, 10, 1,  5, 1, 10, 10",
        "other journals,                  MEMBER, 10, 2, 10, 2, 10,  0",
        "floors that it does not enforce, MEMBER,  9, 1, 10, 1, 10,  0",
    })
    void aMemberClaimsOnlyAFloorThatItEnforces(final ArgumentsAccessor row) {
        final Server server = new Server(row.get(1, Server.Role.class), 0, journal(1, 0, ""), row.getLong(2), 1, false);
        final CheckInState state = state(journal(row.getLong(3), row.getLong(4), ""), 0, 0);
        final JournalEntry known = journal(row.getLong(5), row.getLong(6), "");

        assertEquals(row.getLong(7), CheckInRules.entryOf(server, state, known).floor());
    }

    /** The server's journal has ID 1, and is of cluster 77. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // name,                     registry's ID and cluster, state's ID, intent, is refused, result
        "another gateway is there,   2, 78, 0, NONE,        false, true",
        "nobody is,                   ,   , 0, NONE,        false, false",
        "it is registered,           1, 78, 0, NONE,        false, false",
        "its cluster is,             2, 77, 0, NONE,        false, false",
        "it has checked in before,   2, 78, 1, NONE,        false, false",
        "init has run,               2, 78, 0, REPLACE,     false, false",
        "it was refused,             2, 78, 0, NONE,        true,  false",
        "it has stayed out before,   2, 78, 1, INDEPENDENT, false, true",
        "the sequencer was rebuilt,   ,   , 0, INDEPENDENT, false, true",
        "it was registered since,    1, 77, 0, INDEPENDENT, false, false",
    })
    void onlyAJournalThatWasNeverRegisteredStaysOutOfTheRegistry(final ArgumentsAccessor row) {
        final JournalEntry own = new JournalEntry(Partition.WHOLE, 1, 0, 77, "");
        final JournalEntry known =
                row.get(1) == null ? null : new JournalEntry(Partition.WHOLE, row.getLong(1), 0, row.getLong(2), "");
        final CheckInState state = state(journal(row.getLong(3), 0, ""), 0, 0)
                .with(row.get(4, Intent.class))
                .refused(row.getBoolean(5) ? new Refusal(Objection.TAKEN, 1) : null);

        assertEquals(row.getBoolean(6), CheckInRules.isIndependent(own, state, known));
    }

    @ParameterizedTest(name = "floor={0} registered={1}")
    @CsvSource({"70, 60, 71", "60, 70, 71", "9223372036854775807, 60, 9223372036854775807"})
    void aRefusalRequiresAFloorAboveBothJournals(final long floor, final long registered, final long required) {
        registry.change(new JournalChange(RegistryAction.ADOPT, journal(1, registered, "here")), true);
        final Server server = server(Server.Role.SINGLE, journal(2, floor, "there"));

        assertEquals(
                new Refusal(Objection.TAKEN, required),
                CheckInRules.refusalOf(Objection.TAKEN, server.journal(), look(server)));
    }

    private void rebuild() {
        registry = new JournalRegistry();
        registry.enableCheckIns();
    }

    private void report(final JournalEntry journal, final int member, final long count) {
        registry.checkIn(
                new CheckIn(CheckIn.Kind.REPORT, journal, member, Stamp.NONE, stamp(count), 1, 0, FENCE, 0, false),
                100,
                1);
    }

    private Standing look(final Server server) {
        return registry.checkIn(CheckIn.look(server.journal()), 100, 1);
    }

    private String decide(final Server server, final CheckInState state, final long fence) {
        final Decision decision = CheckInRules.decide(server, state, look(server), () -> fence);
        if (decision instanceof Decision.Accepted accepted) {
            return (accepted.replaces() ? "replaces" : "accepted") + (accepted.needsSilence() ? " if silent" : "");
        }
        return ((Decision.Refused) decision).refusal().objection().name();
    }

    private static JournalEntry journal(final long id, final long floor, final String location) {
        return new JournalEntry(Partition.WHOLE, id, floor, 0, location);
    }

    private static Server server(final Server.Role role, final JournalEntry journal) {
        return new Server(role, 0, journal, journal.floor(), 1, false);
    }

    private static CheckInState state(final JournalEntry journal, final long confirmed, final long pending) {
        return new CheckInState(
                journal.journalId(), journal.floor(), 0, stamp(confirmed), stamp(pending), 0, Intent.NONE, null);
    }

    private static Stamp stamp(final long number) {
        return new Stamp(Math.abs(number), number);
    }
}
