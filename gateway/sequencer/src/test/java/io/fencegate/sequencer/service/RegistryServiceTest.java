package io.fencegate.sequencer.service;

import static io.fencegate.core.registry.RegistryAction.ADOPT;
import static io.fencegate.core.registry.RegistryAction.CREATE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.login.SessionPrincipal;
import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.wire.ChangeJournalsEncoder;
import io.fencegate.codecs.wire.DescribeJournalsEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.Token;
import io.fencegate.core.registry.RegistryAction;
import io.fencegate.sequencer.bootstrap.FeatureLevel;
import io.fencegate.sequencer.egress.RegistryPublisher;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The registry of journals as part of the replicated state machine. */
class RegistryServiceTest {
    private static final long LEVEL_TIMER = (1L << 62) + FeatureLevel.JOURNAL_REGISTRY;
    private static final String MALFORMED = "1: MALFORMED client=7 token=0 holder=0 end=UNKNOWN";

    private final ServiceFixture fixture = new ServiceFixture().start();

    @Test
    void belowItsFeatureLevelTheCommandsAreRefusedAsByAnOlderNodeAndSnapshotsLackIt() {
        fixture.term(0, 1000);
        fixture.open(1, 1000);
        fixture.fire(LEVEL_TIMER - 1, 1000);
        final int records = fixture.snapshot().size();

        assertEquals(MALFORMED, send(fixture, 1, change(CREATE, 0, 1, 5, "gw")));
        assertEquals(MALFORMED, send(fixture, 1, describe(0)));

        fixture.fire(LEVEL_TIMER, 1000);
        assertEquals("1: UNCHANGED [] complete=1 more=0", send(fixture, 1, describe(0)));
        assertEquals(records + 1, fixture.snapshot().size());
    }

    @ParameterizedTest(name = "granted={0} term={1}")
    @CsvSource({"true, 1, UNPROVEN", "false, 1, CHANGED", "true, 0, CHANGED"})
    void tokensFromBeforeAnUpgradeMayHaveGoneToAGateway(
            final boolean hasGranted, final long term, final String outcome) {
        fixture.term(0, 1000);
        fixture.open(1, 1000);
        if (hasGranted) {
            fixture.acquire(1, 1000, 9, 1, 0);
        }
        fixture.term(term, 1000);
        fixture.fire(LEVEL_TIMER, 1000);
        fixture.acquire(1, 1000, 9, 2, 0, "later");
        fixture.term(term + 1, 1000);
        fixture.fire(LEVEL_TIMER, 1000);

        assertEquals(
                "1: " + outcome,
                send(restarted(fixture), 1, change(CREATE, 0, 1, 5, "gw")).split(" \\[")[0]);
    }

    @Test
    void aRaisedTokenFloorShowsThatTheSequencerHasLostItsState() {
        enable(new byte[0]);
        fixture.message(1, 1000, fixture.commands().raiseFloor(9, 1, Token.of(3, 1), 0, 0, ""));

        assertEquals("1: UNPROVEN [] complete=0 more=0", send(fixture, 1, change(CREATE, 0, 1, 5, "gw")));
    }

    @Test
    void onlyAnOperatorChangesOrListsIt() {
        enable(principal("root"));
        fixture.open(2, 1000, principal("alice"));
        final String notAllowed = "2: NOT_ALLOWED client=7 token=0 holder=0 end=UNKNOWN";

        assertEquals(notAllowed, send(fixture, 2, change(CREATE, 0, 1, 5, "gw")));
        assertEquals("1: CHANGED [0/1=5@gw] complete=1 more=0", send(fixture, 1, change(CREATE, 0, 1, 5, "gw")));
        assertEquals("2: UNCHANGED [0/1=5@gw] complete=1 more=0", send(fixture, 2, change(ADOPT, 0, 1, 5, "gw")));
        assertEquals(notAllowed, send(fixture, 2, change(RegistryAction.FORGET, 0, 1, 5, "gw")));
        assertEquals(notAllowed, send(fixture, 2, describe(0)));
    }

    @Test
    void theLongestEntriesFitInAPage() {
        enable(new byte[0]);
        final int count = RegistryPublisher.ENTRIES_PER_PAGE_MAX + 1;
        final String location = "x".repeat(128);
        for (int index = 0; index < count; index++) {
            send(fixture, 1, change(CREATE, index, count, 5, location));
        }

        assertTrue(send(fixture, 1, describe(-1))
                .endsWith((count - 2) + "/" + count + "=5@" + location + "] complete=1 more=1"));
        assertEquals(
                "1: UNCHANGED [" + (count - 1) + "/" + count + "=5@" + location + "] complete=1 more=0",
                send(fixture, 1, describe(count - 1)));
        assertEquals("1: UNCHANGED [] complete=1 more=0", send(fixture, 1, describe(Integer.MAX_VALUE)));
    }

    @Test
    void invalidCommandsAreRefused() {
        enable(new byte[0]);
        final byte[] valid = change(CREATE, 0, 1, 5, "gw");
        final byte[] versionOne = valid.clone();
        versionOne[MessageHeaderEncoder.versionEncodingOffset()] = 1;

        for (final byte[] command : List.of(
                versionOne,
                change(CREATE, 1, 1, 5, "gw"),
                change(CREATE, 0, 0, 5, "gw"),
                change(CREATE, 0, 1025, 5, "gw"),
                change(CREATE, 0, 1, 5, "g\nw"),
                Arrays.copyOf(valid, valid.length - 1),
                Arrays.copyOf(valid, valid.length + 1))) {
            assertEquals(MALFORMED, send(fixture, 1, command));
        }
    }

    /** Every third command has a random byte, which must not stop a node either. */
    @Test
    void aNodeThatRestartsFromSnapshotsStaysEqualToOneThatDoesNot() {
        enable(new byte[0]);
        final SplittableRandom random = new SplittableRandom(41);
        ServiceFixture other = restarted(fixture);
        for (int step = 0; step < 3000; step++) {
            final int count = 1 << random.nextInt(4);
            final byte[] command = change(
                    RegistryAction.values()[random.nextInt(4)],
                    random.nextInt(count),
                    count,
                    random.nextInt(3),
                    "gw" + random.nextInt(2));
            if (step % 3 == 0) {
                command[random.nextInt(command.length)] = (byte) random.nextInt();
            }

            assertEquals(send(fixture, 1, command), send(other, 1, command), "step=" + step);
            if (step % 10 == 0) {
                other = restarted(other);
                assertArrayEquals(fixture.snapshot().toArray(), other.snapshot().toArray(), "step=" + step);
            }
        }
    }

    private void enable(final byte[] principal) {
        fixture.term(0, 1000);
        fixture.fire(LEVEL_TIMER, 1000);
        fixture.open(1, 1000, principal);
    }

    private static ServiceFixture restarted(final ServiceFixture node) {
        final ServiceFixture copy = new ServiceFixture().startFrom(node.snapshot(), node.logPosition());
        copy.knows(1);
        return copy;
    }

    private static String send(final ServiceFixture node, final long sessionId, final byte[] command) {
        node.takeSaid();
        node.bytes(sessionId, 1000, command);
        return String.join("; ", node.takeSaid());
    }

    private static byte[] change(
            final RegistryAction action, final int index, final int count, final long id, final String location) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        return stamped(
                buffer,
                new ChangeJournalsEncoder()
                        .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                        .clientId(7)
                        .requestId(1)
                        .journalId(id)
                        .partitionIndex(index)
                        .partitionCount(count)
                        .action((short) action.code())
                        .location(location)
                        .encodedLength());
    }

    private static byte[] describe(final int from) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        return stamped(
                buffer,
                new DescribeJournalsEncoder()
                        .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                        .clientId(7)
                        .requestId(1)
                        .from(from)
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
