package io.fencegate.transport.driver.server;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.fencegate.transport.datagram.Form;
import io.fencegate.transport.driver.StreamKinds;
import java.net.InetSocketAddress;
import java.util.function.BooleanSupplier;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.NanoClock;

/**
 * Binds each client's stream to the address and port that set it up. Aeron adds a datagram to the image whose IDs it
 * names, whoever has sent it, and a login is valid for the whole image. A proxy's stream is also bound to its sealed
 * {@link Form}, because a source address can be forged.
 *
 * <p>It guards {@code DataPacketDispatcher.onDataPacket}. No upstream issue is known.
 *
 * <p>Not thread-safe. It allocates only for a new stream.
 */
final class StreamSources {
    /** Beyond it new streams are refused, because evicting one would unbind it. */
    private static final int STREAMS_MAX = 1 << 16;

    private final Long2ObjectHashMap<Source> sources = new Long2ObjectHashMap<>();
    private final NanoClock clock;
    private final long sweepIntervalNs;
    private final BooleanSupplier isSealingRequired;
    private long sweptNs;

    private static final class Source {
        private final InetSocketAddress address;
        private Form form;
        private FrameRanges ranges;
        private boolean isActive = true;

        Source(final InetSocketAddress address, final Form form) {
            this.form = form;
            this.address = address;
        }
    }

    /** {@code imageTimeoutNs} is how long the driver keeps the image of a silent stream. */
    StreamSources(final NanoClock clock, final long imageTimeoutNs, final BooleanSupplier isSealingRequired) {
        this.isSealingRequired = isSealingRequired;
        this.clock = clock;
        sweepIntervalNs = 2 * imageTimeoutNs;
        sweptNs = clock.nanoTime();
    }

    /** Binds a new stream if it is a client's. Returns false if the message must be dropped. */
    boolean onSetup(final SetupFlyweight setup, final InetSocketAddress sender, final Form form) {
        forgetSilent();
        final long key = Hashing.compoundKey(setup.streamId(), setup.sessionId());
        if (isOfClient(setup) && !sources.containsKey(key)) {
            if (sources.size() == STREAMS_MAX) {
                return false;
            }
            sources.put(key, new Source(sender, form));
        }
        return accepts(setup.streamId(), setup.sessionId(), sender, form);
    }

    /** Returns false if the stream is bound to another sender. */
    boolean accepts(final int streamId, final int sessionId, final InetSocketAddress sender, final Form form) {
        final Source source = sources.get(Hashing.compoundKey(streamId, sessionId));
        if (source == null) {
            return true;
        }
        if (!source.address.equals(sender) || !form.mayFollow(source.form, isSealingRequired.getAsBoolean())) {
            return false;
        }
        source.form = form;
        source.isActive = true;
        return true;
    }

    /** Returns the ranges of a frame's stream, or null if the stream is not bound, and so has no image. */
    FrameRanges ranges(final DataHeaderFlyweight frame) {
        final Source source = sources.get(Hashing.compoundKey(frame.streamId(), frame.sessionId()));
        if (source != null && source.ranges == null) {
            source.ranges = new FrameRanges(frame.termId());
        }
        return source == null ? null : source.ranges;
    }

    /** Returns the form of a stream's last datagram, or {@code otherwise} if the stream is not bound. */
    Form form(final long key, final Form otherwise) {
        final Source source = sources.get(key);
        return source == null ? otherwise : source.form;
    }

    /** A gateway admits only streams that ask for a response channel. */
    private static boolean isOfClient(final SetupFlyweight setup) {
        return StreamKinds.isRequest(setup.streamId())
                || (setup.flags() & SetupFlyweight.SEND_RESPONSE_SETUP_FLAG) != 0;
    }

    private void forgetSilent() {
        final long nowNs = clock.nanoTime();
        if (nowNs - sweptNs >= sweepIntervalNs) {
            sweptNs = nowNs;
            sources.values().removeIf(source -> !source.isActive);
            sources.values().forEach(source -> source.isActive = false);
        }
    }
}
