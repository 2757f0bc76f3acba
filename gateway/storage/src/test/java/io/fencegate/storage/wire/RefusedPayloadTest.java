package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.BOB;
import static io.fencegate.storage.wire.WireFixture.T1;
import static io.fencegate.storage.wire.WireFixture.T2;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.PendingWriteEncoder;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.Replay;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the journal keeps of a refused request. */
class RefusedPayloadTest {
    @Test
    void aRefusedWriteHasItsSequenceLengthAndChecksumAndAnOpenHasNone(@TempDir final Path directory)
            throws IOException {
        try (WireFixture fixture = new WireFixture(directory).launch();
                WireClient alice = fixture.welcomed(ALICE);
                WireClient bob = fixture.welcomed(BOB)) {
            assertEquals(Verdict.OPENED, open(alice, T1));
            assertEquals(Verdict.OPENED, open(bob, T2));
            assertEquals(Verdict.STALE_TOKEN, alice.write(0, T1, 1, "123456789").verdict);
            assertEquals(Verdict.STALE_TOKEN, open(alice, T1));

            assertEquals(List.of("1 9 e3069283", "0 -1 0"), refusals(fixture));
        }
    }

    @Test
    void aPendingWriteNeedsAHelloAndDescribesOnlyTheNextOpen(@TempDir final Path directory) throws IOException {
        try (WireFixture fixture = new WireFixture(directory).launch();
                WireClient withoutHello = fixture.ipc(ALICE);
                WireClient alice = fixture.welcomed(ALICE);
                WireClient bob = fixture.welcomed(BOB)) {
            sendPendingWrite(withoutHello);
            assertEquals(Verdict.MALFORMED, withoutHello.reply().verdict);

            assertEquals(Verdict.OPENED, open(bob, T2));
            sendPendingWrite(alice);
            assertEquals(Verdict.STALE_TOKEN, open(alice, T1));
            assertEquals(Verdict.STALE_TOKEN, open(alice, T1));

            assertEquals(List.of("7 9 e3069283", "0 -1 0"), refusals(fixture));
        }
    }

    private static void sendPendingWrite(final WireClient client) {
        final byte[] message = new byte[MessageHeaderEncoder.ENCODED_LENGTH + PendingWriteEncoder.BLOCK_LENGTH];
        new PendingWriteEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(message), 0, new MessageHeaderEncoder())
                .token(T1)
                .sequence(7)
                .payloadLength(9)
                .payloadCrc(0xE306_9283L);
        client.sendBytes(message);
    }

    private static List<String> refusals(final WireFixture fixture) {
        final List<String> refusals = new ArrayList<>();
        try (JournalReader reader = Replay.of(fixture.journal())
                .kinds(RecordView.Kind.REQUEST_REFUSED)
                .open()) {
            reader.poll(
                    record -> refusals.add(record.sequence() + " " + record.refusedLength() + " "
                            + Integer.toHexString(record.refusedCrc())),
                    100);
        }
        return refusals;
    }

    private static Verdict open(final WireClient client, final long token) {
        client.sendOpen("orders", token, 0);
        return client.reply().verdict;
    }
}
