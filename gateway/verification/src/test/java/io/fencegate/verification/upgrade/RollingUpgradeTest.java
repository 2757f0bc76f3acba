package io.fencegate.verification.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.Fencegate;
import io.fencegate.app.cli.CommandException;
import io.fencegate.app.config.Settings;
import io.fencegate.app.launch.SealKeyFile;
import io.fencegate.app.launch.StateDirectory;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.process.Role;
import io.fencegate.app.process.Stage;
import io.fencegate.sequencer.FreePorts;
import io.fencegate.sequencer.MemberEndpoints;
import io.fencegate.sequencer.charter.FeatureLevel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes and a gateway go from the first release to this one, under a released client's load. */
@Tag("full")
@Timeout(600)
class RollingUpgradeTest {
    private static final int NODES = 3;
    private static final long TIMEOUT_MS = 120_000;

    @TempDir
    private Path release;

    private Stage stage;
    private String members;
    private ChildProcess load;

    @BeforeEach
    void buildTheRelease() throws Exception {
        stage = Stage.open(null, "fencegate-upgrade-");
        Programs.run("released/build", release.toString());
        final int port = FreePorts.inARow("localhost", NODES * MemberEndpoints.PORTS);
        members = IntStream.range(0, NODES)
                .mapToObj(node -> "localhost:" + (port + node * MemberEndpoints.PORTS))
                .collect(Collectors.joining(","));
        SealKeyFile.create(StateDirectory.sealKey(stage.directory()));
    }

    @AfterEach
    void stop() {
        stage.close();
    }

    @Test
    void noLeaseOrWriteIsLostAndADowngradedNodeStops() {
        final ChildProcess[] nodes =
                IntStream.range(0, NODES).mapToObj(node -> node(true, node)).toArray(ChildProcess[]::new);
        final String endpoints = stage.awaitRole(nodes[0]).endpoint(Settings.CLIENT_SEQUENCER_ENDPOINTS);
        final Role driver = stage.awaitRole(role(true, "driver"));
        final Role gateway = stage.awaitRole(role(true, "gateway", "--floor=0"));
        final String aeron = driver.endpoint(Settings.CLIENT_AERON_DIRECTORY);
        load = launch("load", true, List.of(ReleasedLoad.class.getName(), aeron, endpoints));
        progress("go");
        final String ticket = Programs.fencegate("", "acquire", "by-new-client", "--ttl=1h", "--sequencer=" + endpoints)
                .strip();
        Programs.fencegate(
                "x", "write", "by-new-client", "--ticket=" + ticket, "--gateway=aeron:ipc", "--aeron-dir=" + aeron);

        for (int node = 0; node < NODES; node++) {
            assertEquals(0, nodesAtNewestLevel(), "an old member remains");
            nodes[node].close();
            progress("go");
            nodes[node] = stage.awaitRole(node(false, node)).process();
            progress("go");
        }
        while (nodesAtNewestLevel() < NODES) {
            progress("go");
        }
        gateway.process().close();
        stage.awaitRole(role(false, "gateway"));

        final String written = LongStream.rangeClosed(1, progress("stop"))
                .mapToObj(number -> number + "\n")
                .collect(Collectors.joining());
        assertEquals(
                written,
                Programs.fencegate("", "read", "orders", "--all", "--gateway=aeron:ipc", "--aeron-dir=" + aeron));
        Programs.fencegate("", "renew", ticket, "--sequencer=" + endpoints);
        Programs.fencegate("", "audit", "--verify", stage.directory().toString());

        nodes[0].close();
        final ChildProcess downgraded = node(true, 0);
        final String end = assertThrows(
                        CommandException.class,
                        () -> stage.awaitRole(downgraded).process().await(TIMEOUT_MS))
                .getMessage();
        assertFalse(downgraded.isAlive(), end);
        assertTrue(end.contains("onSessionMessage"), end);
    }

    private long progress(final String word) {
        load.send(word);
        return Long.parseLong(load.await(TIMEOUT_MS));
    }

    private long nodesAtNewestLevel() {
        return Programs.fencegate("", "stat", "--json", "--dir=" + stage.directory(), memory())
                .lines()
                .filter(line -> line.contains("\"featureLevel\":" + FeatureLevel.SUPPORTED))
                .count();
    }

    private String memory() {
        return "--set=memory.directory=" + stage.directory().resolve("memory");
    }

    private ChildProcess node(final boolean isReleased, final int node) {
        return role(isReleased, "sequencer", "--node=" + node, "--set=sequencer.members=" + members);
    }

    private ChildProcess role(final boolean isReleased, final String... args) {
        final List<String> main = new ArrayList<>(List.of(Fencegate.class.getName()));
        main.addAll(List.of(args));
        main.addAll(List.of(
                "--attached",
                "--dir=" + stage.directory(),
                memory(),
                "--set=seal.key.file=" + StateDirectory.sealKey(stage.directory())));
        return launch(Stream.of(args).limit(2).collect(Collectors.joining()), isReleased, main);
    }

    /** The JVM takes the last class path that it is given. */
    private ChildProcess launch(final String name, final boolean isReleased, final List<String> main) {
        final List<String> command = new ArrayList<>(main);
        if (isReleased) {
            command.addAll(0, List.of("-cp", release + "/gateway/app/target/lib/*:target/test-classes"));
        }
        return stage.launchActor(name, ChildProcess.flags(), command);
    }
}
