package io.fencegate.transport.net;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The latest addresses of the host names that a media driver uses. While a name is in use, a thread of its own looks it
 * up once a second, so a slow name server delays neither the driver nor other names. A name keeps its last address while
 * it does not resolve, so a name server's outage breaks no connection.
 *
 * <p>Thread-safe.
 */
public final class HostAddresses implements AutoCloseable {
    private static final long INTERVAL_MS = 1000;
    private static final long WAIT_MS = 200;

    /** Longer than the five seconds after which Aeron resolves a silent endpoint again. */
    private static final int UNUSED_LOOKUPS_MAX = 10;

    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern FIXED =
            Pattern.compile("localhost|" + BYTE + "(\\." + BYTE + "){3}|\\[?[0-9a-fA-F.]*:[0-9a-fA-F:.%]*]?");

    private final Map<String, Name> names = new ConcurrentHashMap<>();
    private final NameService service;
    private final Consumer<String> listener;
    private final long intervalMs;
    private volatile boolean isClosed;

    /** Returns a host's addresses, and may block. */
    public interface NameService {
        /** Returns at least one address. */
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    /** The listener receives a line when a name stops resolving, resolves again, or moves. */
    public HostAddresses(final Consumer<String> listener) {
        this(InetAddress::getAllByName, INTERVAL_MS, listener);
    }

    /** Uses another name service and interval than the JVM's and one second. */
    public HostAddresses(final NameService service, final long intervalMs, final Consumer<String> listener) {
        this.service = service;
        this.intervalMs = intervalMs;
        this.listener = listener;
    }

    /** Returns whether a host is localhost or a literal address, which needs no name server and never moves. */
    public static boolean isFixed(final String host) {
        return FIXED.matcher(host).matches();
    }

    /** Returns the host of {@code host:port} if it can move, or else null. The endpoint may be null. */
    public static String movableHost(final String endpoint) {
        final int colon = endpoint == null ? -1 : endpoint.lastIndexOf(':');
        return colon < 1 || isFixed(endpoint.substring(0, colon)) || endpoint.startsWith("[")
                ? null
                : endpoint.substring(0, colon);
    }

    /** Returns a host's address, or null if it has none yet. Waits up to 200 ms if the name was not in use. */
    public InetAddress resolve(final String host) {
        try {
            if (isFixed(host)) {
                return InetAddress.getByName(host);
            }
            final Name name = names.computeIfAbsent(host, Name::new);
            final CountDownLatch firstLookup = name.use();
            if (firstLookup != null) {
                firstLookup.await(WAIT_MS, TimeUnit.MILLISECONDS);
            }
            return name.address;
        } catch (final UnknownHostException malformed) {
            return null;
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /**
     * Returns whether a name that was passed to {@link #resolve} now has another address than the one in use, which may
     * be unresolved. It keeps the name in use, and neither waits nor allocates.
     */
    public boolean hasMoved(final String host, final InetSocketAddress used) {
        final Name name = names.get(host);
        if (name == null) {
            return false;
        }
        name.use();
        final InetAddress latest = name.address;
        return latest != null && !latest.equals(used.getAddress());
    }

    /** Ends the threads. One that waits for a name server ends when the lookup returns. */
    @Override
    public void close() {
        isClosed = true;
        names.values().forEach(Name::interrupt);
    }

    private final class Name {
        private final String host;
        private volatile InetAddress address;
        private boolean isUnknown;
        private Thread thread;
        private int unusedLookups;

        Name(final String host) {
            this.host = host;
        }

        /** Returns a latch for the first lookup if this call started the thread, or else null. */
        synchronized CountDownLatch use() {
            unusedLookups = 0;
            if (thread != null || isClosed) {
                return null;
            }
            final CountDownLatch firstLookup = new CountDownLatch(1);
            final Thread started = new Thread(() -> follow(firstLookup), "fencegate-lookup");
            started.setDaemon(true);
            started.start();
            thread = started;
            return firstLookup;
        }

        synchronized void interrupt() {
            if (thread != null) {
                thread.interrupt();
            }
        }

        private synchronized boolean isStillUsed() {
            if (++unusedLookups > UNUSED_LOOKUPS_MAX || isClosed) {
                thread = null;
            }
            return thread != null;
        }

        private void follow(final CountDownLatch firstLookup) {
            try {
                do {
                    lookUp();
                    firstLookup.countDown();
                    Thread.sleep(intervalMs);
                } while (isStillUsed());
            } catch (final InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        }

        private void lookUp() {
            final InetAddress before = address;
            try {
                // A name server may rotate several addresses, which is no move.
                final InetAddress[] found = service.lookUp(host);
                address = Arrays.asList(found).contains(before) ? before : found[0];
                if (isUnknown || before != null && !before.equals(address)) {
                    listener.accept("resolved a host name: host=" + host + " address=" + address.getHostAddress());
                }
                isUnknown = false;
            } catch (final UnknownHostException | RuntimeException unknown) {
                if (!isUnknown) {
                    listener.accept("cannot resolve a host name, and keeps trying: host=" + host);
                }
                isUnknown = true;
            }
        }
    }
}
