package io.fencegate.codecs;

import static io.fencegate.codecs.GoldenBytes.PAYLOAD;

import io.fencegate.codecs.wire.AppendEncoder;
import io.fencegate.codecs.wire.FetchEncoder;
import io.fencegate.codecs.wire.FetchedEncoder;
import io.fencegate.codecs.wire.LastRecordWithOffsetEncoder;
import io.fencegate.codecs.wire.ListResourcesEncoder;
import io.fencegate.codecs.wire.OpenAndWriteEncoder;
import io.fencegate.codecs.wire.OpenedAndWrittenEncoder;
import io.fencegate.codecs.wire.OpenedWithOffsetsEncoder;
import io.fencegate.codecs.wire.ResourcesEncoder;
import io.fencegate.codecs.wire.TrimEncoder;
import io.fencegate.codecs.wire.TrimmedEncoder;
import io.fencegate.codecs.wire.UseOffsetsEncoder;
import java.util.Map;

/** The messages for offsets, batches, trims, fetches and lists, with fixed values. */
final class OffsetMessages {
    private OffsetMessages() {}

    static void addTo(final Map<String, MessageWriter> messages) {
        addRequests(messages);
        addSessionResponses(messages);
        addReadResponses(messages);
        addOpenAndWrite(messages);
    }

    private static void addOpenAndWrite(final Map<String, MessageWriter> messages) {
        messages.put(
                "OpenAndWrite",
                (buffer, header) -> new OpenAndWriteEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .correlationId(0x1102030405060708L)
                        .token(0x1202030405060708L)
                        .clientId(0x1302030405060708L)
                        .seal(0x1402030405060708L)
                        .offsetExpected(0x1502030405060708L)
                        .resource("orders/é")
                        .putRecords(PAYLOAD, 0, PAYLOAD.length)
                        .encodedLength());
        messages.put(
                "OpenedAndWritten",
                (buffer, header) -> new OpenedAndWrittenEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .correlationId(0x1102030405060708L)
                        .token(0x1202030405060708L)
                        .sequenceLast(0x1302030405060708L)
                        .generation(0x1402030405060708L)
                        .position(0x1502030405060708L)
                        .offsetBase(0x1602030405060708L)
                        .handle(0x170B0C0D)
                        .runningCrc(0xF8F2F3F4L)
                        .encodedLength());
    }

    private static void addRequests(final Map<String, MessageWriter> messages) {
        messages.put(
                "UseOffsets",
                (buffer, header) -> new UseOffsetsEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .encodedLength());
        messages.put(
                "Append",
                (buffer, header) -> new AppendEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .token(0x1102030405060708L)
                        .sequence(0x1202030405060708L)
                        .offsetExpected(0x1302030405060708L)
                        .handle(0x140B0C0D)
                        .length(0x150B0C0D)
                        .count(0x160E)
                        .index(0x170E)
                        .flags((short) 7)
                        .putRecords(PAYLOAD, 0, PAYLOAD.length)
                        .encodedLength());
        messages.put(
                "Trim",
                (buffer, header) -> new TrimEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .correlationId(0x1102030405060708L)
                        .token(0x1202030405060708L)
                        .sequence(0x1302030405060708L)
                        .offsetBefore(0x1402030405060708L)
                        .handle(0x150B0C0D)
                        .encodedLength());
        messages.put(
                "Fetch",
                (buffer, header) -> new FetchEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .correlationId(0x1102030405060708L)
                        .recordOffset(0x1202030405060708L)
                        .incarnation(0x1302030405060708L)
                        .generationLast(0x1402030405060708L)
                        .positionLast(0x1502030405060708L)
                        .lengthMax(0x160B0C0D)
                        .countMax(0x170B0C0D)
                        .waitMs(0x180B0C0D)
                        .flags((short) 8)
                        .resource("orders/é")
                        .encodedLength());
        messages.put(
                "ListResources",
                (buffer, header) -> new ListResourcesEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .correlationId(0x1102030405060708L)
                        .countMax(0x120B0C0D)
                        .partitionIndex(0x130E)
                        .partitionCount(0x140E)
                        .prefix("orders/")
                        .after("orders/é")
                        .encodedLength());
    }

    private static void addSessionResponses(final Map<String, MessageWriter> messages) {
        messages.put(
                "OpenedWithOffsets",
                (buffer, header) -> new OpenedWithOffsetsEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .correlationId(0x1102030405060708L)
                        .token(0x1202030405060708L)
                        .sequenceLast(0x1302030405060708L)
                        .lastToken(0x1402030405060708L)
                        .lastSequence(0x1502030405060708L)
                        .lastGeneration(0x1602030405060708L)
                        .lastPosition(0x1702030405060708L)
                        .offsetBase(0x1802030405060708L)
                        .handle(0x190B0C0D)
                        .runningCrc(0xF7F2F3F4L)
                        .encodedLength());
        messages.put(
                "LastRecordWithOffset",
                (buffer, header) -> new LastRecordWithOffsetEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .correlationId(0x1102030405060708L)
                        .token(0x1202030405060708L)
                        .sequence(0x1302030405060708L)
                        .generation(0x1402030405060708L)
                        .position(0x1502030405060708L)
                        .recordOffset(0x1602030405060708L)
                        .handle(0x170B0C0D)
                        .payloadCrc(0xF7F2F3F4L)
                        .putPayload(PAYLOAD, 0, PAYLOAD.length)
                        .encodedLength());
        messages.put(
                "Trimmed",
                (buffer, header) -> new TrimmedEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .correlationId(0x1102030405060708L)
                        .fenceToken(0x1202030405060708L)
                        .fenceClientId(0x1302030405060708L)
                        .offsetNext(0x1402030405060708L)
                        .verdict((short) 4)
                        .encodedLength());
    }

    private static void addReadResponses(final Map<String, MessageWriter> messages) {
        messages.put(
                "Fetched",
                (buffer, header) -> new FetchedEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .correlationId(0x1102030405060708L)
                        .journalId(0x1202030405060708L)
                        .generation(0x1302030405060708L)
                        .incarnation(0x1402030405060708L)
                        .offsetFirst(0x1502030405060708L)
                        .offsetNext(0x1602030405060708L)
                        .recordOffset(0x1702030405060708L)
                        .count(0x180B0C0D)
                        .verdict((short) 8)
                        .putRecords(PAYLOAD, 0, PAYLOAD.length)
                        .encodedLength());
        messages.put(
                "Resources",
                (buffer, header) -> new ResourcesEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .correlationId(0x1102030405060708L)
                        .verdict((short) 1)
                        .hasMore((short) 2)
                        .putEntries(PAYLOAD, 0, PAYLOAD.length)
                        .encodedLength());
    }
}
