package io.fencegate.verification.powercut;

import io.fencegate.assembly.output.CommandException;
import io.fencegate.assembly.output.ExitCode;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * A disk with an ext4 file system on it, whose plug can be pulled. Needs a process that may mount.
 *
 * <pre>
 *   gateway ── ext4 ── loop device ── FUSE ── {@link DiskServer}, a process of its own
 * </pre>
 *
 * <p>One thread.
 */
final class PluggedDisk implements AutoCloseable {
    private static final long LENGTH = 1L << 30;

    private final Path server;
    private final Path files;
    private final Process process;

    /** Switches it on, and makes an empty file system. @param directory where it is mounted, which is empty */
    PluggedDisk(final Path directory) {
        server = directory.resolve("server");
        files = directory.resolve("files");
        final Path store = directory.resolve("store");
        try {
            for (final Path folder : List.of(server, files, store)) {
                Files.createDirectory(folder);
            }
            Shell.run("mount", "-t", "tmpfs", "store", store.toString());
            process = serve(store);
            Await.system(() -> Files.exists(server.resolve("disk")), "the simulated disk");
        } catch (final IOException failed) {
            throw new CommandException(ExitCode.USAGE, "cannot create the simulated disk: " + failed.getMessage());
        }
        Shell.run("mkfs.ext4", "-q", "-F", "-N", "4096", "-E", "nodiscard,lazy_itable_init=0", disk());
        mount();
    }

    /** The kernel finds its file system at the other end of the server's standard input. */
    private Process serve(final Path store) throws IOException {
        final List<String> command = new ArrayList<>(List.of(
                "sh",
                "-c",
                "exec 0<>/dev/fuse && mount -i -t fuse -o fd=0,rootmode=40000,user_id=0,group_id=0 disk \"$0\" && exec"
                        + " \"$@\"",
                server.toString(),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(List.of(DiskServer.class.getName(), store.toString(), Long.toString(LENGTH)));
        return new ProcessBuilder(command)
                .redirectOutput(new File("/dev/null"))
                .redirectError(store.resolveSibling("server.log").toFile())
                .start();
    }

    /** Where the file system is mounted. @return a folder */
    Path files() {
        return files;
    }

    /**
     * Pulls the plug: from this instant on nothing comes to the disk. What its cache had not brought to the platter is
     * there or not, as the seed draws it.
     */
    void pull(final long seed) {
        order(Long.toString(seed));
    }

    /** From this instant on the disk answers every flush with an I/O error. */
    void wear() {
        order(DiskServer.WORN);
    }

    /** Fails each write that contains these bytes. The file system's own writes succeed, so it stays writable. */
    void refuse(final byte[] pattern) {
        order(DiskServer.REFUSE + HexFormat.of().formatHex(pattern));
    }

    /** Ends {@link #refuse}, and keeps the page cache. */
    void recover() {
        order(DiskServer.ON);
    }

    /** The machine starts again, once nobody uses the file system any more: ext4 recovers by its own journal. */
    void plugIn() {
        Await.system(() -> Shell.tryRun("umount", files.toString()), "the file system to unmount");
        order(DiskServer.ON);
        mount();
    }

    private void mount() {
        Await.system(() -> Shell.tryRun("mount", "-o", "loop", disk(), files.toString()), "a loop device");
    }

    private String disk() {
        return server.resolve("disk").toString();
    }

    private void order(final String order) {
        try {
            Files.writeString(server.resolve("power"), order);
        } catch (final IOException failed) {
            throw new CommandException(
                    ExitCode.IMPOSSIBLE, "cannot switch the simulated disk's power: " + failed.getMessage());
        }
    }

    @Override
    public void close() {
        Shell.tryRun("umount", "--lazy", files.toString());
        Shell.tryRun("umount", "--lazy", server.toString());
        process.destroyForcibly();
        Shell.tryRun("umount", "--lazy", server.resolveSibling("store").toString());
    }
}
