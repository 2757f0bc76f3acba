package io.fencegate.client.takeover;

import io.fencegate.client.log.LogRecord;
import io.fencegate.client.session.reader.RecordQueue;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Converts between the application's records and the library's. */
public final class LogRecords {
    private LogRecords() {}

    /** Copies a queue's current record. */
    public static LogRecord copyOf(final RecordQueue record, final long timestampNs) {
        final byte[] payload = new byte[record.payloadLength()];
        record.buffer().getBytes(record.payloadOffset(), payload);
        return new LogRecord(record.offset(), record.token(), timestampNs, record.isLastOfBatch(), payload);
    }

    /** Encodes text as UTF-8. */
    public static List<byte[]> payloadsOf(final String... records) {
        return Arrays.stream(records)
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
    }
}
