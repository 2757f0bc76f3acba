package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.app.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands and the sequencer in two network namespaces, so that a reply to the loopback address is lost. */
@Tag("full")
class ReplyAddressTest {
    private static final String SERVER = "10.77.0.1";
    private static final String CLIENT = "10.77.0.2";
    private static final String URL = "--url=fencegate://" + SERVER + "?gateway=none";

    @TempDir
    Path directory;

    @Test
    void theSequencerRepliesToTheAddressThatRoutesToItUnlessOneIsConfigured() throws Exception {
        assumeTrue(
                succeeds("nsenter -V && unshare -n ip link add name one type veth peer name two"),
                "SKIPPED: needs network namespaces, veth and ip");
        try (Spawned server = newNamespace();
                Spawned client = newNamespace()) {
            ip(server, "link add name wire type veth peer name wire netns " + client.pid());
            configure(server, SERVER);
            configure(client, CLIENT);
            try (Spawned up = start(
                    server,
                    "up",
                    "--nodes=1",
                    "--set=server.insecure=true",
                    "--set=sequencer.members=" + SERVER + ":13110")) {
                assertTrue(String.valueOf(up.line()).startsWith("READY"), up.err());

                expect(ExitCode.DONE, client, "acquire", "orders", URL);
                expect(ExitCode.DONE, client, lockAndRenew(client));
                expect(
                        ExitCode.NOT_REACHABLE,
                        client,
                        "leases",
                        URL,
                        "--timeout=3s",
                        "--set=client.sequencer.egress=aeron:udp?endpoint=localhost:0");
            }
        }
    }

    /** Returns the arguments of a {@code lock} whose command connects too, with the ticket that it inherits. */
    private String[] lockAndRenew(final Spawned namespace) {
        final List<String> args = new ArrayList<>(List.of("lock", "stock", URL, "--"));
        args.addAll(FencegateJvm.command());
        args.addAll(List.of("renew", URL, directoryOption(namespace)));
        return args.toArray(String[]::new);
    }

    private void expect(final ExitCode expected, final Spawned namespace, final String... args) throws Exception {
        try (Spawned command = start(namespace, args)) {
            assertEquals(expected.code(), command.awaitExit(), command.err());
        }
    }

    private Spawned start(final Spawned namespace, final String... args) throws IOException {
        final List<String> all = new ArrayList<>(List.of(args));
        all.add(1, directoryOption(namespace));
        final List<String> enter = List.of("nsenter", "-n", "-t", Long.toString(namespace.pid()));
        return Spawned.startUnder(enter, directory, Map.of(), all.toArray(String[]::new));
    }

    private String directoryOption(final Spawned namespace) {
        return "--dir=" + directory.resolve("host" + namespace.pid());
    }

    /** Starts a process that keeps a new network namespace alive, and waits until the process is inside it. */
    private Spawned newNamespace() throws IOException {
        final Spawned holder = Spawned.startUnder(
                List.of("unshare", "-n"), List.of("sh", "-c", "echo inside; exec cat"), directory, Map.of());
        assertEquals("inside", holder.line(), holder.err());
        return holder;
    }

    private static void configure(final Spawned namespace, final String address) throws Exception {
        ip(namespace, "address add " + address + "/24 dev wire");
        ip(namespace, "link set wire up");
        ip(namespace, "link set lo up");
    }

    private static void ip(final Spawned namespace, final String arguments) throws Exception {
        assertTrue(succeeds("nsenter -n -t " + namespace.pid() + " ip " + arguments), arguments);
    }

    private static boolean succeeds(final String script) throws Exception {
        return new ProcessBuilder("sh", "-c", script).start().waitFor() == 0;
    }
}
