package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import io.fencegate.core.lease.command.CheckInMac;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.order.TokenSequence;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.JournalRegistry;
import io.fencegate.core.registry.RegistryAction;
import io.fencegate.core.registry.Stamp;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which tickets and check-ins prove that the sequencer has lost state. */
class RollbackDetectorTest {
    private static final UnsafeBuffer NAME = new UnsafeBuffer("orders".getBytes(StandardCharsets.US_ASCII));
    private static final SealKey KEY = SealKey.parse("1".repeat(SealKey.DIGITS));
    private static final long CLIENT = 7;
    private static final JournalEntry MEMBERS = new JournalEntry(new Partition(0, 1), 1, 0, 3, "a,b,c");
    private static final JournalEntry SINGLE = new JournalEntry(new Partition(0, 1), 1, 0, 0, "a");

    private final Sealer sealer = Sealer.of(KEY);
    private final Sealer stranger = Sealer.of(SealKey.parse("2".repeat(SealKey.DIGITS)));
    private final TokenSequence tokens = new TokenSequence();
    private final JournalRegistry registry = new JournalRegistry();
    private final List<RollbackEvidence> found = new ArrayList<>();
    private boolean isRebuilding;
    private final RollbackDetector detector =
            new RollbackDetector(tokens, registry, sealer, () -> isRebuilding, found::add);

    @BeforeEach
    void issueTwoTokens() {
        registry.enableCheckIns();
        elect(0);
        tokens.next();
        tokens.next();
    }

    @Test
    void exactlyTheTokensThatWereNeverIssuedAreProof() {
        elect(2);
        tokens.next();

        assertFalse(isProof(sealer, Token.of(0, 2)));
        assertTrue(isProof(sealer, Token.of(0, 3)));
        assertTrue(isProof(sealer, Token.of(1, 1)));
        assertFalse(isProof(sealer, Token.of(2, 1)));
        assertTrue(isProof(sealer, Token.of(2, 2)));
        assertTrue(found.get(0).isAfterElection());
    }

    @Test
    void aLogWithOneLeaderIsNewAndNoEarlierState() {
        assertTrue(isProof(sealer, Token.of(5, 1)));
        assertFalse(found.get(0).isAfterElection());
    }

    @Test
    void aClaimWithoutTheKeyProvesNothing() {
        report(MEMBERS, 1, 0);
        assertFalse(isProof(stranger, Token.of(5, 1)));
        assertFalse(isProof(stranger, checkIn(MEMBERS, 9, Token.of(5, 1))));

        sealer.rekey(List.of());

        assertFalse(isProof(sealer, Token.of(5, 1)));
        assertFalse(isProof(sealer, checkIn(MEMBERS, 9, Token.of(5, 1))));
    }

    @Test
    void theHoldersThatARebuildWaitsForProveNothing() {
        isRebuilding = true;
        elect(1);
        assertFalse(isProof(sealer, Token.of(5, 1)));

        isRebuilding = false;

        assertFalse(isProof(sealer, Token.of(0, 3)));
    }

    @Test
    void aForgottenCheckInIsProofUnlessAllAreForgotten() {
        assertFalse(isProof(sealer, checkIn(SINGLE, 9, 0)));
        report(SINGLE, 9, 0);

        assertFalse(isProof(sealer, checkIn(SINGLE, 9, 0)));
        assertFalse(isProof(sealer, checkIn(SINGLE, 10, 0)));
        assertTrue(isProof(sealer, checkIn(SINGLE, 11, 0)));
    }

    @Test
    void aForgottenCheckInIsProofWhereverTheJournalRunsNow() {
        report(SINGLE, 9, 0);
        final List<JournalEntry> same = List.of(
                new JournalEntry(Partition.WHOLE, 1, 0, 0, "b"),
                MEMBERS,
                new JournalEntry(new Partition(1, 2), 1, 0, 0, "b"));

        for (final JournalEntry journal : same) {
            assertFalse(isProof(sealer, checkIn(journal, 10, 0)), journal::toString);
            assertTrue(isProof(sealer, checkIn(journal, 11, 0)), journal::toString);
        }
    }

    @Test
    void theStampsOfAnotherJournalOrFloorProveNothing() {
        report(SINGLE, 9, 0);

        assertFalse(isProof(sealer, checkIn(new JournalEntry(Partition.WHOLE, 2, 0, 0, "a"), 11, 0)));
        assertFalse(isProof(sealer, checkIn(new JournalEntry(Partition.WHOLE, 1, 1, 0, "a"), 11, 0)));
    }

    @Test
    void aMembersNewFenceIsProofIfItWasNeverIssued() {
        assertFalse(isProof(sealer, checkIn(MEMBERS, 1, Token.of(5, 1))));
        report(MEMBERS, 1, 0);
        assertFalse(isProof(sealer, checkIn(MEMBERS, 1, 0)));

        assertFalse(isProof(sealer, checkIn(MEMBERS, 2, Token.of(0, 2))));
        assertTrue(isProof(sealer, checkIn(MEMBERS, 2, Token.of(0, 3))));
    }

    @Test
    void aTokenCeilingThatMembersHaveImportedProvesNothing() {
        report(SINGLE, 1, Token.of(0, 2));
        registry.change(new JournalChange(RegistryAction.ADOPT, MEMBERS), true);

        assertFalse(isProof(sealer, checkIn(MEMBERS, 2, Token.of(0, 1000))));
        assertFalse(isProof(sealer, checkIn(MEMBERS, 2, Token.of(0, 1000))));
    }

    @Test
    void theFloorOfASplitsChildProvesNothing() {
        elect(1);
        final long floor = tokens.next();
        report(new JournalEntry(Partition.WHOLE, 1, floor, 3, "a,b,c"), 1, floor - 1);
        final JournalEntry child = new JournalEntry(new Partition(0, 2), 1, floor, 3, "a,b,c");
        registry.change(new JournalChange(RegistryAction.ADOPT, child), true);

        assertFalse(isProof(sealer, checkIn(child, 2, floor - 1)));
    }

    @Test
    void anEarlierTicketProvesNothingUntilARebuiltSequencerHasRaisedItsTokens() {
        final ServiceFixture node = new ServiceFixture(SealKey.Source.of(KEY)).start();
        node.service.proofs(found::add);
        node.counters.onGrantDelayWanted(1000);
        node.term(0, 1000);
        node.open(1, 5000);
        node.term(1, 5000);

        present(node, 1, Token.of(5, 1));
        node.setFloor(1, 5000, 2, Token.of(5, 1));
        present(node, 3, Token.of(0, 9));
        assertEquals(List.of(), found);

        present(node, 4, Token.of(70_000, 1));
        assertEquals(1, found.size());
    }

    private void present(final ServiceFixture node, final long requestId, final long token) {
        node.raiseFloor(1, 5000, requestId, token, CLIENT, sealer.seal(token, CLIENT, NAME, 0, NAME.capacity()));
    }

    @Test
    void aTokenCeilingProvesNothing() {
        report(SINGLE, 1, 0);

        assertFalse(isProof(sealer, checkIn(SINGLE, 2, Token.of(0, 1000))));
        assertEquals(List.of(), found);
    }

    private void elect(final long term) {
        final long next = tokens.peek();
        tokens.onTerm(term);
        detector.onNewTerm(next);
    }

    private void report(final JournalEntry journal, final long stamp, final long tokenHighest) {
        registry.checkIn(checkIn(journal, stamp, tokenHighest), tokens.peek(), 1);
    }

    private static CheckIn checkIn(final JournalEntry journal, final long stamp, final long tokenHighest) {
        return new CheckIn(
                CheckIn.Kind.REPORT,
                journal,
                0,
                Stamp.NONE,
                new Stamp(stamp, 1),
                1,
                1,
                tokenHighest,
                tokenHighest,
                false);
    }

    private boolean isProof(final Sealer issuer, final long token) {
        found.clear();
        detector.onRaiseFloor(new DecodedCommand()
                .from(CLIENT, 1)
                .arguments(token, 0, 0)
                .proven(CLIENT, issuer.seal(token, CLIENT, NAME, 0, NAME.capacity()))
                .name(NAME, 0, NAME.capacity()));
        return !found.isEmpty();
    }

    private boolean isProof(final Sealer issuer, final CheckIn request) {
        found.clear();
        detector.onCheckIn(request, CheckInMac.of(issuer, request));
        return !found.isEmpty();
    }
}
