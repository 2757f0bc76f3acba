package io.fencegate.benchmarks.peers.server;

import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.replica.MemberConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/** The members of a cluster, one process each, on the loopback interface. One thread. */
public final class ServerGroup implements AutoCloseable {
    /** The size of every cluster. */
    public static final int MEMBERS = 3;

    private final List<ServerProcess> processes = new ArrayList<>();
    private final List<List<String>> commands = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();

    /** The command line of a member. */
    @FunctionalInterface
    public interface Command {
        List<String> of(int member, Path directory, List<Integer> firstPorts);
    }

    private ServerGroup() {}

    /** Starts all members before it waits for any, because none is ready alone. */
    static ServerGroup start(
            final Path parent, final int portsEach, final Command command, final Predicate<ServerProcess> isReady)
            throws IOException {
        return start(parent, freePorts(portsEach), command, isReady);
    }

    /** The same on the result of {@link #freePorts}. */
    public static ServerGroup start(
            final Path parent, final List<Integer> ports, final Command command, final Predicate<ServerProcess> isReady)
            throws IOException {
        final ServerGroup group = new ServerGroup();
        group.ports.addAll(ports);
        try {
            for (int member = 0; member < MEMBERS; member++) {
                final Path directory = Files.createDirectories(parent.resolve("member" + member))
                        .toAbsolutePath();
                group.commands.add(command.of(member, directory, ports));
                group.processes.add(ServerProcess.start(
                        group.commands.get(member), directory, group.ports.get(member), started -> true));
            }
            for (final ServerProcess process : group.processes) {
                process.await(isReady);
            }
            return group;
        } catch (final IOException | RuntimeException ex) {
            group.close();
            throw ex;
        }
    }

    /** Returns each member's first port of so many free ones in a row. */
    public static List<Integer> freePorts(final int portsEach) {
        final List<Integer> ports = new ArrayList<>();
        while (ports.size() < MEMBERS) {
            final int first = PortFinder.inARow("localhost", portsEach);
            if (IntStream.range(first, first + portsEach).allMatch(ServerGroup::isFreeForTcp)) {
                ports.add(first);
            }
        }
        return ports;
    }

    /** Returns the addresses at an offset from the members' first ports, separated by commas. */
    public static String loopback(final List<Integer> ports, final int offset) {
        return ports.stream().map(port -> "127.0.0.1:" + (port + offset)).collect(Collectors.joining(","));
    }

    /** Joins ports with commas. */
    public static String join(final List<Integer> ports) {
        return ports.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Returns the addresses of gateway members, for the result of {@link #ports()}. */
    public static List<MemberAddress> addresses(final String ports) {
        return Stream.of(ports.split(","))
                .map(port -> MemberConfig.address("localhost", Integer.parseInt(port)))
                .toList();
    }

    private static boolean isFreeForTcp(final int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (final IOException taken) {
            return false;
        }
    }

    /** {@return each member's first port, which is for clients, separated by commas} */
    public String ports() {
        return join(ports);
    }

    /** {@return the processes, for their CPU time} */
    public List<ProcessHandle> handles() {
        return processes.stream().map(ServerProcess::handle).toList();
    }

    /** {@return whether every member still runs} */
    public boolean isAlive() {
        return processes.stream().allMatch(ServerProcess::isAlive);
    }

    /** Returns the members' working directories. */
    public List<Path> directories() {
        return processes.stream().map(ServerProcess::directory).toList();
    }

    /** Waits for a condition, for as long as a start may take. */
    void await(final BooleanSupplier isReady) throws IOException {
        processes.get(0).await(first -> !isAlive() || isReady.getAsBoolean());
        for (final ServerProcess process : processes) {
            process.await(ServerProcess::isAlive);
        }
    }

    /** Suspends a member with SIGSTOP, so that its connections stay open and silent. */
    public void suspend(final int member) throws IOException, InterruptedException {
        processes.get(member).signal("STOP");
    }

    /** Ends a member with SIGKILL. */
    public void kill(final int member) {
        processes.get(member).kill();
    }

    /** Stops a member if it still runs, and starts it again. It does not wait until that is ready. */
    public void restart(final int member) throws IOException {
        processes.set(member, processes.get(member).restart(commands.get(member)));
    }

    @Override
    public void close() {
        CloseHelper.closeAll(processes);
    }
}
