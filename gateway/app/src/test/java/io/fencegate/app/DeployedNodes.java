package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.LocalDeployment;
import io.fencegate.app.process.ServerProcess;
import io.fencegate.assembly.config.Settings;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Three nodes of a deployed sequencer, each a process of its own, with one configuration file for all of them; looked at
 * by {@code stat}. No process outlives it.
 *
 * <p>One thread.
 */
final class DeployedNodes implements AutoCloseable {
    static final int NODES = 3;

    /** For the last word of a process that has ended: it says it, but to another thread. */
    private static final long END_MS = 10_000;

    private static final Pattern FIELD = Pattern.compile("\"(\\w+)\":\"?([^\",}]*)");

    private final LocalDeployment stage;
    private final Path file;
    private final List<ServerProcess> nodes = new ArrayList<>();
    private int stopped = -1;

    private DeployedNodes(final LocalDeployment stage, final Path file) {
        this.stage = stage;
        this.file = file;
    }

    /** Starts all three and waits until one of them leads. */
    static DeployedNodes start(final Path directory) throws IOException {
        final Path memory = Files.createDirectory(directory.resolve("memory"));
        final int port = PortFinder.inARow("localhost", NODES * MemberAddress.PORTS);
        final String members = IntStream.range(0, NODES)
                .mapToObj(i -> "localhost:" + (port + i * MemberAddress.PORTS))
                .collect(Collectors.joining(","));
        final Path file = Files.write(
                directory.resolve("sequencer.properties"),
                List.of(
                        Settings.SEQUENCER_MEMBERS.name() + "=" + members,
                        Settings.MEMORY_DIRECTORY.name() + "=" + memory));
        final DeployedNodes deployed =
                new DeployedNodes(LocalDeployment.open(directory.resolve("stage"), "unused"), file);
        final List<ChildProcess> launched =
                IntStream.range(0, NODES).mapToObj(deployed::launch).toList();
        launched.forEach(process -> deployed.nodes.add(deployed.stage.awaitServer(process)));
        deployed.leader();
        return deployed;
    }

    /** What clients connect to. */
    String endpoints() {
        return nodes.get(0).endpoint(Settings.CLIENT_SEQUENCER_ENDPOINTS);
    }

    /** The node that leads, once there is one; one that stands still does not count. */
    int leader() {
        final int[] leader = {-1};
        Await.slowlyUntil(
                () -> {
                    leader[0] = status().entrySet().stream()
                            .filter(node -> node.getKey() != stopped && isLeader(node.getValue()))
                            .map(Map.Entry::getKey)
                            .findFirst()
                            .orElse(-1);
                    return leader[0] >= 0;
                },
                () -> "no leader: " + status());
        return leader[0];
    }

    /** SIGSTOP. */
    void suspend(final int node) {
        stopped = node;
        nodes.get(node).process().suspend();
    }

    /**
     * SIGCONT. A node that others went on without for too long ends by itself, and is started again, as a service is by
     * its supervisor.
     *
     * @return whether it had to be
     */
    boolean resume(final int node) {
        final ChildProcess process = nodes.get(node).process();
        process.resume();
        Await.slowlyUntil(
                () -> !process.isAlive() || !isLeader(status().getOrDefault(node, Map.of())),
                () -> "it still leads: " + status());
        stopped = -1;
        if (process.isAlive()) {
            awaitCaughtUp(node);
            return false;
        }
        restart(node);
        return true;
    }

    /** kill -9. */
    void kill(final int node) {
        nodes.get(node).process().kill();
    }

    /** SIGTERM, and the node ends in good order. */
    void terminate(final int node) {
        final ChildProcess process = nodes.get(node).process();
        process.close();
        final CommandException ended = assertThrows(CommandException.class, () -> process.await(END_MS));
        assertTrue(ended.getMessage().contains("it ended with exit code 0"), ended::getMessage);
    }

    /** Starts a node that has ended, and waits until it knows what the leader knows. */
    void restart(final int node) {
        nodes.set(node, stage.awaitServer(launch(node)));
        awaitCaughtUp(node);
    }

    @Override
    public void close() {
        stage.close();
    }

    private ChildProcess launch(final int node) {
        return stage.launchServer(
                "node" + node,
                "sequencer",
                "--node",
                Integer.toString(node),
                "--config",
                file.toString(),
                "--set=seal.required=false");
    }

    private void awaitCaughtUp(final int node) {
        final long committed = Long.parseLong(status().get(leader()).get("positionCommitted"));
        Await.slowlyUntil(
                () -> {
                    final Map<String, String> own = status().getOrDefault(node, Map.of());
                    return "CLOSED".equals(own.get("election"))
                            && Long.parseLong(own.getOrDefault("positionApplied", "-1")) >= committed;
                },
                () -> "node=" + node + " is behind: committed=" + committed + " " + status());
    }

    private static boolean isLeader(final Map<String, String> node) {
        return "LEADER".equals(node.get("nodeRole"));
    }

    /** What each node that lives says of itself. */
    private Map<Integer, Map<String, String>> status() {
        final InProcess status = InProcess.run(
                "stat", "sequencer", "--json", "--dir", stage.directory().toString(), "--config", file.toString());
        // 3: none runs.
        assertTrue(status.exitCode() == 0 || status.exitCode() == 3, status.err());
        return status.out()
                .lines()
                .map(DeployedNodes::fields)
                .collect(Collectors.toMap(
                        fields -> Integer.parseInt(fields.get("name").replace("node", "")), Function.identity()));
    }

    private static Map<String, String> fields(final String json) {
        return FIELD.matcher(json)
                .results()
                .collect(Collectors.toMap(found -> found.group(1), found -> found.group(2), (one, other) -> one));
    }
}
