package io.fencegate.verification.container;

import io.fencegate.verification.harness.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the command line that runs an {@link OciImage} as a container engine would: as process 1 of new mount, PID, UTS
 * and IPC namespaces, as the image's user, with its environment, and on a read-only root. Like Docker's, {@code /dev/shm}
 * has 64 MiB unless a volume replaces it. The network has only loopback unless {@link #through} joins another. Not
 * thread-safe.
 */
public final class ContainerLaunch {
    private static final String SET_UP = """
            set -e
            umask 022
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

    private final OciImage image;
    private final Map<String, String> environment = new LinkedHashMap<>();
    private final List<Volume> volumes = new ArrayList<>();
    private List<String> entrypoint;
    private List<String> prefix = List.of("unshare", "--net", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh");
    private String hostname = "container";
    private String user;
    private String group;
    private String otherGroup = "";

    private record Volume(Path source, String target, boolean isReadOnly) {}

    /** Starts from the image's configuration. */
    public ContainerLaunch(final OciImage image) {
        this.image = image;
        entrypoint = image.config("Entrypoint");
        for (final String variable : image.config("Env")) {
            final String[] parts = variable.split("=", 2);
            environment.put(parts[0], parts[1]);
        }
        final String[] ids = image.config("User").get(0).split(":");
        user = ids[0];
        group = ids[1];
    }

    /** Adds or replaces environment variables. */
    public ContainerLaunch environment(final Map<String, String> variables) {
        environment.putAll(variables);
        return this;
    }

    /** Mounts a directory or a file, such as {@code /etc/hosts}. */
    public ContainerLaunch mount(final Path source, final String target, final boolean isReadOnly) {
        volumes.add(new Volume(source, target, isReadOnly));
        return this;
    }

    /** Sets the host name. */
    public ContainerLaunch hostname(final String name) {
        hostname = name;
        return this;
    }

    /** Replaces the image's entry point. */
    public ContainerLaunch entrypoint(final List<String> command) {
        entrypoint = command;
        return this;
    }

    /** Replaces the image's user and group, and adds a supplementary group. */
    public ContainerLaunch user(final long userId, final long groupId, final long otherGroupId) {
        user = Long.toString(userId);
        group = Long.toString(groupId);
        otherGroup = Long.toString(otherGroupId);
        return this;
    }

    /** Starts through a command that chooses the network and then execs its arguments, such as {@code nsenter}. */
    public ContainerLaunch through(final List<String> command) {
        prefix = command;
        return this;
    }

    /** Returns the command line that runs the entry point with arguments. Its only child becomes process 1. */
    public List<String> command(final List<String> arguments) {
        final StringBuilder script = new StringBuilder("root=" + Shell.quote(image.rootfs()) + "\n" + SET_UP);
        script.append("printf %s " + Shell.quote(hostname) + " >/proc/sys/kernel/hostname\n");
        for (final Volume volume : volumes) {
            final String target = Shell.quote(mountPoint(volume));
            script.append("mount --bind " + Shell.quote(volume.source) + " " + target + "\n");
            if (volume.isReadOnly) {
                script.append("mount -o remount,bind,ro " + target + "\n");
            }
        }
        script.append("exec \"$@\"");

        final List<String> command = new ArrayList<>(prefix);
        command.addAll(List.of("unshare", "--mount", "--pid", "--uts", "--ipc", "--fork"));
        command.addAll(List.of("sh", "-c", script.toString(), "container"));
        command.addAll(enterRoot());
        command.addAll(entrypoint);
        command.addAll(arguments);
        return command;
    }

    /** Returns the command line that runs a program beside the container's process 1, like {@code kubectl exec}. */
    public List<String> exec(final long pid, final List<String> program) {
        final List<String> command =
                new ArrayList<>(List.of("nsenter", "--target=" + pid, "--mount", "--pid", "--uts", "--ipc", "--net"));
        command.addAll(enterRoot());
        command.addAll(program);
        return command;
    }

    private List<String> enterRoot() {
        final List<String> command = new ArrayList<>(List.of(
                "setpriv",
                "--no-new-privs",
                "chroot",
                "--userspec=+" + user + ":+" + group,
                "--groups=" + otherGroup,
                image.rootfs().toString(),
                "/usr/bin/env",
                "--ignore-environment",
                "--chdir=" + image.config("WorkingDir").get(0),
                "HOSTNAME=" + hostname));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        return command;
    }

    /** Creates the mount point in the root file system, as an engine does before it makes that read-only. */
    private Path mountPoint(final Volume volume) {
        final Path point = image.rootfs().resolve(volume.target.substring(1));
        try {
            if (Files.isDirectory(volume.source)) {
                return Files.createDirectories(point);
            }
            Files.createDirectories(point.getParent());
            return Files.exists(point) ? point : Files.write(point, new byte[0]);
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
