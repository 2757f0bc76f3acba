package io.fencegate.verification.network.host;

import io.aeron.CncFileDescriptor;
import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.config.Settings;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.server.Server;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One cluster member on its host, with a disk of its own and a supervisor that acts as its systemd unit does. Not thread-safe. */
public final class Member {
    /** RestartSec of the shipped units. */
    private static final long RESTART_DELAY_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long STOP_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final String name;
    private final int host;
    private final Path root;
    private final Path nodeDirectory;
    private final Disk disk;
    private final Server server = new Server(this::launch);
    private final List<String> command = new ArrayList<>();
    private final List<Integer> exits = new ArrayList<>();
    private List<String> firstStartOptions;
    private Set<ExitCode> toleratedExits = Set.of();
    private long exitedNs;
    private boolean isRestartDue;

    Member(
            final Service service,
            final int host,
            final Path root,
            final List<String> launcher,
            final List<String> options) {
        this.host = host;
        this.root = root;
        name = service.toString() + host;
        disk = new Disk(root.resolve(name));
        nodeDirectory = disk.root().resolve(service + "/node" + host);
        // As under systemd, each member has its own session, which the kernel schedules as a group.
        command.add("setsid");
        command.addAll(Network.enter(host));
        command.addAll(launcher);
        command.addAll(List.of(
                service.toString(),
                "--node",
                Integer.toString(host),
                "--dir",
                disk.root().toString(),
                "--set",
                Settings.MEMORY_DIRECTORY.name() + "=" + memory()));
        command.addAll(options);
        firstStartOptions = service == Service.GATEWAY && host == 0 ? List.of("--floor", "0") : List.of();
        Shell.run("mkdir", "-p", memory().toString());
    }

    private ChildProcess launch() {
        final List<String> all =
                Stream.concat(command.stream(), firstStartOptions.stream()).toList();
        firstStartOptions = List.of();
        isRestartDue = false;
        return ChildProcess.startCommand(name, root.resolve("log"), all);
    }

    /**
     * Restarts the member if it has exited with 6.
     *
     * @throws CommandException VIOLATION if it exited with any other code that is not tolerated
     */
    void supervise() {
        if (isRestartDue && System.nanoTime() - exitedNs > RESTART_DELAY_NS) {
            server.start();
        } else if (server.hasExited()) {
            final int code = server.process().exitCode();
            server.kill();
            exits.add(code);
            exitedNs = System.nanoTime();
            isRestartDue = code == ExitCode.LOST.code();
            if (!isRestartDue && toleratedExits.stream().noneMatch(exit -> exit.code() == code)) {
                throw new CommandException(
                        ExitCode.VIOLATION, name + " exited with " + code + "; its log ends: " + logTail());
            }
        }
    }

    /**
     * Sends SIGTERM and waits for the exit.
     *
     * @throws CommandException VIOLATION unless the member exits with 0 within the units' TimeoutStopSec
     */
    public void stop() {
        final long deadlineNs = System.nanoTime() + STOP_TIMEOUT_NS;
        ProcessHandle.of(server.process().pid()).ifPresent(ProcessHandle::destroy);
        Await.until(name + " to exit", () -> !server.isAlive() || System.nanoTime() - deadlineNs > 0);
        server.kill();
        if (server.process().exitCode() != 0) {
            throw new CommandException(
                    ExitCode.VIOLATION,
                    name + " exited with " + server.process().exitCode() + " after SIGTERM; its log ends: "
                            + logTail());
        }
    }

    /** Sets the exit codes after which the member stays down without failing the run. */
    public void tolerate(final ExitCode... codes) {
        toleratedExits = Set.of(codes);
    }

    /** Returns whether the member runs and has printed READY. */
    public boolean isReady() {
        try {
            return server.isAlive() && server.isReady();
        } catch (final CommandException justExited) {
            return false;
        }
    }

    /** Returns whether the member is down and its supervisor will not restart it. */
    public boolean isDown() {
        final boolean isAlive = server.isAlive();
        return !isAlive && !server.hasExited() && !isRestartDue;
    }

    /** Returns and forgets the codes with which the member has exited by itself. */
    public List<Integer> takeExits() {
        final List<Integer> taken = List.copyOf(exits);
        exits.clear();
        return taken;
    }

    /** Returns the process. */
    public Server server() {
        return server;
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
        final File[] found = memory().toFile().listFiles(entry -> new File(entry, CncFileDescriptor.CNC_FILE).exists());
        return found == null || found.length == 0 ? memory() : found[0].toPath();
    }

    private Path memory() {
        return root.resolve("memory").resolve(name);
    }

    private List<String> logTail() {
        try {
            final List<String> lines = Files.readAllLines(root.resolve("log").resolve(name + ".log"));
            return lines.subList(Math.max(0, lines.size() - 3), lines.size());
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
