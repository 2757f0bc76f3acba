package io.fencegate.benchmarks.local;

import io.fencegate.storage.admission.Endpoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/** Endpoints of the loopback interface for subjects that talk over UDP. Any thread. */
public final class FreeEndpoints {
    private FreeEndpoints() {}

    /** Finds where a gateway can be reached over UDP alone. @return two endpoints, as {@link #find} finds them */
    public static Endpoints ofGateway() {
        final List<String> free = find(2);
        return new Endpoints(false, free.get(0), free.get(1));
    }

    /**
     * Finds endpoints whose ports nobody uses.
     *
     * @param count of them; all are held until the last one is found, so that they differ
     * @return as {@code host:port}
     * @throws UncheckedIOException if no port is free
     */
    public static List<String> find(final int count) {
        final List<DatagramSocket> held = new ArrayList<>();
        try {
            while (held.size() < count) {
                held.add(new DatagramSocket(0, InetAddress.getLoopbackAddress()));
            }
            return held.stream()
                    .map(socket -> "localhost:" + socket.getLocalPort())
                    .toList();
        } catch (final IOException e) {
            throw new UncheckedIOException("no free port", e);
        } finally {
            CloseHelper.closeAll(held);
        }
    }
}
