package io.fencegate.verification.flips;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A folder's files, held in memory without the zeros at their ends, so that it is written again and again in no time.
 * What is in it is never changed: a damaged one is another.
 *
 * <p>Immutable but for who holds its arrays; one thread.
 *
 * @param files by their path in the folder
 */
record DirectoryImage(Map<String, Content> files) {
    private static final String WRITERS = "writer.";

    /**
     * One file.
     *
     * @param bytes up to the last one that is not zero
     * @param length of the file
     */
    record Content(byte[] bytes, long length) {}

    /** Reads a folder, but for what tells of its writer: a copy has none. */
    static DirectoryImage of(final Path root) throws IOException {
        final Map<String, Content> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root)) {
            for (final Path path : paths.filter(Files::isRegularFile).toList()) {
                if (!path.getFileName().toString().startsWith(WRITERS)) {
                    files.put(root.relativize(path).toString(), trim(Files.readAllBytes(path)));
                }
            }
        }
        return new DirectoryImage(files);
    }

    private static Content trim(final byte[] bytes) {
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) {
            end--;
        }
        return new Content(Arrays.copyOf(bytes, end), bytes.length);
    }

    /** The same but for one file. @param name of it @param content null: it is missing */
    DirectoryImage with(final String name, final Content content) {
        final Map<String, Content> changed = new TreeMap<>(files);
        if (content == null) {
            changed.remove(name);
        } else {
            changed.put(name, content);
        }
        return new DirectoryImage(changed);
    }

    /** Writes it. @param root which does not exist */
    void write(final Path root) throws IOException {
        for (final Map.Entry<String, Content> file : files.entrySet()) {
            final Path path = root.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            try (FileChannel channel =
                    FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                final Content content = file.getValue();
                for (final ByteBuffer bytes = ByteBuffer.wrap(content.bytes()); bytes.hasRemaining(); ) {
                    channel.write(bytes);
                }
                if (content.length() > content.bytes().length) {
                    channel.write(ByteBuffer.allocate(1), content.length() - 1);
                }
            }
        }
    }
}
