package io.fencegate.codecs;

import static io.fencegate.codecs.GoldenBytes.PAYLOAD;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.codecs.journal.CheckpointEncoder;
import io.fencegate.codecs.journal.FenceEntryEncoder;
import io.fencegate.codecs.journal.FenceLogHeaderEncoder;
import io.fencegate.codecs.journal.FenceRaisedEncoder;
import io.fencegate.codecs.journal.FenceReclaimedEncoder;
import io.fencegate.codecs.journal.GenerationStartedEncoder;
import io.fencegate.codecs.journal.MessageHeaderDecoder;
import io.fencegate.codecs.journal.MessageHeaderEncoder;
import io.fencegate.codecs.journal.OffsetsAssignedEncoder;
import io.fencegate.codecs.journal.ReclaimEntryEncoder;
import io.fencegate.codecs.journal.RecordAppendedEncoder;
import io.fencegate.codecs.journal.RecordHeadEncoder;
import io.fencegate.codecs.journal.RequestRefusedEncoder;
import io.fencegate.codecs.journal.ResourceEntryEncoder;
import io.fencegate.codecs.journal.ResourceTrimmedEncoder;
import io.fencegate.codecs.journal.SegmentHeaderEncoder;
import io.fencegate.codecs.journal.SyncedPositionEncoder;
import io.fencegate.codecs.journal.WriteAcceptedDecoder;
import io.fencegate.codecs.journal.WriteAcceptedEncoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.agrona.checksum.Crc32c;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The format of journal and fence log does not change by accident: what is on disk stays readable. */
class JournalGoldenTest {
    private static final byte[] MAGIC = "FENCELOG".getBytes(StandardCharsets.US_ASCII);
    private static final Map<String, MessageWriter> MESSAGES = messages();
    private static final Set<String> UNCHANGED =
            Set.of("FenceRaised", "WriteAccepted", "RequestRefused", "SegmentHeader", "FenceReclaimed");

    private final GoldenBytes golden = new GoldenBytes("journal.properties");

    @Test
    void everyMessageHasTheBytesThatWereAgreedUpon() {
        assertAll(MESSAGES.entrySet().stream().map(message -> () -> {
            final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(1024));
            final MessageHeaderEncoder header = new MessageHeaderEncoder();
            final int length = message.getValue().write(buffer, header);
            header.length(length);
            if (UNCHANGED.contains(message.getKey())) {
                header.version(JournalLimits.UNCHANGED_RECORD_VERSION);
            }
            header.crc(Crc32c.INSTANCE.compute(
                            buffer.addressOffset(), JournalLimits.CHECKED_OFFSET, length - JournalLimits.CHECKED_OFFSET)
                    & 0xFFFF_FFFFL);
            golden.assertMatches(message.getKey(), buffer, length);
        }));
    }

    @Test
    void everyMessageOfTheSchemaIsCovered() throws IOException {
        golden.assertCovers("fencegate-journal.xml");
        assertEquals(golden.all().keySet(), MESSAGES.keySet());
    }

    @Test
    void everyMessageNamesSchemaVersionAndLengthAndBearsTheChecksumOfTheRest() {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        golden.all().forEach((name, bytes) -> {
            header.wrap(new UnsafeBuffer(bytes), 0);
            assertEquals(5102, header.schemaId(), name);
            assertEquals(UNCHANGED.contains(name) ? 3 : 4, header.version(), name);
            assertEquals(bytes.length, header.length(), name);
            final CRC32C crc = new CRC32C();
            crc.update(bytes, 4, bytes.length - 4);
            assertEquals(crc.getValue(), header.crc(), name);
        });
    }

    @Test
    void anAcceptedWriteIsReadBackAsItWasWritten() {
        final WriteAcceptedDecoder write = new WriteAcceptedDecoder()
                .wrapAndApplyHeader(new UnsafeBuffer(golden.all().get("WriteAccepted")), 0, new MessageHeaderDecoder());
        assertEquals(0x0102030405060708L, write.head().position());
        assertEquals(0x0202030405060708L, write.head().syncedPosition());
        assertEquals(0x0302030405060708L, write.head().timestampNs());
        assertEquals(0xF4F2F3F4L, write.head().previousCrc());
        assertEquals(0x0B0C0D0E, write.head().handle());
        assertEquals(0x1102030405060708L, write.token());
        assertEquals(0x1202030405060708L, write.sequence());
        assertEquals(0xF5F2F3F4L, write.payloadCrc());
        final byte[] payload = new byte[write.payloadLength()];
        write.getPayload(payload, 0, payload.length);
        assertEquals("hello", new String(payload, StandardCharsets.US_ASCII));
    }

    @Test
    void lengthsAreThoseOfThePicture() {
        assertEquals(16, JournalLimits.HEADER_LENGTH);
        assertEquals(4, JournalLimits.CHECKED_OFFSET);
        assertEquals(48, JournalLimits.RECORD_LENGTH_MIN);
        assertEquals(40, JournalLimits.SEGMENT_HEADER_LENGTH);
        assertEquals(72, JournalLimits.ACCEPTED_FIXED_LENGTH);
        assertEquals(77, JournalLimits.APPENDED_FIXED_LENGTH);
        assertEquals(398, JournalLimits.FENCE_LENGTH_MAX);
        assertEquals(419, JournalLimits.REFUSAL_LENGTH_MAX);
        assertTrue(JournalLimits.ENTRY_LENGTH_MAX < 512, "an entry fits one disk sector");
    }

    private static RecordHeadEncoder fill(final RecordHeadEncoder head) {
        return head.position(0x0102030405060708L)
                .syncedPosition(0x0202030405060708L)
                .timestampNs(0x0302030405060708L)
                .previousCrc(0xF4F2F3F4L)
                .handle(0x0B0C0D0E);
    }

    private static Map<String, MessageWriter> messages() {
        final Map<String, MessageWriter> messages = new TreeMap<>();
        addRecords(messages);
        addEntries(messages);
        addCheckpoint(messages);
        addReclaims(messages);
        addOffsets(messages);
        return messages;
    }

    private static void addRecords(final Map<String, MessageWriter> messages) {
        messages.put("GenerationStarted", (buffer, header) -> {
            final GenerationStartedEncoder started =
                    new GenerationStartedEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(started.head());
            return started.generation(0x1102030405060708L)
                    .journalId(0x1202030405060708L)
                    .floor(0x1302030405060708L)
                    .limit();
        });
        messages.put("FenceRaised", (buffer, header) -> {
            final FenceRaisedEncoder raised = new FenceRaisedEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(raised.head());
            return raised.token(0x1102030405060708L)
                    .clientId(0x1202030405060708L)
                    .seal(0x1302030405060708L)
                    .resource("orders/é")
                    .label("a:1")
                    .principal("bo")
                    .limit();
        });
        messages.put("WriteAccepted", (buffer, header) -> {
            final WriteAcceptedEncoder accepted = new WriteAcceptedEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(accepted.head());
            return accepted.token(0x1102030405060708L)
                    .sequence(0x1202030405060708L)
                    .payloadCrc(0xF5F2F3F4L)
                    .putPayload(PAYLOAD, 0, PAYLOAD.length)
                    .limit();
        });
        messages.put("RequestRefused", (buffer, header) -> {
            final RequestRefusedEncoder refused = new RequestRefusedEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(refused.head());
            return refused.token(0x1102030405060708L)
                    .sequence(0x1202030405060708L)
                    .clientId(0x1302030405060708L)
                    .fenceToken(0x1402030405060708L)
                    .omitted(0x150B0C0D)
                    .verdict((short) 21)
                    .payloadLength(0x160B0C0D)
                    .payloadCrc(0xF6F2F3F4L)
                    .resource("orders/é")
                    .label("a:1")
                    .principal("bo")
                    .limit();
        });
    }

    private static void addEntries(final Map<String, MessageWriter> messages) {
        messages.put(
                "SegmentHeader",
                (buffer, header) -> new SegmentHeaderEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .journalId(0x1102030405060708L)
                        .generation(0x1202030405060708L)
                        .segment(0x130B0C0D)
                        .salt(0xF4F2F3F4L)
                        .limit());
        messages.put(
                "FenceLogHeader",
                (buffer, header) -> new FenceLogHeaderEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .journalId(0x1102030405060708L)
                        .format(1)
                        .putMagic(MAGIC, 0)
                        .limit());
        messages.put("FenceEntry", (buffer, header) -> {
            final FenceEntryEncoder fence = new FenceEntryEncoder().wrapAndApplyHeader(buffer, 0, header);
            fence.head().fileOffset(0x0102030405060708L).syncedOffset(0x0202030405060708L);
            return fence.token(0x1102030405060708L)
                    .clientId(0x1202030405060708L)
                    .seal(0x1302030405060708L)
                    .handle(0x140B0C0D)
                    .resource("orders/é")
                    .limit();
        });
        messages.put(
                "SyncedPosition",
                (buffer, header) -> new SyncedPositionEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .count(0x1102030405060708L)
                        .position(0x1202030405060708L)
                        .fileOffset(0x1302030405060708L)
                        .limit());
    }

    private static void addReclaims(final Map<String, MessageWriter> messages) {
        messages.put("FenceReclaimed", (buffer, header) -> {
            final FenceReclaimedEncoder reclaimed = new FenceReclaimedEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(reclaimed.head());
            return reclaimed.token(0x1102030405060708L).limit();
        });
        messages.put("ReclaimEntry", (buffer, header) -> {
            final ReclaimEntryEncoder entry = new ReclaimEntryEncoder().wrapAndApplyHeader(buffer, 0, header);
            entry.head().fileOffset(0x0102030405060708L).syncedOffset(0x0202030405060708L);
            return entry.token(0x1102030405060708L).handle(0x120B0C0D).limit();
        });
    }

    private static void addOffsets(final Map<String, MessageWriter> messages) {
        messages.put("RecordAppended", (buffer, header) -> {
            final RecordAppendedEncoder appended = new RecordAppendedEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(appended.head());
            return appended.token(0x1102030405060708L)
                    .sequence(0x1202030405060708L)
                    .payloadCrc(0xF5F2F3F4L)
                    .batchIndex(0x0102)
                    .batchCount(0x0304)
                    .flags((short) 5)
                    .putPayload(PAYLOAD, 0, PAYLOAD.length)
                    .limit();
        });
        messages.put("ResourceTrimmed", (buffer, header) -> {
            final ResourceTrimmedEncoder trimmed = new ResourceTrimmedEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(trimmed.head());
            return trimmed.token(0x1102030405060708L)
                    .offsetBefore(0x1202030405060708L)
                    .limit();
        });
        messages.put("OffsetsAssigned", (buffer, header) -> {
            final OffsetsAssignedEncoder assigned = new OffsetsAssignedEncoder().wrapAndApplyHeader(buffer, 0, header);
            fill(assigned.head());
            return assigned.token(0x1102030405060708L)
                    .offsetTrimmed(0x1202030405060708L)
                    .offsetNext(0x1302030405060708L)
                    .incarnation(0x1402030405060708L)
                    .limit();
        });
    }

    private static void addCheckpoint(final Map<String, MessageWriter> messages) {
        messages.put(
                "Checkpoint",
                (buffer, header) -> new CheckpointEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .journalId(0x1102030405060708L)
                        .generationLast(0x1202030405060708L)
                        .generation(0x1302030405060708L)
                        .position(0x1402030405060708L)
                        .locator(0x1502030405060708L)
                        .syncedPosition(0x1602030405060708L)
                        .entryOffset(0x1702030405060708L)
                        .floor(0x1802030405060708L)
                        .crc(0xF1F2F3F4L)
                        .resources(0x180B0C0D)
                        .format(2)
                        .numbered((short) 1)
                        .putMagic(MAGIC, 0)
                        .limit());
        messages.put(
                "ResourceEntry",
                (buffer, header) -> new ResourceEntryEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .token(0x1102030405060708L)
                        .clientId(0x1202030405060708L)
                        .seal(0x1302030405060708L)
                        .lastToken(0x1402030405060708L)
                        .lastSequence(0x1502030405060708L)
                        .lastGeneration(0x1602030405060708L)
                        .lastPosition(0x1702030405060708L)
                        .lastLocator(0x1802030405060708L)
                        .lastPayloadCrc(0xF1F2F3F4L)
                        .runningCrc(0xE1E2E3E4L)
                        .handle(0x190B0C0D)
                        .journaled((short) 1)
                        .reclaimJournaled((short) 1)
                        .reclaimedToken(0x1A02030405060708L)
                        .kept((short) 1)
                        .offsetTrimmed(0x1B02030405060708L)
                        .offsetNext(0x1C02030405060708L)
                        .incarnation(0x1D02030405060708L)
                        .resource("orders/é")
                        .limit());
    }

    /** Writes one message with fixed values; returns where it ends. */
    private interface MessageWriter {
        int write(UnsafeBuffer buffer, MessageHeaderEncoder header);
    }
}
