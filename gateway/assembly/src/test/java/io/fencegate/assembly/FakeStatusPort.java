package io.fencegate.assembly;

import io.fencegate.assembly.process.Components;
import io.fencegate.transport.net.PortPlaceholder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Supplier;

/** A status port on loopback, as anyone at a host's address can open. */
public final class FakeStatusPort {
    private FakeStatusPort() {}

    /** Serves a report until the components are closed. */
    public static void serve(final int port, final Supplier<byte[]> report, final Components components)
            throws IOException {
        PortPlaceholder.beforeBind(PortPlaceholder.Protocol.TCP, port);
        final ServerSocket status = components.add(new ServerSocket(port, 0, InetAddress.getByName("127.0.0.1")));
        Thread.ofPlatform().daemon().start(() -> {
            while (!status.isClosed()) {
                try (Socket caller = status.accept()) {
                    caller.getOutputStream().write(report.get());
                } catch (final IOException closed) {
                    // The test has ended.
                }
            }
        });
    }
}
