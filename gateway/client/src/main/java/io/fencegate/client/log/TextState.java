package io.fencegate.client.log;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A state of text records. Its snapshot has each record's length and UTF-8 bytes, and then the length -1. */
final class TextState implements LogState {
    private static final int END = -1;

    private final Consumer<String> apply;
    private final Supplier<Stream<String>> snapshot;
    private final Runnable clear;

    TextState(final Consumer<String> apply, final Supplier<Stream<String>> snapshot, final Runnable clear) {
        this.apply = Objects.requireNonNull(apply, "apply");
        this.snapshot = Objects.requireNonNull(snapshot, "snapshot");
        this.clear = Objects.requireNonNull(clear, "clear");
    }

    @Override
    public void apply(final LogRecord record) {
        apply.accept(record.text());
    }

    @Override
    public void save(final DataOutputStream out) throws IOException {
        // Not iterator(), which buffers all that a flatMap yields for one element.
        try (Stream<String> records = snapshot.get()) {
            records.sequential().forEachOrdered(record -> write(record, out));
        }
        out.writeInt(END);
    }

    private static void write(final String record, final DataOutputStream out) {
        final byte[] bytes = record.getBytes(StandardCharsets.UTF_8);
        try {
            out.writeInt(bytes.length);
            out.write(bytes);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void load(final DataInputStream in) throws IOException {
        clear.run();
        for (int length = in.readInt(); length != END; length = in.readInt()) {
            final byte[] bytes = in.readNBytes(Math.max(0, length));
            if (bytes.length != length) {
                throw new IOException("the snapshot does not consist of text records: length=" + length);
            }
            apply.accept(new String(bytes, StandardCharsets.UTF_8));
        }
    }
}
