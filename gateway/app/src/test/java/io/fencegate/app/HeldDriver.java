package io.fencegate.app;

import io.aeron.CncFileDescriptor;
import java.io.File;
import java.nio.MappedByteBuffer;
import org.agrona.BufferUtil;
import org.agrona.IoUtil;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;

/**
 * A media driver that can be held up as by a process that was killed in the middle of a command: it had claimed its place in
 * the driver's queue, and wrote nothing there.
 */
final class HeldDriver implements AutoCloseable {
    private final MappedByteBuffer mapped;
    private final ManyToOneRingBuffer commands;
    private long lastClaimPosition;
    private long claimsEndPosition;

    HeldDriver(final String aeronDirectory) {
        mapped = IoUtil.mapExistingFile(new File(aeronDirectory, CncFileDescriptor.CNC_FILE), "cnc");
        commands = new ManyToOneRingBuffer(
                CncFileDescriptor.createToDriverBuffer(mapped, CncFileDescriptor.createMetaDataBuffer(mapped)));
        claimsEndPosition = commands.producerPosition();
    }

    /** Holds it up unless it already is. */
    boolean holdUp() {
        return !isFree() || commands.tryClaim(1, Long.BYTES) > 0;
    }

    /**
     * Keeps a second claim behind the one that holds the driver up. The driver times them out one after the other, so a
     * command waits for a whole timeout whenever it comes. Call it again in each timeout. Once a client has sent a
     * command, it claims no more: that would be a second killed process, which holds up the client's next command.
     */
    boolean holdUpForAWholeTimeout() {
        while (commands.consumerPosition() >= lastClaimPosition && commands.producerPosition() == claimsEndPosition) {
            lastClaimPosition = claimsEndPosition;
            commands.tryClaim(1, Long.BYTES);
            claimsEndPosition = commands.producerPosition();
        }
        return true;
    }

    /** Whether it has heard everything that was said to it. */
    boolean isFree() {
        return commands.consumerPosition() == commands.producerPosition();
    }

    @Override
    public void close() {
        BufferUtil.free(mapped);
    }
}
