package io.fencegate.codecs;

import static io.fencegate.codecs.GoldenBytes.PAYLOAD;

import io.fencegate.codecs.wire.ReplayBegunEncoder;
import io.fencegate.codecs.wire.ReplayEncoder;
import io.fencegate.codecs.wire.ReplayEndedEncoder;
import io.fencegate.codecs.wire.ReplayOffsetEncoder;
import io.fencegate.codecs.wire.ReplayProgressEncoder;
import io.fencegate.codecs.wire.ReplayedRecordEncoder;
import java.util.Map;

/** The messages of a replay, with fixed values. */
final class ReplayMessages {
    private ReplayMessages() {}

    static void addTo(final Map<String, MessageWriter> messages) {
        messages.put(
                "Replay",
                (buffer, header) -> new ReplayEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .clientId(0x1102030405060708L)
                        .position(0x1202030405060708L)
                        .token(0x1302030405060708L)
                        .sequence(0x1402030405060708L)
                        .following((short) 1)
                        .resource("orders/é")
                        .encodedLength());
        messages.put(
                "ReplayBegun",
                (buffer, header) -> new ReplayBegunEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .journalId(0x1102030405060708L)
                        .generation(0x1202030405060708L)
                        .encodedLength());
        messages.put(
                "ReplayedRecord",
                (buffer, header) -> new ReplayedRecordEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .token(0x1102030405060708L)
                        .sequence(0x1202030405060708L)
                        .generation(0x1302030405060708L)
                        .position(0x1402030405060708L)
                        .timestampNs(0x1502030405060708L)
                        .payloadCrc(0xF7F2F3F4L)
                        .putPayload(PAYLOAD, 0, PAYLOAD.length)
                        .encodedLength());
        messages.put(
                "ReplayProgress",
                (buffer, header) -> new ReplayProgressEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .position(0x1102030405060708L)
                        .positionEnd(0x1202030405060708L)
                        .generationTrimmed(0x1302030405060708L)
                        .encodedLength());
        messages.put(
                "ReplayOffset",
                (buffer, header) -> new ReplayOffsetEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .recordOffset(0x1102030405060708L)
                        .isHistoryMissing((short) 1)
                        .encodedLength());
        messages.put(
                "ReplayEnded",
                (buffer, header) -> new ReplayEndedEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .positionFirst(0x1102030405060708L)
                        .verdict((short) 23)
                        .encodedLength());
    }
}
