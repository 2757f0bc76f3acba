package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.BOB;
import static io.fencegate.storage.wire.WireFixture.T1;
import static io.fencegate.storage.wire.WireFixture.T2;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.storage.FenceLimits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Offsets, batches and trims at a real gateway with the shortest segments. */
@Tag("system")
class BatchWireTest {
    private static final int LONGEST = WireLimits.PAYLOAD_LENGTH_MAX;

    @TempDir
    Path directory;

    private WireFixture fixture;

    @BeforeEach
    void launch() throws IOException {
        fixture = new WireFixture(directory);
        fixture.fences = new FenceLimits(8, 1024, LONGEST);
        fixture.launch();
    }

    @AfterEach
    void stop() {
        fixture.close();
    }

    @Test
    void anOpenWithRecordsIsMalformedAtAnyOtherLength() {
        try (WireClient alice = withOffsets(ALICE)) {
            final int whole = alice.encodeOpenAndWrite("orders", T1, new byte[3]);
            for (int length = WireLimits.HEADER_LENGTH; length <= whole + 8; length++) {
                alice.send(length);
                assertEquals(
                        length == whole ? "OpenedWithOffsets" : "RequestRefused",
                        alice.reply().name,
                        "length=" + length);
            }
        }
    }

    @Test
    void aFetchCanLeaveOutThePayloadsOfChunksButNotTheirOffsets() {
        try (WireClient alice = withOffsets(ALICE);
                FetchClient reader = new FetchClient(fixture.replaying(false))) {
            alice.open("orders", T1);
            alice.write(0, T1, 1, "a");
            appendChunk(alice, 2, RecordFlags.CHUNK_FIRST, "s");
            appendChunk(alice, 3, RecordFlags.CHUNK_LAST, "t");
            alice.write(0, T1, 4, "b");
            assertEquals("FOUND 0..4 at 0 [a, s, t, b]", reader.fetch("orders", 0));
            assertEquals("FOUND 0..4 at 0 [a, , , b]", fetchWithoutChunks(reader, 0));
            assertEquals("FOUND 0..4 at 2 [, b]", fetchWithoutChunks(reader, 2));
        }
    }

    @Test
    void aFetchThatLeavesOutChunksStillReadsABoundedAmount() {
        try (WireClient alice = withOffsets(ALICE);
                FetchClient reader = new FetchClient(fixture.replaying(false))) {
            alice.open("orders", T1);
            for (int sequence = 1; sequence <= 17; sequence++) {
                appendChunk(alice, sequence, RecordFlags.NONE, "x".repeat(LONGEST));
            }
            alice.write(0, T1, 18, "after");
            assertEquals("FOUND 0..18 at 0 " + Collections.nCopies(16, ""), fetchWithoutChunks(reader, 0));
            assertEquals("FOUND 0..18 at 16 [, after]", fetchWithoutChunks(reader, 16));
        }
    }

    private static void appendChunk(final WireClient client, final long sequence, final int flags, final String text) {
        client.recordFlags = RecordFlags.CHUNK | flags;
        client.sendAppend(0, T1, sequence, sequence - 1, List.of(text.getBytes(StandardCharsets.UTF_8)));
        assertEquals("WriteAccepted ACCEPTED", client.reply().brief());
    }

    private static String fetchWithoutChunks(final FetchClient reader, final long offset) {
        final int flags = FetchModes.LINEARIZABLE | FetchModes.WITHOUT_CHUNK_PAYLOADS;
        return reader.fetch("orders", offset, fetch -> fetch.flags((short) flags))
                .text();
    }

    @Test
    void offsetsContinueAcrossHoldersAndRestartsAndStartAgainAfterADeletion() {
        try (WireClient alice = withOffsets(ALICE);
                WireClient older = fixture.welcomed(BOB)) {
            assertEquals(0, alice.open("orders", T1).get("offsetBase"));
            alice.write(0, T1, 1, "a");
            alice.sendAppend(0, T1, 2, 1, payloads(2, 3));
            assertEquals(3, alice.reply().get("sequence"));
            assertEquals(2, alice.read("orders").get("offset"));
            assertEquals("LastRecord", older.read("orders").name);
            assertEquals("Opened", older.open("orders", T2).name);
            assertEquals(T2, alice.trim(0, T1, 3, 1).get("fenceToken"));
            older.write(0, T2, 1, "b");
        }
        restart();
        try (WireClient bob = withOffsets(BOB)) {
            assertEquals(3, bob.open("orders", T2).get("offsetBase"));
            final Reply trimmed = bob.trim(0, T2, 1, 4);
            assertEquals("Trimmed ACCEPTED", trimmed.brief());
            assertEquals(4, trimmed.get("offsetNext"));
            bob.sendWrite(0, T2, 2, new byte[0], -1);
            assertEquals(Verdict.ACCEPTED, bob.reply().verdict);
            bob.sendAppend(0, T2, 3, 0, payloads(1, 3));
            assertEquals(Verdict.ACCEPTED, bob.reply().verdict);
        }
        restart();
        try (WireClient bob = withOffsets(BOB)) {
            assertEquals(-2, bob.open("orders", T2).get("offsetBase"));
            assertEquals(0, bob.read("orders").get("offset"));
        }
    }

    /** Each batch needs a new segment, for which it and the write after it have to wait. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLargestBatchesArePipelinedWithoutARefusal(final boolean isUdp) {
        fixture.isUdp = isUdp;
        final List<List<byte[]>> batches = List.of(payloads(16, LONGEST), payloads(1000, 1048), payloads(1000, 0));
        long sequence = 0;
        final Reply before;
        try (WireClient alice = withOffsets(ALICE)) {
            alice.open("orders", T1);
            for (int round = 0; round < 4; round++) {
                for (final List<byte[]> batch : batches) {
                    alice.sendAppend(0, T1, sequence + 1, sequence, batch);
                    sequence += batch.size() + 1;
                    alice.sendWrite(0, T1, sequence, new byte[LONGEST]);
                }
                for (int i = 0; i < 2 * batches.size(); i++) {
                    assertEquals("WriteAccepted ACCEPTED", alice.reply().brief());
                }
            }
            alice.sendAppend(0, T1, sequence + 1, sequence, batches.get(1));
            assertEquals(sequence + 1000, alice.reply().get("sequence"));
            assertArrayEquals(batches.get(1).get(999), alice.read("orders").payload);
            before = alice.open("orders", T1);
        }
        restart();
        try (WireClient alice = withOffsets(ALICE)) {
            assertEquals(before.toString(), alice.open("orders", T1).toString());
        }
        fixture.closeGateway();
        assertNull(JournalVerifier.verify(fixture.journal()).violation());
    }

    @Test
    void aBatchPastALimitOrOnAFullDiskIsRefusedWholeButATrimIsNot() throws IOException {
        fixture.freeFloorBytes = Files.getFileStore(directory).getUsableSpace() / 2 * 3;
        restart();
        try (WireClient alice = withOffsets(ALICE)) {
            alice.open("orders", T1);
            alice.sendAppend(0, T1, 1, -1, payloads(1001, 1));
            alice.sendAppend(0, T1, 1, -1, Collections.nCopies(160, new byte[LONGEST]));
            alice.sendAppend(0, T1, 1, -1, payloads(3, LONGEST));
            assertEquals("WriteRefused TOO_LARGE", alice.reply().brief());
            assertEquals("WriteRefused TOO_LARGE", alice.reply().brief());
            assertEquals("WriteRefused STORAGE_FULL", alice.reply().brief());
            assertEquals(Verdict.NO_RECORD, alice.read("orders").verdict);
            assertEquals("Trimmed ACCEPTED", alice.trim(0, T1, 0, 0).brief());
        }
    }

    @Test
    void anAppendWhoseLengthsDisagreeIsMalformed() {
        try (WireClient alice = withOffsets(ALICE)) {
            alice.open("orders", T1);
            alice.sendAppend(0, T1, 1, 7, payloads(2, 3));
            assertEquals(Verdict.OFFSET_MISMATCH, alice.reply().verdict);
            final byte[] message = alice.lastSent();
            for (final int length : new int[] {8, message.length - 1, message.length + 1, 100_000}) {
                alice.sendBytes(Arrays.copyOf(message, length));
                assertEquals("RequestRefused MALFORMED", alice.reply().brief());
            }
        }
    }

    private void restart() {
        fixture.closeGateway();
        fixture.launch();
    }

    private WireClient withOffsets(final long clientId) {
        final WireClient client = fixture.welcomed(clientId);
        client.sendUseOffsets();
        return client;
    }

    private static List<byte[]> payloads(final int count, final int length) {
        return IntStream.range(0, count)
                .mapToObj(index -> {
                    final byte[] payload = new byte[length];
                    Arrays.fill(payload, (byte) index);
                    return payload;
                })
                .toList();
    }
}
