package io.fencegate.transport.driver;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.fencegate.transport.datagram.SealedSocket;
import io.fencegate.transport.datagram.SealingBuffers;
import io.fencegate.transport.datagram.SealingPolicy;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.crypto.SecretKey;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersManager;

/**
 * Makes Fencegate's channel endpoints seal a media driver's datagrams. While the driver has a socket, a thread reloads
 * the keys once a second.
 *
 * <p>Thread-safe.
 */
public final class DriverSealing implements SealingPolicy {
    /** The driver's counter of dropped datagrams, for other processes. It exists once the driver has a subscription. */
    public static final int DROPPED_TYPE_ID = 5294;

    /** The MTU at which a sealed datagram is as long as a plain one at Aeron's default. */
    public static final int MTU_LENGTH = Configuration.MTU_LENGTH_DEFAULT - SealedSocket.OVERHEAD;

    private static final String PURPOSE = "datagram";
    private static final int SEALED_REQUESTS_MAX = 4096;
    private static final long RELOAD_INTERVAL_MS = 1000;

    /** An endpoint gets nothing but the driver's context, which is final and has no slot for an application's object. */
    private static final Map<MediaDriver.Context, DriverSealing> INSTALLED =
            Collections.synchronizedMap(new WeakHashMap<>());

    private final SealingBuffers senderBuffers = new SealingBuffers();
    private final SealingBuffers receiverBuffers = new SealingBuffers();

    /** The latest request streams that a proxy has set up, in order. Only holders of a key add to it. Guarded by this. */
    private final SequencedSet<RequestImage> sealedRequests = new LinkedHashSet<>();

    private final AtomicLong dropped = new AtomicLong();
    private final Sealing sealing;
    private final IntPredicate memberStreams;
    private final Supplier<Set<InetAddress>> members;

    private volatile List<SecretKey> keys;
    private volatile Set<InetAddress> otherMembers = Set.of();

    private volatile AtomicCounter exported;

    // Guarded by this.
    private int socketCount;
    private Thread reloader;

    private DriverSealing(
            final Sealing sealing, final IntPredicate memberStreams, final Supplier<Set<InetAddress>> members) {
        this.sealing = sealing;
        this.memberStreams = memberStreams;
        this.members = members;
        keys = sealing.keys(PURPOSE);
        SealedSocket.prepare(keys, senderBuffers);
    }

    /** Like the other {@code install}, for the driver of a proxy or of another client of the cluster. */
    public static MediaDriver.Context install(final MediaDriver.Context context, final Sealing sealing) {
        return install(context, sealing, streamId -> false, Set::of);
    }

    /**
     * Seals a driver that is not launched yet, unless there is no key, and returns its context. The driver must have
     * Fencegate's send endpoints, and receive endpoints that validate. Its MTU is lowered by the overhead of
     * sealing, so that no datagram grows.
     *
     * @param memberStreams the IDs that streams among the members can have
     * @param otherMembers returns the addresses that belong to other members, and not to this one; it may block
     * @throws IllegalArgumentException if a system property replaces the endpoints of a sealed cluster's driver
     */
    public static MediaDriver.Context install(
            final MediaDriver.Context context,
            final Sealing sealing,
            final IntPredicate memberStreams,
            final Supplier<Set<InetAddress>> otherMembers) {
        if (sealing.state() == Sealing.State.OFF) {
            return context;
        }
        for (final String property : List.of(
                Configuration.SEND_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME,
                Configuration.RECEIVE_CHANNEL_ENDPOINT_SUPPLIER_PROP_NAME)) {
            if (System.getProperty(property) != null) {
                throw new IllegalArgumentException("a system property replaces the endpoints that seal the cluster's"
                        + " datagrams: property=" + property + "; remove it");
            }
        }
        INSTALLED.put(context, new DriverSealing(sealing, memberStreams, otherMembers));
        return context.mtuLength(context.mtuLength() - SealedSocket.OVERHEAD);
    }

    /** Returns a notice for the operator if this process seals datagrams without OpenSSL. */
    public static Optional<String> slowCipherNotice() {
        return INSTALLED.isEmpty() || SealedSocket.usesOpenSsl()
                ? Optional.empty()
                : Optional.of(
                        "cannot load OpenSSL's libcrypto, so datagrams are sealed with the JDK's AES-GCM, which is"
                                + " slower and allocates for each one; install OpenSSL 3");
    }

    /** Returns a driver's sealing, or null if it has none. */
    public static DriverSealing of(final MediaDriver.Context context) {
        return INSTALLED.get(context);
    }

    /**
     * Returns the stream on which a client asks a sequencer for its responses. If this process seals the client's driver,
     * that is the negative of a direct client's stream, which makes the sequencer seal them.
     */
    public static int egressStreamId(final String aeronDirectoryName, final int ofDirectClient) {
        return find(aeronDirectoryName) == null ? ofDirectClient : -ofDirectClient;
    }

    /** Returns the {@link #droppedCount} of the driver that this process runs in a directory, or else 0. */
    public static LongSupplier droppedCounter(final String aeronDirectoryName) {
        final DriverSealing sealing = find(aeronDirectoryName);
        return sealing == null ? () -> 0 : sealing.dropped::get;
    }

    /** Returns how many of a driver's datagrams were forged, changed, replayed, of an ended session, or wrongly plain. */
    public static long droppedCount(final MediaDriver.Context context) {
        final DriverSealing sealing = of(context);
        return sealing == null ? 0 : sealing.dropped.get();
    }

    /** Returns whether a stream carries this node's responses to a direct client, and so is plain. */
    public boolean isDirectEgress(final int streamId) {
        return StreamKinds.isDirectEgress(streamId, memberStreams);
    }

    @Override
    public List<SecretKey> keys() {
        return keys;
    }

    @Override
    public boolean isRequired() {
        return sealing.isSealed();
    }

    @Override
    public boolean isOfOtherMember(final InetAddress address) {
        return otherMembers.contains(address);
    }

    @Override
    public void onDropped() {
        dropped.incrementAndGet();
        if (exported != null) {
            exported.increment();
        }
    }

    /** Notes that the sender of a request stream accepts only sealed responses. */
    public synchronized void onSealedRequests(final RequestImage requests) {
        sealedRequests.addLast(requests);
        if (sealedRequests.size() > SEALED_REQUESTS_MAX) {
            sealedRequests.removeFirst();
        }
    }

    synchronized boolean isSealed(final RequestImage requests) {
        return sealedRequests.contains(requests);
    }

    /** Adds the counter of {@link #DROPPED_TYPE_ID}, unless it exists. Only the driver's conductor may call it. */
    void export(final CountersManager counters) {
        if (exported == null) {
            exported = counters.newCounter("sealed datagrams dropped", DROPPED_TYPE_ID);
        }
    }

    /** Returns the state for an open socket of the driver's sender or receiver. Call {@link #onClosed} after its use. */
    synchronized SealedSocket newSocket(
            final DatagramChannel channel,
            final boolean isOfSender,
            final boolean isInitiator,
            final SealedSocket.Sender sender) {
        final int port = port(channel);
        if (socketCount++ == 0) {
            reloader = Thread.ofPlatform().daemon().name("fencegate-keys").start(this::reload);
        }
        final SealingBuffers buffers = isOfSender ? senderBuffers : receiverBuffers;
        return new SealedSocket(this, buffers, SystemNanoClock.INSTANCE, sender, isInitiator, port);
    }

    synchronized void onClosed() {
        if (--socketCount == 0) {
            reloader.interrupt();
        }
    }

    private static DriverSealing find(final String aeronDirectoryName) {
        synchronized (INSTALLED) {
            for (final Map.Entry<MediaDriver.Context, DriverSealing> entry : INSTALLED.entrySet()) {
                if (Path.of(entry.getKey().aeronDirectoryName()).equals(Path.of(aeronDirectoryName))) {
                    return entry.getValue();
                }
            }
        }
        return null;
    }

    private void reload() {
        try {
            while (true) {
                otherMembers = members.get();
                final List<SecretKey> latest = sealing.keys(PURPOSE);
                if (!latest.equals(keys)) {
                    keys = latest;
                }
                Thread.sleep(RELOAD_INTERVAL_MS);
            }
        } catch (final InterruptedException ignored) {
            // The driver has no socket left.
        }
    }

    private static int port(final DatagramChannel channel) {
        try {
            return ((InetSocketAddress) channel.getLocalAddress()).getPort();
        } catch (final IOException closed) {
            throw new UncheckedIOException("cannot read a UDP socket's port", closed);
        }
    }
}
