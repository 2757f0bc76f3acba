package io.fencegate.sequencer.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import io.fencegate.sequencer.bootstrap.ChangeKeyCommand;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The floor of the tokens, raised by proof or by an operator's word, with the log spoken by hand. */
class FloorServiceTest {
    private static final SealKey KEY = SealKey.parse("000102030405060708090a0b0c0d0e0f");
    private static final SealKey OTHER_KEY = SealKey.parse("f0e0d0c0b0a090807060504030201000");
    private static final UnsafeBuffer NAME = new UnsafeBuffer("orders".getBytes(StandardCharsets.US_ASCII));
    private static final long ANN = 7;
    private static final long EARLIER_CLIENT = 99;
    private static final long EARLIER_TOKEN = Token.of(12, 34);
    private static final long PROOF = proof(KEY);

    @Test
    void aGatewaysProofRaisesTheFloorOnceAndIsAnsweredOnceMore() {
        final ServiceFixture fixture = begun(SealKey.Source.of(KEY));

        fixture.raiseFloor(1, 1010, 2, EARLIER_TOKEN, EARLIER_CLIENT, PROOF);
        fixture.raiseFloor(1, 1020, 3, EARLIER_TOKEN, EARLIER_CLIENT, PROOF);
        fixture.raiseFloor(1, 1030, 2, EARLIER_TOKEN, EARLIER_CLIENT, PROOF);
        fixture.release(1, 1040, ANN, 4, Token.of(0, 1));
        fixture.acquire(1, 1050, ANN, 5, 0);

        assertEquals(
                List.of(
                        "1: Granted client=7 request=1 token=1 remaining=1000",
                        "1: FloorRaised request=2 termOffset=65536",
                        "1: FloorKept request=3 termOffset=65536",
                        "1: FloorRaised request=2 termOffset=65536",
                        "1: Released",
                        "1: Granted client=7 request=5 token=" + Token.of(65_536, 2) + " remaining=1000"),
                fixture.said);
    }

    @Test
    void whatProvesNothingIsRefusedAndCounted() {
        final ServiceFixture fixture = begun(SealKey.Source.of(KEY));
        fixture.said.clear();

        fixture.raiseFloor(1, 1010, 2, EARLIER_TOKEN, EARLIER_CLIENT, PROOF + 1);
        fixture.raiseFloor(1, 1010, 3, EARLIER_TOKEN + 1, EARLIER_CLIENT, PROOF);
        fixture.raiseFloor(1, 1010, 4, EARLIER_TOKEN, EARLIER_CLIENT + 1, PROOF);
        fixture.raiseFloor(1, 1010, 5, EARLIER_TOKEN, EARLIER_CLIENT, proof(OTHER_KEY));
        fixture.raiseFloor(1, 1010, 6, EARLIER_TOKEN, EARLIER_CLIENT, seal());
        fixture.raiseFloor(1, 1010, 7, -1, EARLIER_CLIENT, PROOF);

        final String refused = " client=7 token=0 holder=0 end=UNKNOWN";
        assertEquals(
                5,
                fixture.said.stream().filter(("1: BAD_SEAL" + refused)::equals).count(),
                fixture.said::toString);
        assertEquals("1: MALFORMED" + refused, fixture.said.get(5));
        assertEquals(5, fixture.counters.refusals(LeaseVerdict.BAD_SEAL));
        fixture.said.clear();
        fixture.acquire(1, 1020, ANN, 8, 0);
        assertEquals(List.of("1: Granted client=7 request=8 token=1 remaining=1000"), fixture.said);
    }

    @Test
    void whichKeysProveIsInTheLogAndAnyLiveOneDoes() {
        final List<SealKey> file = new ArrayList<>(List.of(KEY));
        final ServiceFixture fixture = begun(() -> List.copyOf(file));
        file.add(OTHER_KEY);
        fixture.said.clear();

        fixture.raiseFloor(1, 1010, 2, EARLIER_TOKEN, EARLIER_CLIENT, proof(OTHER_KEY));
        fixture.changeKey(1, 1020, change(SealKey.Action.ADD, OTHER_KEY, KEY, 1));
        fixture.raiseFloor(1, 1030, 3, EARLIER_TOKEN, EARLIER_CLIENT, proof(OTHER_KEY));
        fixture.raiseFloor(1, 1040, 4, EARLIER_TOKEN, EARLIER_CLIENT, PROOF);
        fixture.changeKey(1, 1050, change(SealKey.Action.RETIRE, KEY, OTHER_KEY, 2));
        fixture.raiseFloor(1, 1060, 5, EARLIER_TOKEN, EARLIER_CLIENT, PROOF);

        assertEquals(
                List.of("BAD_SEAL", "Keys", "FloorRaised", "FloorKept", "Keys", "BAD_SEAL"),
                fixture.said.stream().map(line -> line.split(" ")[1]).toList());
    }

    @Test
    void withoutAKeyNoProofIsBelievedButAnOperatorIs() {
        final ServiceFixture fixture = begun(SealKey.Source.of());
        fixture.said.clear();

        fixture.raiseFloor(1, 1010, 2, EARLIER_TOKEN, EARLIER_CLIENT, 0);
        fixture.setFloor(1, 1020, 3, EARLIER_TOKEN);
        fixture.setFloor(1, 1030, 4, EARLIER_TOKEN);
        fixture.setFloor(1, 1040, 5, Token.of(Token.TERM_MAX, 1));
        fixture.setFloor(1, 1050, 6, 0);

        assertEquals(
                List.of(
                        "1: BAD_SEAL client=7 token=0 holder=0 end=UNKNOWN",
                        "1: FloorRaised request=3 termOffset=65536",
                        "1: FloorKept request=4 termOffset=65536",
                        "1: TOKENS_EXHAUSTED client=7 token=0 holder=0 end=UNKNOWN",
                        "1: MALFORMED client=7 token=0 holder=0 end=UNKNOWN"),
                fixture.said);
    }

    @Test
    void theFloorAndItsAnswersOutliveSnapshotRestartAndLeader() {
        final ServiceFixture first = begun(SealKey.Source.of(KEY));
        first.raiseFloor(1, 1010, 2, EARLIER_TOKEN, EARLIER_CLIENT, PROOF);
        first.setFloor(1, 1020, 3, EARLIER_TOKEN);
        final ServiceFixture second =
                new ServiceFixture(SealKey.Source.of(KEY)).startFrom(first.snapshot(), first.logPosition());
        second.knows(1);
        first.said.clear();

        for (final ServiceFixture fixture : List.of(first, second)) {
            fixture.term(2, 2000);
            fixture.raiseFloor(1, 2010, 2, EARLIER_TOKEN, EARLIER_CLIENT, PROOF);
            fixture.raiseFloor(1, 2010, 2, EARLIER_TOKEN, EARLIER_CLIENT, PROOF + 1);
            fixture.setFloor(1, 2020, 3, EARLIER_TOKEN);
            fixture.release(1, 2030, ANN, 4, Token.of(0, 1));
            fixture.acquire(1, 2040, ANN, 5, 0);
        }

        assertEquals(
                List.of(
                        "1: FloorRaised request=2 termOffset=65536",
                        "1: REQUEST_MISMATCH client=7 token=0 holder=0 end=UNKNOWN",
                        "1: FloorKept request=3 termOffset=65536",
                        "1: Released",
                        "1: Granted client=7 request=5 token=" + Token.of(65_538, 1) + " remaining=1000"),
                second.said);
        assertEquals(first.said, second.said);
        final List<byte[]> expected = first.snapshot();
        final List<byte[]> restored = second.snapshot();
        assertEquals(expected.size(), restored.size());
        for (int i = 0; i < expected.size(); i++) {
            assertArrayEquals(expected.get(i), restored.get(i));
        }
    }

    private static ServiceFixture begun(final SealKey.Source keyFile) {
        final ServiceFixture fixture = new ServiceFixture(keyFile).start();
        fixture.term(0, 1000);
        fixture.open(1, 1000);
        fixture.acquire(1, 1000, ANN, 1, 0);
        return fixture;
    }

    private static ChangeKeyCommand change(
            final SealKey.Action action, final SealKey key, final SealKey by, final long revision) {
        final long mac = Sealer.of(by).change(action, key.fingerprint(), revision);
        return new ChangeKeyCommand(9, 100 + revision, action, key.fingerprint(), revision, mac);
    }

    private static long proof(final SealKey key) {
        return Sealer.of(key).proof(EARLIER_TOKEN, EARLIER_CLIENT, NAME, 0, NAME.capacity());
    }

    private static long seal() {
        return Sealer.of(KEY).seal(EARLIER_TOKEN, EARLIER_CLIENT, NAME, 0, NAME.capacity());
    }
}
