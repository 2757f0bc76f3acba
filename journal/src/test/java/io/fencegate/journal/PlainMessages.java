package io.fencegate.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * All messages of a journal's directory, found as {@code docs/spec/journal-format.md} says and without the journal's code. What differs from run
 * to run is left out: identity, salt, the time of a start, and the checksums that depend on them.
 */
final class PlainMessages {
    private static final int HEADER_LENGTH = 16;
    private static final int NOT_COMPLETE = 0x8000_0000;
    private static final int META_DATA = 0x4000_0000;
    private static final int LENGTH_MASK = 0x3FFF_FFFF;

    private final List<String> lines = new ArrayList<>();

    private PlainMessages() {}

    static List<String> of(final Path directory) throws IOException {
        final PlainMessages messages = new PlainMessages();
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                final String name = file.getFileName().toString();
                final ByteBuffer bytes =
                        ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
                messages.lines.add(directory.relativize(file).toString());
                if (name.endsWith(".cq4")) {
                    messages.addDocuments(bytes);
                } else if (name.startsWith("checkpoint-")) {
                    messages.addRow(bytes, 0);
                } else if (name.startsWith("fence-")) {
                    messages.add(bytes, 0);
                    messages.add(bytes, 512);
                    messages.add(bytes, 1024);
                    messages.addRow(bytes, 4096);
                } else {
                    messages.lines.remove(messages.lines.size() - 1);
                }
            }
        }
        return messages.lines;
    }

    private void addDocuments(final ByteBuffer bytes) {
        int at = 0;
        while (at + Integer.BYTES <= bytes.limit() && bytes.getInt(at) != 0 && (bytes.getInt(at) & NOT_COMPLETE) == 0) {
            final int document = bytes.getInt(at);
            if ((document & META_DATA) == 0) {
                add(bytes, at + Integer.BYTES);
            }
            at += Integer.BYTES + (document & LENGTH_MASK) + Integer.BYTES - 1 & -Integer.BYTES;
        }
    }

    private void addRow(final ByteBuffer bytes, final int begin) {
        int at = begin;
        while (at + HEADER_LENGTH <= bytes.limit() && bytes.getInt(at + 4) != 0) {
            add(bytes, at);
            at += bytes.getInt(at + 4) + Long.BYTES - 1 & -Long.BYTES;
        }
    }

    private void add(final ByteBuffer bytes, final int at) {
        final byte[] message = new byte[bytes.getInt(at + 4)];
        bytes.get(at, message);
        final int template = bytes.getShort(at + 10);
        final ByteBuffer lasting = ByteBuffer.wrap(message).putInt(0, 0);
        switch (template) {
            case 1 -> lasting.putInt(40, 0).putLong(32, 0).putLong(56, 0);
            case 2, 3, 4 -> lasting.putInt(40, 0);
            case 5 -> lasting.putLong(16, 0).putInt(36, 0);
            case 20 -> lasting.putLong(16, 0);
            case 24 -> lasting.putLong(16, 0).putInt(80, 0);
            default -> {}
        }
        lines.add(at + " " + template + " " + HexFormat.of().formatHex(message).replaceAll("(00){64,}", "…"));
    }
}
