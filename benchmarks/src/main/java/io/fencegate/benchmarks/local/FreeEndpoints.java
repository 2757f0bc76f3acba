package io.fencegate.benchmarks.local;

import io.fencegate.storage.admission.Endpoints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/** Finds free UDP endpoints on the loopback interface. Thread-safe. */
public final class FreeEndpoints {
    private FreeEndpoints() {}

    /** Returns the endpoints of a gateway that listens only on UDP. */
    public static Endpoints ofGateway() {
        final List<String> free = find(2);
        return new Endpoints(false, free.get(0), free.get(1));
    }

    /** Returns endpoints as {@code host:port}. All are held until the last is found, so that they differ. */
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
