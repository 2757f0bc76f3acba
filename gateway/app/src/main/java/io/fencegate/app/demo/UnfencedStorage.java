package io.fencegate.app.demo;

import io.fencegate.app.process.LineMessage;
import io.fencegate.core.grant.Grant;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import org.agrona.CloseHelper;

/**
 * A shared file, which cannot detect that a lease has ended. Like any program with an open file, a client continues at
 * the offset after its own last write.
 *
 * <p>Not thread-safe.
 */
final class UnfencedStorage implements DemoStorage {
    /** Equal lengths make an overwritten line easy to see. */
    private static final String LINE_FORMAT = "%-47s%n";

    private final RandomAccessFile file;

    UnfencedStorage(final String path) throws IOException {
        file = new RandomAccessFile(path, "rw");
    }

    @Override
    public LineMessage open(final Grant grant) throws IOException {
        file.seek(file.length());
        return LineMessage.of("opened");
    }

    @Override
    public LineMessage write(final String text) throws IOException {
        final long offset = file.getFilePointer();
        file.write(String.format(LINE_FORMAT, text).getBytes(StandardCharsets.UTF_8));
        return LineMessage.of("accepted").with("offset", offset);
    }

    @Override
    public void close() {
        CloseHelper.close(file);
    }
}
