package io.fencegate.transport.wakeup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.TestPorts;
import io.fencegate.transport.idle.ParkSignal;
import io.fencegate.transport.idle.WakeSignal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sleeps here outlast the test's timeout, so one lost wake-up fails it. */
class DoorbellTest {
    private static final long FOREVER_MS = 3_600_000;
    private static final int HAND_OFFS = 5_000;

    @TempDir
    private Path directory;

    @Test
    void noWakeUpIsLost() {
        try (Doorbell doorbell = listening();
                DoorbellRinger ringer = new DoorbellRinger(address())) {
            assertTrue(ringer.connect());
            handOff(doorbell, ringer::ring);
            handOff(doorbell, doorbell::wake);
        }
        final ParkSignal park = new ParkSignal();
        handOff(park, park::wake);
    }

    @Test
    void aDatagramWakesOnlyWhileSocketsAreWatched() throws IOException {
        try (Doorbell doorbell = new Doorbell();
                DatagramChannel socket = bound(0)) {
            doorbell.addSocket(socket);
            socket.send(ByteBuffer.allocate(1), socket.getLocalAddress());
            doorbell.arm();
            assertFalse(doorbell.await(1));
            doorbell.watchSockets(true);
            assertTrue(doorbell.await(FOREVER_MS));
        }
    }

    @Test
    void aSelectShowsWhichSocketsToRead() throws IOException {
        try (Doorbell doorbell = new Doorbell();
                DatagramChannel first = bound(0);
                DatagramChannel second = bound(0)) {
            doorbell.addSocket(first);
            doorbell.addSocket(second);
            doorbell.watchSockets(true);
            first.send(ByteBuffer.allocate(1), first.getLocalAddress());
            doorbell.arm();
            assertTrue(doorbell.await(FOREVER_MS));
            assertTrue(doorbell.isReadable(first));
            assertFalse(doorbell.isReadable(second));

            first.receive(ByteBuffer.allocate(1));
            doorbell.onEmpty(first);
            assertFalse(doorbell.isReadable(first));

            first.send(ByteBuffer.allocate(1), second.getLocalAddress());
            doorbell.checkSockets(Long.MAX_VALUE);
            assertFalse(doorbell.isReadable(second));
            Await.until(() -> {
                doorbell.checkSockets(0);
                return doorbell.isReadable(second);
            });
            assertFalse(doorbell.isReadable(first));
        }
    }

    @Test
    void aRingShowsWithoutASleep() {
        try (Doorbell doorbell = listening();
                DoorbellRinger ringer = new DoorbellRinger(address())) {
            assertTrue(ringer.connect());
            doorbell.arm();
            assertTrue(doorbell.isArmed());
            ringer.ring();
            assertFalse(doorbell.isArmed());
        }
    }

    @Test
    void aRemovedSocketFreesItsPortAtOnce() throws IOException {
        try (Doorbell doorbell = new Doorbell()) {
            final int port = TestPorts.free();
            final DatagramChannel socket = bound(port);
            doorbell.addSocket(socket);
            doorbell.removeSocket(socket);
            assertFalse(socket.isRegistered());
            socket.close();
            bound(port).close();
        }
    }

    @Test
    void aLiveOwnerKeepsItsAddressAndARingerFindsItsSuccessor() throws IOException {
        try (DoorbellRinger ringer = new DoorbellRinger(address())) {
            assertFalse(ringer.connect());
            try (Doorbell first = listening();
                    Doorbell second = new Doorbell()) {
                assertFalse(second.listen(address()));
                assertTrue(ringer.connect());
                first.arm();
            }
            ringer.ring();
            // What a killed owner leaves.
            ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                    .bind(address().socket())
                    .close();
            assertFalse(ringer.connect());
            try (Doorbell successor = listening()) {
                assertTrue(ringer.connect());
                handOff(successor, ringer::ring);
            }
        }
    }

    @Test
    void aPathThatIsTooLongForASocketIsReported() throws IOException {
        final Path deep = Files.createDirectory(directory.resolve("x".repeat(120)));
        try (Doorbell doorbell = new Doorbell()) {
            assertFalse(doorbell.listen(DoorbellAddress.ofDriver(deep.toString())));
        }
    }

    @Test
    void anOwnerThatNeverSleepsLeavesNoSocketOpen() throws IOException {
        final Path table = Path.of("/proc/net/unix");
        assumeTrue(Files.isReadable(table));
        final String path = address().socketFile().toString();
        try (Doorbell doorbell = new Doorbell()) {
            for (int i = 0; i < 3; i++) {
                assertTrue(doorbell.listen(address()));
                assertTrue(Files.readString(table, StandardCharsets.ISO_8859_1).contains(path));
                doorbell.stopListening();
            }
            assertFalse(Files.readString(table, StandardCharsets.ISO_8859_1).contains(path));
        }
    }

    @Test
    void anOwnerKnowsWhetherAnyoneCanRingAtItsAddress() {
        try (Doorbell doorbell = listening();
                DoorbellRinger ringer = new DoorbellRinger(address())) {
            assertFalse(doorbell.hasRinger());
            assertTrue(ringer.connect());
            assertTrue(doorbell.hasRinger());
            assertTrue(doorbell.listen(address()));
            assertFalse(doorbell.hasRinger());
        }
    }

    @Test
    void theFilesOfAnotherUserGetTheOwnerAndGroupOfTheDirectory() throws IOException {
        assumeTrue(Files.getAttribute(directory, "unix:uid").equals(0), "only root can give a directory away");
        Files.setAttribute(directory, "unix:uid", 4711);
        Files.setAttribute(directory, "unix:gid", 4712);
        try (Doorbell doorbell = new Doorbell()) {
            assertTrue(doorbell.listen(address()));
            for (final Path file : List.of(address().socketFile(), address().stateFile())) {
                assertEquals(4711, Files.getAttribute(file, "unix:uid"));
                assertEquals(4712, Files.getAttribute(file, "unix:gid"));
            }
        }
    }

    private static void handOff(final WakeSignal signal, final Runnable wake) {
        final AtomicInteger published = new AtomicInteger();
        final Semaphore consumed = new Semaphore(0);
        final CompletableFuture<Void> producer = CompletableFuture.runAsync(() -> {
            for (int i = 1; i <= HAND_OFFS; i++) {
                published.setRelease(i);
                wake.run();
                consumed.acquireUninterruptibly();
            }
        });
        for (int i = 1; i <= HAND_OFFS; i++) {
            for (signal.arm(); published.get() < i; signal.arm()) {
                signal.await(FOREVER_MS);
            }
            signal.disarm();
            consumed.release();
        }
        producer.join();
    }

    private DoorbellAddress address() {
        return DoorbellAddress.ofGateway(directory.toString());
    }

    private Doorbell listening() {
        final Doorbell doorbell = new Doorbell();
        assertTrue(doorbell.listen(address()));
        return doorbell;
    }

    private static DatagramChannel bound(final int port) throws IOException {
        final DatagramChannel socket =
                DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        socket.configureBlocking(false);
        return socket;
    }
}
