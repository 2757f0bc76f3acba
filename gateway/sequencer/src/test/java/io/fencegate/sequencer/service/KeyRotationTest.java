package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.IncompatibleNodeException;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.SealKey.Action;
import io.fencegate.core.grant.Sealer;
import io.fencegate.sequencer.bootstrap.ChangeKeyCommand;
import io.fencegate.sequencer.counters.SequencerCounter;
import io.fencegate.sequencer.snapshot.SnapshotAdapter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Which keys are live, and which one seals, with the log spoken by hand. */
class KeyRotationTest {
    private static final long ANN = 7;
    private static final long OPERATOR = 9;
    private static final SealKey ONE = SealKey.parse("000102030405060708090a0b0c0d0e0f");
    private static final SealKey TWO = SealKey.parse("101112131415161718191a1b1c1d1e1f");
    private static final SealKey THREE = SealKey.parse("202122232425262728292a2b2c2d2e2f");
    private static final UnsafeBuffer NAME = new UnsafeBuffer("orders".getBytes(StandardCharsets.UTF_8));

    private long request;

    @Test
    void theFirstKeyComesThroughTheLogAndSeals() {
        final ServiceFixture fixture = new ServiceFixture(SealKey.Source.of(ONE)).start();
        fixture.termOnly(0, 1000);
        fixture.open(1, 1000);
        final List<Long> ids = List.copyOf(fixture.timers.keySet());
        assertEquals(2, ids.size());
        ids.forEach(id -> fixture.fire(id, 1000));

        fixture.describeKeys(1, 1001, ANN, 5);
        fixture.acquire(1, 1001, ANN, 1, 0);
        fixture.renew(1, 1002, ANN, 2, 1);

        assertEquals(
                List.of(
                        keys(5, 1, 0, ONE),
                        "1: Granted client=7 request=1 token=1 remaining=1000",
                        "1: Renewed client=7 token=1 seal=" + seal(ONE)),
                fixture.said);
        assertEquals(ONE.fingerprint(), fixture.counters.keyFingerprint(0));
        assertEquals(1, fixture.counters.get(SequencerCounter.KEYS_REVISION));
        ids.forEach(id -> fixture.fire(id, 1003));
        assertEquals(2, fixture.counters.get(SequencerCounter.BOOTSTRAPS_IGNORED));
        fixture.termOnly(1, 2000);
        assertTrue(fixture.timers.keySet().stream().noneMatch(id -> id < 0));
    }

    @Test
    void aNodeThatLacksTheFirstKeyStopsAndNamesWhatTheLogKnowsOfIt() {
        final ServiceFixture other = new ServiceFixture(SealKey.Source.of(ONE)).start();
        other.termOnly(0, 1000);
        final ServiceFixture fixture = new ServiceFixture(SealKey.Source.of(TWO)).start();
        fixture.termOnly(0, 1000);

        final IncompatibleNodeException stopped = assertThrows(
                IncompatibleNodeException.class,
                () -> List.copyOf(other.timers.keySet()).forEach(id -> fixture.fire(id, 1000)));

        assertTrue(stopped.getMessage().contains("a key that this node does not have"), stopped.getMessage());
        final String name = String.format("%016x", ONE.fingerprint()).substring(0, 15) + "?";
        assertTrue(stopped.getMessage().contains("fingerprint=" + name + " keysInFile=1"), stopped::getMessage);
    }

    @Test
    void theNewestLiveKeySealsFromTheChangeOn() {
        final ServiceFixture fixture = sealed(SealKey.Source.of(ONE, TWO), 0);
        fixture.acquire(1, 1001, ANN, 1, 0);
        change(fixture, Action.ADD, TWO, ONE, 1);
        fixture.renew(1, 1002, ANN, 2, 1);
        change(fixture, Action.RETIRE, ONE, TWO, 2);
        fixture.renew(1, 1003, ANN, 3, 1);

        assertEquals(
                List.of(
                        "1: Granted client=7 request=1 token=1 remaining=1000",
                        keys(1, 2, 0, TWO, ONE),
                        "1: Renewed client=7 token=1 seal=" + seal(TWO),
                        keys(2, 3, fixture.logPosition() - 128, TWO),
                        "1: Renewed client=7 token=1 seal=" + seal(TWO)),
                fixture.said);
    }

    @Test
    void theNewestKeyMayBeRetiredToo() {
        final ServiceFixture fixture = sealed(SealKey.Source.of(ONE, TWO), 0);
        fixture.acquire(1, 1001, ANN, 1, 0);
        change(fixture, Action.ADD, TWO, ONE, 1);
        change(fixture, Action.RETIRE, TWO, TWO, 2);
        fixture.renew(1, 1002, ANN, 2, 1);

        assertEquals("1: Renewed client=7 token=1 seal=" + seal(ONE), fixture.said.get(3));
    }

    @Test
    void everyChangeThatMayNotBeIsRefused() {
        final ServiceFixture fixture = sealed(SealKey.Source.of(ONE, TWO, THREE), 0);
        fixture.describeKeys(1, 1001, OPERATOR, ++request);
        fixture.said.clear();
        final List<byte[]> before = fixture.snapshot();
        change(fixture, Action.ADD, TWO, ONE, 2);
        change(fixture, Action.ADD, TWO, TWO, 1);
        change(fixture, Action.ADD, ONE, ONE, 1);
        change(fixture, Action.RETIRE, TWO, ONE, 1);
        change(fixture, Action.RETIRE, ONE, ONE, 1);
        assertEquals(
                List.of("KEYS_CHANGED", "BAD_KEY_SEAL", "KEY_LIVE", "KEY_NOT_LIVE", "LAST_KEY"), verdicts(fixture));
        assertArrayEquals(stateOf(before), stateOf(fixture.snapshot()));

        fixture.said.clear();
        change(fixture, Action.ADD, TWO, ONE, 1);
        change(fixture, Action.ADD, THREE, TWO, 2);
        change(fixture, Action.RETIRE, THREE, TWO, 2);
        change(fixture, Action.RETIRE, ONE, ONE, 2);
        assertEquals(List.of("Keys", "TOO_MANY_KEYS", "KEY_NOT_LIVE", "BAD_KEY_SEAL"), verdicts(fixture));
        assertEquals(2, fixture.counters.refusals(LeaseVerdict.BAD_KEY_SEAL));
        assertEquals(1, fixture.counters.refusals(LeaseVerdict.TOO_MANY_KEYS));
    }

    @Test
    void noBitOfAMacAndNoOtherChangeOfItPasses() {
        final ServiceFixture fixture = sealed(SealKey.Source.of(ONE, TWO), 0);
        final ChangeKeyCommand right = signed(Action.ADD, TWO, ONE, 1);
        for (int bit = 0; bit < Long.SIZE; bit++) {
            fixture.changeKey(
                    1,
                    1001,
                    new ChangeKeyCommand(
                            OPERATOR, ++request, Action.ADD, TWO.fingerprint(), 1, right.mac() ^ 1L << bit));
        }
        fixture.changeKey(
                1, 1001, new ChangeKeyCommand(OPERATOR, ++request, Action.RETIRE, TWO.fingerprint(), 1, right.mac()));
        fixture.changeKey(1, 1001, new ChangeKeyCommand(OPERATOR, ++request, Action.ADD, 4711, 1, right.mac()));
        fixture.changeKey(
                1, 1001, new ChangeKeyCommand(OPERATOR, ++request, Action.ADD, TWO.fingerprint(), 1, seal(ONE)));

        assertEquals(Long.SIZE + 3, fixture.counters.refusals(LeaseVerdict.BAD_KEY_SEAL));
        assertEquals(1, fixture.counters.get(SequencerCounter.KEYS_REVISION));
    }

    @Test
    void withoutAKeyNobodyCanNameOne() {
        final ServiceFixture fixture = new ServiceFixture().start();
        fixture.term(0, 1000);
        fixture.open(1, 1000);
        fixture.changeKey(1, 1001, new ChangeKeyCommand(OPERATOR, ++request, Action.ADD, 4711, 0, 0));
        fixture.describeKeys(1, 1001, ANN, 5);

        assertEquals(List.of("BAD_KEY_SEAL", "Keys"), verdicts(fixture));
        assertEquals("1: Keys request=5 revision=0 live=[] retirement=0", fixture.said.get(1));
    }

    @Test
    void theLatestChangeMayBeRepeatedAndALateRepeatRevivesNoRetiredKey() {
        final ServiceFixture fixture = sealed(SealKey.Source.of(ONE, TWO, THREE), 0);
        final ChangeKeyCommand addTwo = signed(Action.ADD, TWO, ONE, 1);
        fixture.changeKey(1, 1001, addTwo);
        fixture.changeKey(1, 1002, addTwo);
        assertEquals(List.of("Keys", "Keys"), verdicts(fixture));
        assertEquals(fixture.said.get(0), fixture.said.get(1));

        change(fixture, Action.ADD, THREE, TWO, 2);
        change(fixture, Action.RETIRE, TWO, TWO, 2);
        fixture.said.clear();
        fixture.changeKey(1, 1003, addTwo);
        fixture.changeKey(
                1, 1003, new ChangeKeyCommand(OPERATOR + 1, 1, Action.ADD, TWO.fingerprint(), 1, addTwo.mac()));

        assertEquals(List.of("KEYS_CHANGED", "KEYS_CHANGED"), verdicts(fixture));
        assertEquals(ONE.fingerprint(), fixture.counters.keyFingerprint(0));
        assertEquals(0, fixture.counters.keyFingerprint(1));
    }

    @Test
    void aKeyThatIsAddedIsFoundInTheFileThoughItCameThereLater() {
        final List<SealKey> file = new ArrayList<>(List.of(ONE));
        final int[] reads = new int[1];
        final ServiceFixture fixture = sealed(
                () -> {
                    reads[0]++;
                    return List.copyOf(file);
                },
                0);
        assertEquals(1, reads[0]);
        file.add(TWO);
        change(fixture, Action.ADD, TWO, ONE, 1);

        assertEquals(List.of("Keys"), verdicts(fixture));
        assertEquals(2, reads[0]);
    }

    @Test
    void aNodeThatLacksAnAddedKeyReadsItsFileOnceAndStops() {
        final int[] reads = new int[1];
        final ServiceFixture fixture = sealed(
                () -> {
                    reads[0]++;
                    return List.of(ONE);
                },
                0);

        final IncompatibleNodeException stopped =
                assertThrows(IncompatibleNodeException.class, () -> change(fixture, Action.ADD, TWO, ONE, 1));

        assertTrue(stopped.getMessage().contains("a key that this node does not have"), stopped.getMessage());
        assertTrue(stopped.getMessage().contains(String.format("fingerprint=%016x ", TWO.fingerprint())));
        assertEquals(1, stopped.getMessage().lines().count());
        assertEquals(2, reads[0]);
    }

    @Test
    void aFileThatCanNotBeReadAgainSaysWhy() {
        final List<List<SealKey>> reads = new ArrayList<>(List.of(List.of(ONE)));
        final ServiceFixture fixture = sealed(
                () -> {
                    if (reads.isEmpty()) {
                        throw new IllegalStateException("others may read it");
                    }
                    return reads.remove(0);
                },
                0);

        final IncompatibleNodeException stopped =
                assertThrows(IncompatibleNodeException.class, () -> change(fixture, Action.ADD, TWO, ONE, 1));

        assertTrue(stopped.getMessage().contains("reason=others may read it"), stopped::getMessage);
    }

    @Test
    void aReplayThatSpansARotationNeedsTheRetiredKeyAndASnapshotBehindItDoesNot() {
        final ServiceFixture first = rotated(SealKey.Source.of(ONE, TWO));
        final ServiceFixture replayed = rotated(SealKey.Source.of(TWO, ONE));
        assertEquals(first.said, replayed.said);
        assertArrayEquals(first.snapshot().toArray(), replayed.snapshot().toArray());

        request = 0;
        final IncompatibleNodeException stopped =
                assertThrows(IncompatibleNodeException.class, () -> rotated(SealKey.Source.of(TWO)));
        assertTrue(stopped.getMessage().contains("a key that this node does not have"), stopped.getMessage());

        final ServiceFixture behind =
                new ServiceFixture(SealKey.Source.of(TWO)).startFrom(first.snapshot(), first.logPosition());
        behind.knows(1);
        for (final ServiceFixture fixture : List.of(first, behind)) {
            fixture.said.clear();
            fixture.renew(1, 1100, ANN, 9, 1);
            fixture.describeKeys(1, 1100, ANN, 10);
        }
        assertEquals("1: Renewed client=7 token=1 seal=" + seal(TWO), behind.said.get(0));
        assertEquals(first.said, behind.said);
        assertArrayEquals(first.snapshot().toArray(), behind.snapshot().toArray());
    }

    @Test
    void aSnapshotWithinARotationKeepsItsLatestChange() {
        final ServiceFixture first = sealed(SealKey.Source.of(ONE, TWO), 0);
        final ChangeKeyCommand add = signed(Action.ADD, TWO, ONE, 1);
        first.changeKey(1, 1001, add);
        final ServiceFixture second =
                new ServiceFixture(SealKey.Source.of(ONE, TWO)).startFrom(first.snapshot(), first.logPosition());
        second.knows(1);

        second.changeKey(1, 1002, add);
        change(second, Action.RETIRE, ONE, TWO, 2);

        assertEquals(List.of("Keys", "Keys"), verdicts(second));
        assertEquals(first.said.get(0), second.said.get(0));
    }

    @Test
    void restoredKeysCountOnlyFromTheSnapshotsEnd() {
        final ServiceFixture first = rotated(SealKey.Source.of(ONE, TWO));
        final List<byte[]> records = first.snapshot();
        // A node without the key: as long as the snapshot may still turn out to be damaged, nothing is asked of it.
        final ServiceFixture fixture = new ServiceFixture(SealKey.Source.of(THREE)).startAt(first.logPosition());
        final SnapshotAdapter adapter = fixture.service.restorer();
        for (final byte[] bytes : records.subList(0, records.size() - 1)) {
            adapter.onRecord(new UnsafeBuffer(bytes), 0, bytes.length);
        }
        assertEquals(0, fixture.counters.get(SequencerCounter.KEYS_REVISION));
        final byte[] end = records.get(records.size() - 1);

        assertThrows(IncompatibleNodeException.class, () -> adapter.onRecord(new UnsafeBuffer(end), 0, end.length));
        assertFalse(adapter.isComplete());
    }

    /** A node whose log founds the cluster with the first key, whatever is in its file besides. */
    private static ServiceFixture sealed(final SealKey.Source file, final long term) {
        final ServiceFixture founder = new ServiceFixture(SealKey.Source.of(ONE)).start();
        founder.termOnly(term, 1000);
        final ServiceFixture fixture = new ServiceFixture(file).start();
        fixture.termOnly(term, 1000);
        fixture.open(1, 1000);
        List.copyOf(founder.timers.keySet()).forEach(id -> fixture.fire(id, 1000));
        fixture.timers.clear();
        return fixture;
    }

    private ServiceFixture rotated(final SealKey.Source file) {
        request = 0;
        final ServiceFixture fixture = sealed(file, 0);
        fixture.acquire(1, 1001, ANN, 1, 0);
        change(fixture, Action.ADD, TWO, ONE, 1);
        change(fixture, Action.RETIRE, ONE, TWO, 2);
        return fixture;
    }

    private void change(
            final ServiceFixture fixture,
            final Action action,
            final SealKey key,
            final SealKey by,
            final long revision) {
        fixture.changeKey(1, 1001, signed(action, key, by, revision));
    }

    private ChangeKeyCommand signed(final Action action, final SealKey key, final SealKey by, final long revision) {
        final long mac = Sealer.of(by).change(action, key.fingerprint(), revision);
        return new ChangeKeyCommand(OPERATOR, ++request, action, key.fingerprint(), revision, mac);
    }

    private static long seal(final SealKey key) {
        return Sealer.of(key).seal(1, ANN, NAME, 0, NAME.capacity());
    }

    private static String keys(
            final long requestId, final long revision, final long retirement, final SealKey... live) {
        return "1: Keys request=" + requestId + " revision=" + revision + " live="
                + List.of(live).stream().map(SealKey::fingerprint).toList() + " retirement=" + retirement;
    }

    private static List<String> verdicts(final ServiceFixture fixture) {
        return fixture.said.stream().map(line -> line.split(" ")[1]).toList();
    }

    /** Without the first record, which tells the position, and the last one, which sums it up. */
    private static Object[] stateOf(final List<byte[]> snapshot) {
        return snapshot.subList(1, snapshot.size() - 1).toArray();
    }
}
