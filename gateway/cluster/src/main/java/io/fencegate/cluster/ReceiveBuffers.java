package io.fencegate.cluster;

import io.aeron.driver.MediaDriver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;

/**
 * Internal: sizes the socket receive buffers of a node that has peers, and of a proxy, whose clients share its sockets.
 *
 * <p>All peers send small datagrams to one consensus port. If the node waits for a core, a buffer of one flow-control
 * window overflows and leaves many gaps, which Aeron repairs one round trip at a time. Votes and positions then arrive
 * seconds late, and one election follows another.
 */
public final class ReceiveBuffers {
    /** The kernel allocates this memory only while datagrams wait. */
    private static final int WANTED_LENGTH = 2 * 1024 * 1024;

    private ReceiveBuffers() {}

    /** Raises the buffer length as far as the host allows, up to 2 MiB. */
    public static void enlarge(final MediaDriver.Context context) {
        enlarge(context, WANTED_LENGTH);
    }

    /** Raises the buffer length to {@code wanted} or the host's limit, whichever is less. A longer setting stays. */
    static void enlarge(final MediaDriver.Context context, final int wanted) {
        try (DatagramChannel probe = DatagramChannel.open()) {
            // A setting of 0 selects the default of the operating system.
            final int setting = context.socketRcvbufLength();
            final int current = setting == 0 ? probe.getOption(StandardSocketOptions.SO_RCVBUF) : setting;

            // Aeron prints a warning if the configured length exceeds the limit of the host.
            probe.setOption(StandardSocketOptions.SO_RCVBUF, wanted);
            final int granted = Math.min(wanted, probe.getOption(StandardSocketOptions.SO_RCVBUF));
            if (granted > current) {
                context.socketRcvbufLength(granted);
            }
        } catch (final IOException error) {
            throw new UncheckedIOException("cannot open a UDP socket", error);
        }
    }
}
