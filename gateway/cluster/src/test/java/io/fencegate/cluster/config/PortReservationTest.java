package io.fencegate.cluster.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.testsupport.Await;
import io.fencegate.transport.driver.server.ReservedPortBinder;
import io.fencegate.transport.net.PortPlaceholder;
import io.fencegate.transport.net.PortPlaceholder.Protocol;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Chosen ports are safe from other Fencegate processes, and reserved ones from every other program. */
@Timeout(120)
class PortReservationTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    private Path directory;

    /** Each class loader stands for a process that starts its search at the same port, as equal PIDs in containers do. */
    @Test
    void processesThatSearchFromTheSamePortGetDifferentOnes() throws Exception {
        final URL[] classPath = {
            locationOf(PortFinder.class), locationOf(PortPlaceholder.class), locationOf(CloseHelper.class)
        };
        try (URLClassLoader one = new URLClassLoader(classPath, null);
                URLClassLoader other = new URLClassLoader(classPath, null)) {
            final Set<Integer> ports = new HashSet<>();
            for (final int count : new int[] {15, 2, 6}) {
                for (final ClassLoader process : new ClassLoader[] {one, other}) {
                    final int first = (Integer) process.loadClass(PortFinder.class.getName())
                            .getMethod("inARow", String.class, int.class)
                            .invoke(null, HOST, count);
                    for (int port = first; port < first + count; port++) {
                        assertTrue(ports.add(port), "picked twice: port=" + port);
                    }
                }
            }
        }
    }

    @Test
    void onlyTheOwnDriverCanBindAReservedPort() {
        final MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("aeron").toString())
                .threadingMode(ThreadingMode.SHARED)
                .dirDeleteOnShutdown(true);
        try (PortReservation ports = PortReservation.udp(HOST, 1);
                MediaDriver driver = MediaDriver.launch(ReservedPortBinder.install(context));
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()))) {
            final String endpoint = HOST + ":" + ports.first();
            for (int round = 0; round < 2; round++) {
                assertThrows(BindException.class, () -> bindUdp(ports.first()));
                try (Subscription subscription = aeron.addSubscription("aeron:udp?endpoint=" + endpoint, 1)) {
                    Await.until(() -> subscription.resolvedEndpoint() != null);
                    assertEquals(endpoint, subscription.resolvedEndpoint());
                }
                Await.until(() -> PortPlaceholder.isOccupying(Protocol.UDP, ports.first()));
            }
        }
    }

    @Test
    void theTcpPortIsReservedUntilItsServerBinds() throws IOException {
        try (PortReservation ports = PortReservation.udpAndLastTcp(HOST, 2)) {
            final int last = ports.first() + 1;
            assertThrows(BindException.class, () -> bindTcp(last));

            PortPlaceholder.beforeBind(Protocol.TCP, last);

            assertEquals(last, bindTcp(last));
            assertThrows(BindException.class, () -> bindUdp(last));
        }
    }

    @Test
    void aClosedReservationOccupiesNothingAgain() {
        final int port;
        try (PortReservation ports = PortReservation.udp(HOST, 1)) {
            port = ports.first();
            PortPlaceholder.beforeBind(Protocol.UDP, port);
        }

        PortPlaceholder.afterClose(Protocol.UDP, port);

        assertFalse(PortPlaceholder.isOccupying(Protocol.UDP, port));
    }

    private static URL locationOf(final Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    private static void bindUdp(final int port) throws IOException {
        new DatagramSocket(new InetSocketAddress(HOST, port)).close();
    }

    private static int bindTcp(final int port) throws IOException {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getByName(HOST))) {
            return socket.getLocalPort();
        }
    }
}
