package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.codecs.WireLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** Collects the records of {@code write --atomic}, and refuses the input as soon as it exceeds a batch's limits. */
final class AtomicInput {
    private final List<byte[]> records = new ArrayList<>();
    private final ObjectNode refusal;
    private final String resource;
    private int length;

    /** {@code refusal} has the JSON fields of a refusal, to which the exceeded limit is added. */
    AtomicInput(final String resource, final ObjectNode refusal) {
        this.resource = resource;
        this.refusal = refusal;
    }

    List<byte[]> readLines(final LineBatches lines) throws IOException {
        while (lines.nextBatch()) {
            while (lines.hasNext()) {
                add(lines.nextCopy(), "line=" + (records.size() + 1));
            }
        }
        lines.checkEnd(resource, records.size() + 1, "nothing was written");
        if (lines.isLineTooLong()) {
            throw tooLong("line=" + (records.size() + 1));
        }
        return records;
    }

    List<byte[]> readFiles(final List<Path> files) throws IOException {
        for (final Path file : files) {
            try (InputStream in = Files.newInputStream(file)) {
                add(in.readNBytes(WireLimits.PAYLOAD_LENGTH_MAX + 1), "file=" + file);
            }
        }
        return records;
    }

    private void add(final byte[] record, final String where) {
        if (record.length > WireLimits.PAYLOAD_LENGTH_MAX) {
            throw tooLong(where);
        }
        if (records.size() == WireLimits.BATCH_COUNT_MAX) {
            throw tooLarge("the batch has too many records", where, "batchCountMax", WireLimits.BATCH_COUNT_MAX);
        }
        if (length + record.length > WireLimits.BATCH_LENGTH_MAX) {
            throw tooLarge("the batch has too many bytes", where, "batchLengthMax", WireLimits.BATCH_LENGTH_MAX);
        }
        records.add(record);
        length += record.length;
    }

    private CommandException tooLong(final String where) {
        return refused(
                "a record is too long",
                where,
                "payloadLengthMax",
                WireLimits.PAYLOAD_LENGTH_MAX,
                "split that record into shorter ones");
    }

    private CommandException tooLarge(final String problem, final String where, final String limit, final int max) {
        return refused(problem, where, limit, max, "split the input into several batches");
    }

    private CommandException refused(
            final String problem, final String where, final String limit, final int max, final String advice) {
        return new CommandException(
                ExitCode.REFUSED,
                "TOO_LARGE: " + problem + ": resource=" + resource + " " + where + " " + limit + "=" + max
                        + "; nothing was written; " + advice,
                refusal.put(limit, max));
    }
}
