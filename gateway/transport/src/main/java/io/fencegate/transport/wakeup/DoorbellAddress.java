package io.fencegate.transport.wakeup;

import java.io.IOException;
import java.lang.invoke.VarHandle;
import java.net.UnixDomainSocketAddress;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The socket and the state file of a {@link Doorbell}. They are in the media driver's directory, so exactly its clients
 * can reach them.
 *
 * @param directory the media driver's directory
 * @param name the name of the agent that sleeps
 */
public record DoorbellAddress(Path directory, String name) {
    /** Values of the 32-bit integer at offset 0 of the state file. */
    static final int POLLING = 0;

    static final int ARMED = 1;

    /** Of a 32-bit integer that a ringer sets to 1 when it has connected. */
    static final int HAS_RINGER_OFFSET = 4;

    static final int STATE_LENGTH = 64;

    /** Returns the address of a media driver's doorbell. */
    public static DoorbellAddress ofDriver(final String aeronDirectory) {
        return new DoorbellAddress(Path.of(aeronDirectory), "driver");
    }

    /** Returns the address of the doorbell of a driver's conductor, if that has its own thread. */
    public static DoorbellAddress ofConductor(final String aeronDirectory) {
        return new DoorbellAddress(Path.of(aeronDirectory), "conductor");
    }

    /** Returns the address of the doorbell of a gateway's event loop. */
    public static DoorbellAddress ofGateway(final String aeronDirectory) {
        return new DoorbellAddress(Path.of(aeronDirectory), "gateway");
    }

    /** Returns the address of the doorbell of a one-node sequencer's consensus thread. */
    public static DoorbellAddress ofConsensus(final String aeronDirectory) {
        return new DoorbellAddress(Path.of(aeronDirectory), "consensus");
    }

    /** Returns the address of the doorbell of an IPC client that follows, by the Aeron session ID of its requests. */
    public static DoorbellAddress ofReader(final String aeronDirectory, final int sessionId) {
        return new DoorbellAddress(Path.of(aeronDirectory), "reader-" + Integer.toHexString(sessionId));
    }

    /** Returns the address of the doorbell of an IPC client that waits for a lease, by the stream ID of its responses. */
    public static DoorbellAddress ofWaiter(final String aeronDirectory, final int streamId) {
        return new DoorbellAddress(Path.of(aeronDirectory), "waiter-" + Integer.toHexString(streamId));
    }

    /** Removes the files, as far as that is possible. */
    public void delete() {
        CloseHelper.quietClose(() -> Files.deleteIfExists(socketFile()));
        CloseHelper.quietClose(() -> Files.deleteIfExists(stateFile()));
    }

    Path socketFile() {
        return directory.resolve(name + ".sock");
    }

    Path stateFile() {
        return directory.resolve(name + ".wake");
    }

    /** Returns the socket on which the owner listens for as long as its process runs. */
    public UnixDomainSocketAddress socket() {
        return UnixDomainSocketAddress.of(socketFile());
    }

    MappedByteBuffer mapState() throws IOException {
        try (FileChannel file = FileChannel.open(
                stateFile(), StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            return file.map(FileChannel.MapMode.READ_WRITE, 0, STATE_LENGTH);
        }
    }

    /**
     * Returns true for the one producer that has to wake the consumer. The memory fence orders its work before the
     * check.
     */
    static boolean claimWakeUp(final UnsafeBuffer state) {
        VarHandle.fullFence();
        return state.getIntVolatile(0) == ARMED && state.compareAndSetInt(0, ARMED, POLLING);
    }
}
