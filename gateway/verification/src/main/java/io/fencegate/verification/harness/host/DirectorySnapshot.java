package io.fencegate.verification.harness.host;

import io.fencegate.verification.harness.Shell;
import java.nio.file.Path;

/** An earlier state of a server's directory, which is kept beside it. Not thread-safe. */
public final class DirectorySnapshot {
    private final String directory;
    private final String contents;
    private final String inodes;

    /** Copies a directory that nobody writes to. */
    public DirectorySnapshot(final Path directory) {
        this.directory = directory.toString();
        contents = directory + ".snapshot";
        inodes = directory + ".inodes";
        Shell.run("cp", "-a", this.directory, contents);
        Shell.run("cp", "-al", this.directory, inodes);
    }

    /** Copies a directory that nobody writes to. The copy has no holes, so that a full disk cannot crash its server. */
    public static void copy(final Path from, final Path to) {
        Shell.run("cp", "-a", "--sparse=never", "--no-target-directory", from.toString(), to.toString());
    }

    /**
     * Puts the directory back, once.
     *
     * @param keepsInodes whether the files keep their identity, as with a volume's snapshot, or come back as copies
     */
    public void rollBack(final boolean keepsInodes) {
        Shell.run("rm", "-rf", directory);
        if (keepsInodes) {
            Shell.run("mv", inodes, directory);
        }
        copy(Path.of(contents), Path.of(directory));
        Shell.run("rm", "-rf", contents, inodes);
    }
}
