package io.fencegate.verification.container;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs a command of an {@link Image} as a container engine would: as process 1 of new mount, PID, UTS and IPC
 * namespaces, as the image's user, with its environment, and on a read-only root. Like Docker's, {@code /dev/shm} has
 * 64 MiB unless a volume replaces it. The network has only loopback unless {@link #through} joins another.
 */
public final class Container {
    /** The user and group of the image. */
    public static final int USER = 10001;

    private static final String SET_UP = """
            set -e
            mount --bind "$root" "$root"
            mount -o remount,bind,ro "$root"
            mount -t proc proc "$root/proc"
            mount --rbind /sys "$root/sys"
            mount -t tmpfs -o mode=755 dev "$root/dev"
            mkdir "$root/dev/shm"
            mount -t tmpfs -o size=64m,noexec shm "$root/dev/shm"
            for device in null zero random urandom; do
                : >"$root/dev/$device"
                mount --bind /dev/$device "$root/dev/$device"
            done
            ln -s /proc/self/fd "$root/dev/fd"
            ln -s fd/0 "$root/dev/stdin"
            """;

    private final Image image;
    private final Path directory;
    private final Map<String, String> environment = new LinkedHashMap<>();
    private final List<Volume> volumes = new ArrayList<>();
    private List<String> entrypoint;
    private List<String> prefix = List.of("unshare", "--net", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh");
    private String hostname = "container";

    private record Volume(Path source, String target, boolean isReadOnly) {}

    Container(final Image image, final Path directory) {
        this.image = image;
        this.directory = directory;
        entrypoint = image.config("Entrypoint");
        for (final String variable : image.config("Env")) {
            final String[] parts = variable.split("=", 2);
            environment.put(parts[0], parts[1]);
        }
    }

    /** Creates a directory that belongs to the image's user. */
    public static Path newVolume(final Path directory) throws IOException {
        Files.createDirectories(directory);
        Files.setAttribute(directory, "unix:uid", USER);
        Files.setAttribute(directory, "unix:gid", USER);
        return directory;
    }

    /** Returns process 1 of a container that has started. Its {@code destroy} sends SIGTERM. */
    public static ProcessHandle processOne(final Program container) {
        return container.process().children().findFirst().orElseThrow(() -> new AssertionError("ended: " + container));
    }

    /** Runs a command in a container that has started, with its environment, like {@code docker exec}. */
    public Program exec(final Program container, final String... arguments) throws IOException {
        final List<String> command = new ArrayList<>(
                List.of("nsenter", "--target=" + processOne(container).pid()));
        command.addAll(
                List.of("--all", "--root", "--wd", "--setuid=" + USER, "--setgid=" + USER, "/usr/bin/env", "-i"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of(arguments));
        return Program.start(new ProcessBuilder(command), directory);
    }

    public Container environment(final Map<String, String> variables) {
        environment.putAll(variables);
        return this;
    }

    /** Mounts a directory or a file, such as {@code /etc/hosts}. */
    public Container mount(final Path source, final String target, final boolean isReadOnly) {
        volumes.add(new Volume(source, target, isReadOnly));
        return this;
    }

    public Container hostname(final String name) {
        hostname = name;
        return this;
    }

    public Container entrypoint(final List<String> command) {
        entrypoint = command;
        return this;
    }

    /** Starts through a command that chooses the network and then execs its arguments, such as {@code nsenter}. */
    public Container through(final List<String> command) {
        prefix = command;
        return this;
    }

    /** Shares the network of a container that has started. */
    public Container networkOf(final Program other) {
        return through(List.of("nsenter", "--net=/proc/" + processOne(other).pid() + "/ns/net"));
    }

    /** Starts the entry point with these arguments. A container may be started many times. */
    public Program start(final String... arguments) throws IOException {
        return Program.start(new ProcessBuilder(command(List.of(arguments))), directory);
    }

    /** Returns the command line that runs the container. Its only child becomes process 1. */
    public List<String> command(final List<String> arguments) throws IOException {
        final StringBuilder script = new StringBuilder("root=" + quote(image.rootfs()) + "\n" + SET_UP);
        script.append("printf %s " + quote(hostname) + " >/proc/sys/kernel/hostname\n");
        for (final Volume volume : volumes) {
            final String target = quote(mountPoint(volume));
            script.append("mount --bind " + quote(volume.source) + " " + target + "\n");
            if (volume.isReadOnly) {
                script.append("mount -o remount,bind,ro " + target + "\n");
            }
        }
        final String[] user = image.config("User").get(0).split(":");
        script.append("exec setpriv --no-new-privs unshare --root=\"$root\" --setuid=" + user[0] + " --setgid="
                + user[1] + " --wd=" + quote(image.config("WorkingDir").get(0)) + " /usr/bin/env -i \"$@\"");

        final List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of("unshare", "--mount", "--pid", "--uts", "--ipc", "--fork"));
        command.addAll(List.of("sh", "-c", script.toString(), "container", "HOSTNAME=" + hostname));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(entrypoint);
        command.addAll(arguments);
        return command;
    }

    /** Creates the mount point in the root file system, as an engine does before it makes that read-only. */
    private Path mountPoint(final Volume volume) throws IOException {
        final Path point = image.rootfs().resolve(volume.target.substring(1));
        if (Files.isDirectory(volume.source)) {
            return Files.createDirectories(point);
        }
        Files.createDirectories(point.getParent());
        return Files.exists(point) ? point : Files.write(point, new byte[0]);
    }

    private static String quote(final Object text) {
        return "'" + text.toString().replace("'", "'\\''") + "'";
    }
}
