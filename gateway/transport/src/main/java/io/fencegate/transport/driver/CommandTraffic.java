package io.fencegate.transport.driver;

import io.fencegate.transport.idle.WakeSignal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.broadcast.BroadcastBufferDescriptor;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;

/**
 * Wakes the threads that have a part in adding a stream, when a media driver has read a command or broadcast an event.
 * Aeron has no hook for either, so this class watches two positions in the driver's {@code cnc.dat}.
 *
 * <p>It relies on the layout in {@code CncFileDescriptor}. No upstream issue is known.
 *
 * <p>Thread-safe.
 */
public final class CommandTraffic {
    private static final int COMMANDS_LENGTH_OFFSET = 4;
    private static final int EVENTS_LENGTH_OFFSET = 8;
    private static final int HEADER_LENGTH = 128;

    private final List<WakeSignal> signals = new CopyOnWriteArrayList<>();

    private UnsafeBuffer file;
    private int commandsReadOffset;
    private int eventsEndOffset;
    private long seen;
    private volatile long changedNs = System.nanoTime();

    /** Creates an instance that wakes nothing until it is opened. */
    public CommandTraffic() {}

    /** Wakes a signal from now on. */
    public void add(final WakeSignal signal) {
        signals.add(signal);
    }

    /** Stops waking a signal. */
    public void remove(final WakeSignal signal) {
        signals.remove(signal);
    }

    /** Call it after a duty cycle in which the driver's conductor may have worked. Does not allocate. */
    public synchronized void check() {
        if (file == null) {
            return;
        }
        final long sum = file.getLongVolatile(commandsReadOffset) + file.getLongVolatile(eventsEndOffset);
        if (sum != seen) {
            seen = sum;
            changedNs = System.nanoTime();
            signals.forEach(WakeSignal::wake);
        }
    }

    /** Returns when {@link #check()} last found a command or an event. */
    long changedNs() {
        return changedNs;
    }

    /** Returns whether a client has written a command that the driver has not read. */
    synchronized boolean hasUnread() {
        final int writtenOffset = commandsReadOffset
                - RingBufferDescriptor.HEAD_POSITION_OFFSET
                + RingBufferDescriptor.TAIL_POSITION_OFFSET;
        return file != null && file.getLongVolatile(writtenOffset) != file.getLongVolatile(commandsReadOffset);
    }

    /** Starts to watch a driver that has created its files. If that fails, the threads find their work on timers. */
    public synchronized void open(final String aeronDirectory) {
        try (FileChannel channel = FileChannel.open(Path.of(aeronDirectory, "cnc.dat"))) {
            final ByteBuffer header = ByteBuffer.allocate(HEADER_LENGTH).order(ByteOrder.nativeOrder());
            channel.read(header);
            final int commandsEnd = HEADER_LENGTH + header.getInt(COMMANDS_LENGTH_OFFSET);
            final int eventsEnd = commandsEnd + header.getInt(EVENTS_LENGTH_OFFSET);
            commandsReadOffset =
                    commandsEnd - RingBufferDescriptor.TRAILER_LENGTH + RingBufferDescriptor.HEAD_POSITION_OFFSET;
            eventsEndOffset = eventsEnd
                    - BroadcastBufferDescriptor.TRAILER_LENGTH
                    + BroadcastBufferDescriptor.TAIL_COUNTER_OFFSET;
            file = new UnsafeBuffer(channel.map(FileChannel.MapMode.READ_ONLY, 0, eventsEnd));
        } catch (final IOException unreadable) {
            file = null;
        }
    }

    /** Stops watching the driver. */
    public synchronized void close() {
        BufferUtil.free(file);
        file = null;
    }
}
