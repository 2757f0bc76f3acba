package io.fencegate.verification.network;

import io.aeron.CncFileDescriptor;
import io.fencegate.assembly.config.Settings;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.host.Disk;
import io.fencegate.verification.harness.host.Network;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** One cluster member on its host, with a disk of its own. Not thread-safe. */
public final class Member extends SupervisedServer {
    private final int host;
    private final Path nodeDirectory;
    private final Path memory;
    private final Disk disk;

    Member(
            final Service service,
            final int host,
            final Path root,
            final List<String> launcher,
            final List<String> options,
            final Path images) {
        super(
                service.toString() + host,
                root.resolve("log"),
                command(service, host, root, launcher, options),
                List.of());
        this.host = host;
        disk = new Disk(root.resolve(toString()), images);
        nodeDirectory = disk.root().resolve(service + "/node" + host);
        memory = memory(root, toString());
        Shell.run("mkdir", "-p", memory.toString());
    }

    private static List<String> command(
            final Service service,
            final int host,
            final Path root,
            final List<String> launcher,
            final List<String> options) {
        final String name = service.toString() + host;
        final List<String> command = new ArrayList<>();
        // As under systemd, each member has its own session, which the kernel schedules as a group.
        command.add("setsid");
        command.addAll(Network.enter(host));
        final List<String> args = new ArrayList<>(List.of(
                "--node",
                Integer.toString(host),
                "--dir",
                root.resolve(name).toString(),
                "--set",
                Settings.MEMORY_DIRECTORY.name() + "=" + memory(root, name)));
        args.addAll(options);
        if (service == Service.GATEWAY) {
            // As in its unit, init precedes every start. The gateway then takes over the shell's process ID.
            final String script = "%1$s init \"$@\" >&2 && exec %1$s gateway \"$@\"".formatted(quote(launcher));
            command.addAll(List.of("sh", "-c", script, name));
        } else {
            command.addAll(launcher);
            command.add(service.toString());
        }
        command.addAll(args);
        return command;
    }

    private static String quote(final List<String> words) {
        return words.stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    /** Returns the number of the host, which is also the member's ID. */
    public int host() {
        return host;
    }

    /** Returns the disk. */
    public Disk disk() {
        return disk;
    }

    /** Returns the directory of the Raft log and snapshots. */
    public Path archive() {
        return nodeDirectory.resolve("archive");
    }

    /** Returns the journal of a gateway member. */
    public Path journal() {
        return nodeDirectory.resolve("journal");
    }

    /** Returns the directory of the member's media driver, which may not exist yet. */
    Path aeronDirectory() {
        return aeronDirectory(memory);
    }

    static Path aeronDirectory(final Path memory) {
        // A gateway's member checks in through a second driver, which is like a command's.
        final File[] found = memory.toFile()
                .listFiles(entry -> !entry.getName().startsWith("fencegate-command-")
                        && new File(entry, CncFileDescriptor.CNC_FILE).exists());
        return found == null || found.length == 0 ? memory : found[0].toPath();
    }

    private static Path memory(final Path root, final String name) {
        return root.resolve("memory").resolve(name);
    }
}
