package io.fencegate.verification.container;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs a {@link ContainerLaunch} as a {@link Program}. */
public final class Container {
    /** The user and group of the image. */
    public static final int USER = 10001;

    private final ContainerLaunch launch;
    private final Path directory;

    Container(final ContainerLaunch launch, final Path directory) {
        this.launch = launch;
        this.directory = directory;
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
        final List<String> command = launch.exec(processOne(container).pid(), List.of(arguments));
        return Program.start(new ProcessBuilder(command), directory);
    }

    public Container environment(final Map<String, String> variables) {
        launch.environment(variables);
        return this;
    }

    /** Mounts a directory or a file, such as {@code /etc/hosts}. */
    public Container mount(final Path source, final String target, final boolean isReadOnly) {
        launch.mount(source, target, isReadOnly);
        return this;
    }

    /** Replaces the image's user, like {@code runAsUser}, {@code runAsGroup} and {@code fsGroup}. */
    public Container user(final long userId, final long groupId, final long otherGroupId) {
        launch.user(userId, groupId, otherGroupId);
        return this;
    }

    public Container hostname(final String name) {
        launch.hostname(name);
        return this;
    }

    public Container entrypoint(final List<String> command) {
        launch.entrypoint(command);
        return this;
    }

    /** Shares the network of a container that has started. */
    public Container networkOf(final Program other) {
        launch.through(List.of("nsenter", "--net=/proc/" + processOne(other).pid() + "/ns/net"));
        return this;
    }

    /** Starts the entry point with these arguments. A container may be started many times. */
    public Program start(final String... arguments) throws IOException {
        return Program.start(new ProcessBuilder(command(List.of(arguments))), directory);
    }

    /** Returns the command line that runs the container. Its only child becomes process 1. */
    public List<String> command(final List<String> arguments) {
        return launch.command(arguments);
    }
}
