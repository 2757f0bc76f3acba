package io.fencegate.app.lock;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The memory that {@code lock} shares with its {@link Supervisor}. The standard streams belong to CMD, and neither
 * process may block when the other is paused. The slots are followed by CMD, encoded, whose bytes a JVM's command line
 * would not preserve.
 *
 * <p>Any thread.
 */
final class SupervisorState {
    /** The shared 64-bit values, each initially 0. */
    enum Slot {
        /** When the tree gets SIGKILL unless the lease is renewed, on the monotonic clock that both processes read. */
        DEADLINE_NS,
        /** Set when {@code lock} wants the tree terminated. */
        STOP,
        /** Signals to forward to CMD, one bit per signal number. */
        SIGNALS,
        /** Set when the supervisor has stopped CMD because the deadline was near. */
        EXPIRED,
        /** One more than the ordinal of the {@link ProcessTree.Ending}, once the supervisor is done. */
        OUTCOME
    }

    private static final VarHandle LONGS = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());
    private static final int LENGTH = Slot.values().length * Long.BYTES;
    private static final Path MEMORY = Path.of("/dev/shm");

    private final Path file;
    private final ByteBuffer memory;

    SupervisorState(final Path file) throws IOException {
        this.file = file;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size());
        }
    }

    /** Creates the state in a file that only this user can open. */
    static SupervisorState create(final byte[] command) throws IOException {
        try {
            return createIn(MEMORY, command);
        } catch (final IOException missingOrFull) {
            return createIn(Path.of(System.getProperty("java.io.tmpdir")), command);
        }
    }

    private static SupervisorState createIn(final Path directory, final byte[] command) throws IOException {
        final Path file = Files.createTempFile(directory, "lock-", ".fencegate");
        try {
            final ByteBuffer content =
                    ByteBuffer.allocate(LENGTH + command.length).put(LENGTH, command);
            return new SupervisorState(Files.write(file, content.array()));
        } catch (final IOException failed) {
            Files.delete(file);
            throw failed;
        }
    }

    Path file() {
        return file;
    }

    byte[] command() {
        final byte[] command = new byte[memory.capacity() - LENGTH];
        memory.get(LENGTH, command);
        return command;
    }

    /** Removes the file if it is still there; existing mappings stay valid. */
    void unlink() {
        file.toFile().delete();
    }

    long get(final Slot slot) {
        return (long) LONGS.getVolatile(memory, slot.ordinal() * Long.BYTES);
    }

    /** Sets a value and returns the previous one. */
    long set(final Slot slot, final long value) {
        return (long) LONGS.getAndSet(memory, slot.ordinal() * Long.BYTES, value);
    }

    void addSignal(final int number) {
        LONGS.getAndBitwiseOr(memory, Slot.SIGNALS.ordinal() * Long.BYTES, 1L << number);
    }
}
