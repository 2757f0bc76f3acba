package io.fencegate.app.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.lifecycle.TerminalListener;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.ProxyState;
import io.fencegate.assembly.directory.ServerEndpoints;
import io.fencegate.assembly.driver.ProxyCountersFile;
import io.fencegate.assembly.host.HostProxy;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.process.Components;
import io.fencegate.client.connection.address.GatewayAddress;
import io.fencegate.cluster.config.PortFinder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A proxy in this process, whose servers are down. */
@Tag("system")
@Timeout(120)
class ProxyServerTest {
    private static final String HOST = "127.0.0.1";

    @Test
    void besideServersItStartsAgainAfterOneOfItsThreadsFails(@TempDir final Path directory) throws Exception {
        final int port = PortFinder.inARow(HOST, 4);
        final Configuration configuration = configuration(port);
        try (Components components = new Components(() -> false, new TerminalListener(Terminal.ofProcess()))) {
            ofHost(configuration, directory, components).launch(new ServerEndpoints());
            try (Socket before = new Socket(HOST, port)) {
                assertEquals("+PONG", ping(before));

                final Thread failing = new Thread(groupOfProxy(), () -> {
                    throw new IllegalStateException("planted");
                });
                failing.start();
                failing.join();
                components.runTasks();

                assertNull(reader(before).readLine());
            }
            try (Socket after = new Socket(HOST, port)) {
                assertEquals("+PONG", ping(after));
            }
        }
    }

    @Test
    void itPublishesItsCountersWhileItClosesConnectionsGradually(@TempDir final Path directory) throws Exception {
        final int port = PortFinder.inARow(HOST, 4);
        final Configuration configuration = configuration(port);
        final List<Socket> crowd = new ArrayList<>();
        try (Components components = new Components(() -> false, new TerminalListener(Terminal.ofProcess()))) {
            ofHost(configuration, directory, components).launch(new ServerEndpoints());
            for (int i = 0; i < 300; i++) {
                crowd.add(new Socket(HOST, port));
                assertEquals("+PONG", ping(crowd.get(i)));
            }

            assertFalse(components.drain());
            assertTrue(components.isDraining());
            assertEquals("STOPPING", ProxyCountersFile.read(directory, 0).get("READINESS"));

            CloseHelper.closeAll(crowd);
            while (!components.drain()) {
                assertTrue(components.isDraining());
            }
            assertFalse(components.isDraining());
        } finally {
            CloseHelper.closeAll(crowd);
        }
    }

    @Test
    void aCheckFindsATakenPortUntilItIsFree() throws IOException {
        final int port = PortFinder.inARow(HOST, 4);
        final HostProxy server = unlaunched(configuration(port));
        try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getByName(HOST))) {
            server.check();

            final String obstacle = server.state().obstacle().orElseThrow();
            assertTrue(obstacle.contains("endpoint=" + HOST + ":" + taken.getLocalPort()), obstacle);
        }

        server.check();

        assertEquals(ProxyState.USABLE, server.state());
    }

    @Test
    void aCheckFindsAMissingTlsFile(@TempDir final Path directory) {
        final String missing = directory.resolve("missing").toString();
        final Configuration configuration = configuration(PortFinder.inARow(HOST, 4))
                .with(Map.of(Settings.PROXY_TLS_CERTIFICATE, missing, Settings.PROXY_TLS_KEY, missing), "test");
        final HostProxy server = unlaunched(configuration);

        server.check();

        final String obstacle = server.state().obstacle().orElseThrow();
        assertTrue(obstacle.contains(missing), obstacle);
    }

    private static Configuration configuration(final int port) {
        return Configuration.of(Settings.own(), List.of())
                .with(
                        Map.of(
                                Settings.PROXY_LISTEN,
                                HOST + ":" + port,
                                Settings.SEQUENCER_MEMBERS,
                                HOST + ":" + (port + 1),
                                Settings.CLIENT_SEQUENCER_ENDPOINTS,
                                "0=" + HOST + ":" + (port + 1),
                                Settings.CLIENT_GATEWAY_CHANNEL,
                                GatewayAddress.toChannel(HOST + ":" + (port + 2))),
                        "test");
    }

    private static HostProxy ofHost(
            final Configuration configuration, final Path directory, final Components components) {
        return ProxyServer.of(Plan.of(Preset.SERVER, configuration, directory).withNode(0), components)
                .orElseThrow();
    }

    private static HostProxy unlaunched(final Configuration configuration) {
        return ofHost(
                configuration,
                Path.of("unused"),
                new Components(() -> false, new TerminalListener(Terminal.ofProcess())));
    }

    private static ThreadGroup groupOfProxy() {
        return Thread.getAllStackTraces().keySet().stream()
                // The JVM's shared timer thread may still be in the group of an earlier test's proxy.
                .filter(thread -> thread.getName().equals("proxy-loop"))
                .map(Thread::getThreadGroup)
                .filter(ProxyThreads.class::isInstance)
                .findFirst()
                .orElseThrow();
    }

    private static String ping(final Socket proxy) throws IOException {
        proxy.getOutputStream().write("*1\r\n$4\r\nPING\r\n".getBytes(StandardCharsets.US_ASCII));
        return reader(proxy).readLine();
    }

    private static BufferedReader reader(final Socket proxy) throws IOException {
        return new BufferedReader(new InputStreamReader(proxy.getInputStream(), StandardCharsets.US_ASCII));
    }
}
