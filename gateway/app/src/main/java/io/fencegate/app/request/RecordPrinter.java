package io.fencegate.app.request;

import io.fencegate.app.cli.Formats;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Progress;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.LastRecord;
import io.fencegate.client.RecordView;
import io.fencegate.client.replay.ReplayedRecord;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import org.agrona.DirectBuffer;
import tools.jackson.databind.node.ObjectNode;

/** Prints the records of {@code fencegate read}, as payloads or as JSON. Runs on the main thread. */
final class RecordPrinter {
    private static final int RECORDS_PER_FLUSH = 256;

    private final Terminal terminal;
    private final Progress progress;
    private final String name;
    private final boolean isJson;
    private final boolean isRaw;
    private int unflushed;
    private boolean hasPrinted;
    private boolean isInSnapshot;

    RecordPrinter(
            final Terminal terminal,
            final Progress progress,
            final String name,
            final boolean isJson,
            final boolean isRaw) {
        this.terminal = terminal;
        this.progress = progress;
        this.name = name;
        this.isJson = isJson;
        this.isRaw = isRaw;
    }

    void print(final LastRecord last) {
        final ObjectNode json =
                isJson ? identity(last.token(), last.sequence(), last.generation(), last.position()) : null;
        print(json, last.payload(), last.offset());
    }

    void print(final ReplayedRecord record) {
        final byte[] payload = bytesOf(record.payload());
        final ObjectNode json = isJson
                ? identity(record.token(), record.sequence(), record.generation(), record.position())
                        .put("time", timeOf(record.timestampNs()))
                : null;
        if (!record.isDeletion()) {
            print(json, payload, record.offset());
        } else if (json != null) {
            print(json.put("deleted", true), payload, record.offset());
        } else {
            terminal.printNotice("the resource was deleted: position=" + record.position());
        }
    }

    /** A snapshot is not text, so only JSON has its chunks. */
    void print(final RecordView record) {
        final boolean isChunk = record.isSnapshotChunk();
        if (isJson) {
            final ObjectNode json = identity(record.token(), record.sequence(), record.generation(), record.position())
                    .put("time", timeOf(record.timestampNs()))
                    .put("bookmark", record.bookmark().toString());
            print(isChunk ? json.put("snapshot", true) : json, bytesOf(record.payload()), record.offset());
        } else if (!isChunk) {
            print(null, bytesOf(record.payload()), record.offset());
        } else if (!isInSnapshot || record.isSnapshotStart()) {
            progress.close();
            terminal.printNotice("skipping a snapshot, which only --json prints: offset=" + record.offset());
        }
        isInSnapshot = isChunk;
    }

    private static byte[] bytesOf(final DirectBuffer payload) {
        final byte[] bytes = new byte[payload.capacity()];
        payload.getBytes(0, bytes);
        return bytes;
    }

    private static String timeOf(final long timestampNs) {
        return Instant.ofEpochSecond(0, timestampNs).toString();
    }

    private ObjectNode identity(final long token, final long sequence, final long generation, final long position) {
        return Formats.putToken(Json.object().put("verdict", "FOUND").put("resource", name), token)
                .put("sequence", sequence)
                .put("generation", generation)
                .put("position", position);
    }

    private void print(final ObjectNode json, final byte[] payload, final long offset) {
        if (!hasPrinted) {
            hasPrinted = true;
            progress.close();
        }
        if (json != null) {
            withPayload(json, payload);
            terminal.out().println(offset < 0 ? json : json.put("offset", offset));
        } else {
            terminal.out().write(payload, 0, payload.length);
            if (!isRaw) {
                terminal.out().write('\n');
            }
        }
        if (++unflushed == RECORDS_PER_FLUSH) {
            unflushed = 0;
            terminal.flush();
        }
    }

    private static ObjectNode withPayload(final ObjectNode json, final byte[] payload) {
        json.put("length", payload.length);
        try {
            return json.put(
                    "payload",
                    StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(payload))
                            .toString());
        } catch (final CharacterCodingException noText) {
            return json.put("payloadBase64", Base64.getEncoder().encodeToString(payload));
        }
    }
}
