package io.fencegate.sequencer.service;

import static io.fencegate.core.registry.CheckIn.Kind.REPLACE;
import static io.fencegate.core.registry.CheckIn.Kind.REPORT;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.login.SessionPrincipal;
import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.ChangeJournalsEncoder;
import io.fencegate.codecs.wire.CheckInEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.core.access.AccessChange;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import io.fencegate.core.lease.command.CheckInMac;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.RegistryAction;
import io.fencegate.core.registry.Stamp;
import io.fencegate.sequencer.bootstrap.ChangeKeyCommand;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.counters.SequencerCounter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Check-ins as part of the replicated state machine. Session 1 is the operator's, and session 2 has no rights. */
class CheckInServiceTest {
    private static final long LEVEL_TIMER = (1L << 62) + FeatureLevel.CHECK_INS;
    private static final SealKey KEY = SealKey.parse("000102030405060708090a0b0c0d0e0f");
    private static final SealKey OTHER_KEY = SealKey.parse("f00102030405060708090a0b0c0d0e0f");
    private static final JournalEntry JOURNAL = new JournalEntry(new Partition(1, 2), 5, 0, 8, "gw");
    private static final CheckIn FIRST = report(REPORT, JOURNAL, 0, 1, 0);

    private ServiceFixture fixture = new ServiceFixture().start();

    @Test
    void belowItsFeatureLevelItIsRefusedAsByAnOlderNodeAndSnapshotsKeepTheirRecords() {
        start(LEVEL_TIMER - 1);
        send(1, change(RegistryAction.CREATE, JOURNAL));
        send(1, change(RegistryAction.FORGET, JOURNAL));
        send(1, change(RegistryAction.CREATE, JOURNAL));
        final int records = fixture.snapshot().size();

        assertEquals("MALFORMED", outcome(1, encode(FIRST, 0)));
        assertEquals(0, fixture.counters.refusals(LeaseVerdict.MALFORMED));

        fixture.fire(LEVEL_TIMER, 1000);
        assertEquals(records, fixture.snapshot().size());
        assertEquals("CHANGED", outcome(1, encode(FIRST, 0)));
        assertEquals(records + 1, fixture.snapshot().size());
    }

    @Test
    void aReportIsStoredWithTheLeadersClockAndLeavesTheLeaseTableAlone() {
        start(LEVEL_TIMER);
        assertEquals(
                "2: UNCHANGED 0/0=0@ token=1 now=1000 highest=0 forgotten=0",
                send(2, encode(CheckIn.look(JOURNAL), 0)));

        fixture.bytes(1, 90_000, encode(FIRST, 0));
        fixture.service.doBackgroundWork(0);

        assertEquals(
                List.of("1: CHANGED 1/2=5@gw token=1 now=90000 highest=13 forgotten=0 2:[1, -1, 11, 12, 90000]"),
                fixture.takeSaid());
        assertEquals(0, fixture.counters.get(SequencerCounter.CLIENTS));
        assertEquals(0, fixture.timers.size());
    }

    @Test
    void withoutAKeyOnlyAnOperatorReportsOrRaises() {
        start(LEVEL_TIMER);

        assertEquals("NOT_ALLOWED", outcome(2, encode(FIRST, 0)));
        assertEquals("NOT_ALLOWED", outcome(2, encode(CheckIn.floor(JOURNAL, 9), 0)));
        assertEquals("UNCHANGED", outcome(2, encode(CheckIn.floor(JOURNAL, 0), 0)));
        assertEquals("CHANGED", outcome(1, encode(FIRST, 0)));
        assertEquals(0, fixture.counters.refusals(LeaseVerdict.NOT_ALLOWED));
    }

    @Test
    void withAKeyTheMacOfAnyLiveKeyIsNecessaryAndSufficient() {
        fixture = new ServiceFixture(SealKey.Source.of(OTHER_KEY, KEY)).start();
        start(LEVEL_TIMER);

        assertEquals("BAD_SEAL", outcome(1, encode(FIRST, 0)));
        assertEquals("BAD_SEAL", outcome(1, signed(FIRST, OTHER_KEY)));
        assertEquals("UNCHANGED", outcome(2, encode(CheckIn.look(JOURNAL), 0)));

        final long mac = Sealer.of(KEY).change(SealKey.Action.ADD, OTHER_KEY.fingerprint(), 1);
        fixture.changeKey(1, 1000, new ChangeKeyCommand(9, 1, SealKey.Action.ADD, OTHER_KEY.fingerprint(), 1, mac));
        assertEquals("CHANGED", outcome(2, signed(FIRST, KEY)));
        assertEquals("CHANGED", outcome(2, signed(FIRST, OTHER_KEY)));
    }

    @Test
    void theMacCoversEveryField() {
        fixture = new ServiceFixture(SealKey.Source.of(KEY)).start();
        start(LEVEL_TIMER);
        final byte[] valid = signed(report(REPORT, JOURNAL, 0, 1, 1L << 20), KEY);

        for (int i = WireLimits.HEADER_LENGTH + CheckInEncoder.macEncodingOffset(); i < valid.length; i++) {
            final byte[] changed = valid.clone();
            changed[i] ^= 1;
            final String outcome = outcome(1, changed);
            assertTrue(List.of("BAD_SEAL", "MALFORMED").contains(outcome), "offset=" + i + " outcome=" + outcome);
        }
        assertEquals("CHANGED", outcome(1, valid));
    }

    @Test
    void onlyAFloorIssuesItsToken() {
        start(LEVEL_TIMER);

        assertEquals(1, token(encode(CheckIn.look(JOURNAL), 0)));
        assertEquals(1, token(encode(CheckIn.floor(JOURNAL, 0), 0)));
        assertEquals(2, token(encode(FIRST, 0)));
        fixture.acquire(1, 1000, 9, 1, 0);
        assertEquals(List.of("1: Granted client=9 request=1 token=2 remaining=1000"), fixture.takeSaid());
    }

    @ParameterizedTest(name = "key={0} term={1} serial={2}")
    @CsvSource({
        "false, 3, 0, 65536",
        "false, 4194303, 9, 4194304",
        "false, 4194304, 9, 0",
        "true, 4194304, 9, 4259840",
        "true, 8388607, 1099511627775, 0"
    })
    void aRaiseAppliesEvenIfTheReportIsRefused(
            final boolean hasKey, final long term, final long serial, final long termNext) {
        fixture = new ServiceFixture(hasKey ? SealKey.Source.of(KEY) : SealKey.Source.of()).start();
        start(LEVEL_TIMER);
        final byte[] outdated = signed(report(REPORT, JOURNAL, 4, 5, term << Token.SERIAL_BITS | serial), KEY);

        assertEquals(Token.of(termNext, 1), token(outdated));
        assertEquals("OUTDATED", outcome(1, outdated));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "level grant term, UNPROVEN",
        "grant term level, UNPROVEN",
        "grant level, CHANGED",
        "grant term, CHANGED",
        "level term grant, CHANGED",
        "level term grant level, CHANGED",
        "level register grant term, CHANGED",
        "level register forget grant term, CHANGED"
    })
    void tokensOfAnEarlierTermWithoutAnyEntryAreAGap(final String steps, final String expected) {
        start(LEVEL_TIMER - 1);
        for (final String step : steps.split(" ")) {
            switch (step) {
                case "level" -> fixture.fire(LEVEL_TIMER, 1000);
                case "grant" -> fixture.acquire(1, 1000, 9, 1, 0);
                case "term" -> fixture.term(1, 1000);
                case "register" -> send(1, change(RegistryAction.CREATE, JOURNAL));
                default -> send(1, change(RegistryAction.FORGET, JOURNAL));
            }
        }

        assertEquals(
                expected,
                outcome(1, change(RegistryAction.CREATE, new JournalEntry(new Partition(0, 2), 6, 0, 0, ""))));
    }

    /** Every third command has a random byte, which must not stop a node either. */
    @Test
    void aNodeThatRestartsFromSnapshotsStaysEqualToOneThatDoesNot() {
        start(LEVEL_TIMER);
        final SplittableRandom random = new SplittableRandom(61);
        ServiceFixture other = restarted(fixture);
        for (int step = 0; step < 3000; step++) {
            final int count = 1 << random.nextInt(3);
            final JournalEntry journal = new JournalEntry(
                    new Partition(random.nextInt(count), count),
                    random.nextInt(2),
                    random.nextInt(2),
                    random.nextInt(2),
                    "gw");
            final byte[] command = random.nextInt(3) == 0
                    ? change(random.nextBoolean() ? RegistryAction.FORGET : RegistryAction.ADOPT, journal)
                    : encode(
                            report(
                                    random.nextBoolean() ? REPORT : REPLACE,
                                    journal,
                                    random.nextInt(2),
                                    random.nextInt(3),
                                    0),
                            0);
            if (step % 3 == 0) {
                command[random.nextInt(command.length)] = (byte) random.nextInt();
            }

            other.bytes(1, 1000, command);
            assertEquals(send(1, command), String.join("; ", other.takeSaid()), "step=" + step);
            if (step % 20 == 0) {
                other = restarted(other);
                assertArrayEquals(fixture.snapshot().toArray(), other.snapshot().toArray(), "step=" + step);
            }
        }
        assertTrue(send(1, encode(CheckIn.look(JOURNAL), 0)).contains("forgotten=1"));
    }

    @Test
    void aSessionThatHasShownTheSealKeyMayReadTheRulesAndNotChangeThem() {
        fixture = new ServiceFixture(SealKey.Source.of(KEY)).start();
        start(LEVEL_TIMER);
        final CheckIn look = CheckIn.look(JOURNAL);
        final List<String> responses = new ArrayList<>();
        for (final SealKey key : List.of(OTHER_KEY, KEY)) {
            send(2, encode(look, CheckInMac.of(Sealer.of(key), look)));
            fixture.describeAccess(2, 1000, 9, 1, 0);
            responses.addAll(fixture.takeSaid());
        }
        fixture.changeAccess(2, 1000, new AccessChange(9, 2, 1, true, new AccessRule("alice", "", 1)));
        responses.addAll(fixture.takeSaid());

        assertEquals(
                List.of("NOT_ALLOWED", "Access", "NOT_ALLOWED"),
                responses.stream().map(line -> line.split(" ")[1]).toList());
    }

    private void start(final long levelTimer) {
        fixture.term(0, 1000);
        fixture.fire(levelTimer, 1000);
        fixture.open(1, 1000, principal("root"));
        fixture.open(2, 1000, principal("alice"));
    }

    private static ServiceFixture restarted(final ServiceFixture node) {
        final ServiceFixture copy = new ServiceFixture().startFrom(node.snapshot(), node.logPosition());
        copy.knows(1, principal("root"));
        return copy;
    }

    private String send(final long sessionId, final byte[] command) {
        fixture.takeSaid();
        fixture.bytes(sessionId, 1000, command);
        return String.join("; ", fixture.takeSaid());
    }

    private String outcome(final long sessionId, final byte[] command) {
        return send(sessionId, command).split(" ")[1];
    }

    private long token(final byte[] command) {
        return Long.parseLong(send(1, command).replaceAll(".* token=(\\d+) now=.*", "$1"));
    }

    private static CheckIn report(
            final CheckIn.Kind kind,
            final JournalEntry journal,
            final long expected,
            final long next,
            final long tokenRaise) {
        return new CheckIn(
                kind,
                journal,
                2,
                new Stamp(expected, -expected),
                new Stamp(next, -next),
                11,
                12,
                13,
                tokenRaise,
                false);
    }

    private static byte[] signed(final CheckIn request, final SealKey key) {
        return encode(request, CheckInMac.of(Sealer.of(key), request));
    }

    private static byte[] encode(final CheckIn request, final long mac) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        final JournalEntry journal = request.journal();
        return stamped(
                buffer,
                new CheckInEncoder()
                        .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                        .clientId(7)
                        .requestId(1)
                        .mac(mac)
                        .journalId(journal.journalId())
                        .floor(journal.floor())
                        .members(journal.members())
                        .expectedCount(request.expected().count())
                        .expectedNonce(request.expected().nonce())
                        .nextCount(request.next().count())
                        .nextNonce(request.next().nonce())
                        .place(request.place())
                        .position(request.position())
                        .tokenHighest(request.tokenHighest())
                        .tokenRaise(request.tokenRaise())
                        .partitionIndex(journal.partition().index())
                        .partitionCount(journal.partition().count())
                        .kind((short) request.kind().code())
                        .member((short) request.member())
                        .location(journal.location())
                        .encodedLength());
    }

    private static byte[] change(final RegistryAction action, final JournalEntry journal) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        return stamped(
                buffer,
                new ChangeJournalsEncoder()
                        .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                        .clientId(7)
                        .requestId(1)
                        .journalId(journal.journalId())
                        .floor(journal.floor())
                        .members(journal.members())
                        .partitionIndex(journal.partition().index())
                        .partitionCount(journal.partition().count())
                        .action((short) action.code())
                        .location(journal.location())
                        .encodedLength());
    }

    private static byte[] stamped(final UnsafeBuffer buffer, final int length) {
        SchemaHistory.COMMANDS.stamp(buffer);
        return Arrays.copyOf(buffer.byteArray(), MessageHeaderEncoder.ENCODED_LENGTH + length);
    }

    private static byte[] principal(final String name) {
        return new SessionPrincipal(new Principal(name), new Principal("root")).encode();
    }
}
