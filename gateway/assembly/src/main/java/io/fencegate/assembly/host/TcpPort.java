package io.fencegate.assembly.host;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Checks a TCP port on which a host will listen once it serves. Thread-safe. */
public final class TcpPort {
    private TcpPort() {}

    /**
     * Binds an address without listening, so that no client connects meanwhile.
     *
     * @throws AssemblyException INVALID if the port is taken, or the address is not this machine's
     */
    public static void requireFree(final InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
        } catch (final IOException taken) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "cannot bind a TCP port: endpoint=" + address.getHostString() + ":" + address.getPort() + " reason="
                            + taken.getMessage());
        }
    }
}
