package io.fencegate.journal.index.segment;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import org.agrona.CloseHelper;

/** Keeps the most recently read files open. Allocates only when it opens one. */
final class OpenFiles implements AutoCloseable {
    private static final int FILES_MAX = 32;
    private static final float LOAD_FACTOR = 0.5f;

    /** The least recently used first. */
    private final Map<Path, FileChannel> channels = new LinkedHashMap<>(FILES_MAX, LOAD_FACTOR, true);

    FileChannel channel(final Path path) throws IOException {
        FileChannel channel = channels.get(path);
        if (channel == null) {
            if (channels.size() == FILES_MAX) {
                close(channels.keySet().iterator().next());
            }
            channel = FileChannel.open(path, StandardOpenOption.READ);
            channels.put(path, channel);
        }
        return channel;
    }

    void close(final Path path) {
        CloseHelper.quietClose(channels.remove(path));
    }

    /** Closes all files. They are opened again when they are read. */
    @Override
    public void close() {
        CloseHelper.quietCloseAll(channels.values());
        channels.clear();
    }
}
