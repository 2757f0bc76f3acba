package io.fencegate.client.relay;

import io.fencegate.client.link.OutOfMemory;
import io.fencegate.client.login.Login;
import io.fencegate.codecs.text.NameText;
import io.fencegate.core.login.LoginRefusal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.security.cert.CertificateException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.agrona.CloseHelper;

/**
 * Tries each proxy once, until one relays. It runs on another thread, because name lookups and TLS handshakes are
 * slow. The client's thread reads the results once {@link #isDone()}.
 *
 * <p>A client's first search passes over proxies that are not ready, and falls back on the first of them. Later searches
 * do not: no proxy is ready during an election, and all clients of a dead host would try them all.
 */
final class ProxySearch {
    private static final SearchThreads THREADS =
            new SearchThreads(8 * Runtime.getRuntime().availableProcessors(), TimeUnit.MILLISECONDS.toNanos(100));

    /** A proxy whose name takes longer to resolve is tried after the others. */
    private static final long LOOKUP_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Set<String> problems = new LinkedHashSet<>();
    private final FutureTask<Void> task = new FutureTask<>(this::run, null);
    private final CountDownLatch done = new CountDownLatch(1);
    private final ProxyAddresses addresses;
    private final Login login;
    private final List<Integer> expected;
    private final long timeoutNs;
    private final long loadDelayNs;
    private final SocketWait sleeper;

    private NameLookups names = NameLookups.SYSTEM;
    private TlsFiles tlsFiles;
    private int index;
    private SSLContext tls;
    private byte[] secret;
    private ProxySocket socket;
    private ProxyHandshake.Greeting greeting;
    private LoginRefusal refusal;
    private boolean mayBeResized;
    private boolean mayPass;
    private boolean areAllDifferent = true;
    private boolean isCancelled;
    private boolean isSatisfied;
    private int foundIndex;
    private volatile boolean hasUntried;
    private volatile long progressNs = System.nanoTime();

    /**
     * Prepares the search.
     *
     * @param first the index of the proxy to try first
     * @param expected the member counts that a proxy must have, or null in a client's first search
     * @param sleeper is woken at the end; may be null
     */
    ProxySearch(
            final ProxyAddresses addresses,
            final Login login,
            final int first,
            final List<Integer> expected,
            final long timeoutNs,
            final long loadDelayNs,
            final SocketWait sleeper) {
        this.loadDelayNs = loadDelayNs;
        this.sleeper = sleeper;
        this.addresses = addresses;
        this.tlsFiles = new TlsFiles(addresses);
        this.login = login;
        this.index = first;
        this.expected = expected;
        this.timeoutNs = timeoutNs;
    }

    /** Replaces the name service of a search that has not started. */
    ProxySearch resolveWith(final NameLookups lookups) {
        names = lookups;
        return this;
    }

    /** Lets a search that has not started fall back on the files' content in earlier searches. */
    ProxySearch secureWith(final TlsFiles files) {
        tlsFiles = files;
        return this;
    }

    /** Lets a search that has not started accept another number of members, as the client of a cluster must. */
    ProxySearch allowResize(final boolean isAllowed) {
        mayBeResized = isAllowed;
        return this;
    }

    /** Starts the search, after those whose clients need a connection before {@code dueNs}. */
    ProxySearch start(final long dueNs) {
        THREADS.execute(task, dueNs);
        return this;
    }

    boolean isDone() {
        return done.getCount() == 0;
    }

    /** Returns for how long the last address has been silent, or 0 while others are left to try. */
    long silentNs(final long nowNs) {
        return hasUntried ? 0 : nowNs - progressNs;
    }

    private void onProgress() {
        progressNs = System.nanoTime();
    }

    /** Waits for the end, the time limit or an interrupt. */
    void await(final long limitNs) {
        try {
            done.await(limitNs, TimeUnit.NANOSECONDS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the socket, which is ready for frames, or null if no proxy relays. */
    ProxySocket socket() {
        return socket;
    }

    int index() {
        return foundIndex;
    }

    ProxyAddresses addresses() {
        return addresses;
    }

    ProxyHandshake.Greeting greeting() {
        return greeting;
    }

    /** Returns the secret that each proxy was sent. */
    byte[] secret() {
        return secret;
    }

    /** Returns why a proxy has refused the login, or null. */
    LoginRefusal refusal() {
        return refusal;
    }

    /** Returns whether another search may succeed, although nobody changes a setting or closes a client. */
    boolean mayPass() {
        return mayPass && refusal == null;
    }

    /** Returns whether every proxy has other partitions or members than expected. */
    boolean areAllDifferent() {
        return areAllDifferent;
    }

    String problems() {
        return String.join("; ", problems);
    }

    /** Ends the search, and closes the socket that it has found or will find. */
    synchronized void cancel() {
        isCancelled = true;
        task.cancel(true);
        CloseHelper.quietClose(socket);
    }

    private void run() {
        try {
            tryProxies();
        } catch (final RuntimeException | Error failure) {
            areAllDifferent = false;
            mayPass = OutOfMemory.isCauseOf(failure);
            problems.add(failure instanceof IllegalArgumentException ? failure.getMessage() : failure.toString());
        } finally {
            done.countDown();
            if (sleeper != null) {
                sleeper.wake();
            }
        }
    }

    private void tryProxies() {
        tls = tlsFiles.next();
        secret = login.secrets().next();
        final int count = addresses.proxies().size();
        final Queue<Candidate> untried = new ArrayDeque<>();
        for (int i = 0; i < count; i++) {
            untried.add(new Candidate((index + i) % count));
        }
        while (!untried.isEmpty() && !isSatisfied && !task.isCancelled()) {
            final Candidate next = untried.remove();
            index = next.position;
            onProgress();
            hasUntried = !untried.isEmpty();
            final List<InetAddress> hosts = next.awaitHosts();
            if (hosts == null) {
                untried.add(next);
            } else {
                tryProxy(new ArrayList<>(hosts), untried.isEmpty());
            }
        }
    }

    private void tryProxy(final List<InetAddress> hosts, final boolean isLast) {
        // Spreads clients over the addresses of one name, and keeps a silent one from always being first.
        Collections.shuffle(hosts);
        for (int i = 0; i < hosts.size() && !isSatisfied && !task.isCancelled(); i++) {
            onProgress();
            hasUntried = !isLast || i < hosts.size() - 1;
            tryHost(addresses.proxies().get(index), hosts.get(i));
        }
    }

    private void tryHost(final InetSocketAddress proxy, final InetAddress host) {
        SocketChannel channel = null;
        ProxyHandshake handshake = null;
        try {
            channel = SocketChannel.open();
            final ProxySocket opened = tls == null ? new ProxySocket(channel) : new TlsSocket(channel, tls, proxy);
            handshake = new ProxyHandshake(opened, timeoutNs, timeoutNs + 2 * loadDelayNs, this::onProgress);
            onGreeting(opened, handshake.run(new InetSocketAddress(host, proxy.getPort()), login.principal(), secret));
        } catch (final ProxyHandshake.RefusedException refused) {
            refusal = refused.refusal == null ? refusal : refused.refusal;
            onProblem(refused.getMessage(), false);
        } catch (final SSLException failed) {
            onProblem(describe(failed), false);
        } catch (final IOException failed) {
            final boolean isMute = handshake != null && channel.isConnected() && !handshake.hasReply();
            onProblem(failed.getMessage() + (isMute ? schemeHint(tls != null) : ""), true);
        } catch (final RuntimeException failed) {
            onProblem(failed.toString(), false);
        } finally {
            CloseHelper.quietCloseAll(handshake, socket != null && socket.channel == channel ? null : channel);
        }
    }

    private synchronized void onGreeting(final ProxySocket opened, final ProxyHandshake.Greeting found) {
        if (expected != null && !fits(found.memberCounts())) {
            problems.add(addresses.name(index) + ": its partitions have " + found.memberCounts() + " members, not "
                    + expected);
        } else if (!isCancelled) {
            isSatisfied = found.isReady() || expected != null;
            if (socket == null || isSatisfied && !found.instanceId().equals(greeting.instanceId())) {
                CloseHelper.quietClose(socket);
                socket = opened;
                greeting = found;
                foundIndex = index;
            }
        }
    }

    private boolean fits(final List<Integer> memberCounts) {
        return mayBeResized ? memberCounts.size() == expected.size() : memberCounts.equals(expected);
    }

    static String describe(final SSLException failed) {
        final String message = "the TLS handshake failed: " + NameText.printable(String.valueOf(failed.getMessage()));
        if (failed.getCause() instanceof CertificateException) {
            return message + " (the certificate must name this host, and its authority must be in ca=FILE or in the"
                    + " JVM's trust store)";
        }
        return message
                + (failed instanceof SSLHandshakeException
                        ? " (a proxy with proxy.tls.client.ca needs cert= from that authority, and the key= of it)"
                        : schemeHint(true));
    }

    static String schemeHint(final boolean hasTls) {
        return !hasTls
                ? " (a proxy with TLS needs fencegate+tls://)"
                : " (a proxy without TLS needs fencegate+tcp://, and one with proxy.tls.client.ca needs cert= and key=)";
    }

    private void onProblem(final String problem, final boolean isTransient) {
        problems.add(addresses.name(index) + ": " + problem);
        mayPass |= isTransient;
        areAllDifferent = false;
    }

    /** A proxy that has not been tried yet. */
    private final class Candidate {
        private final int position;
        private Future<InetAddress[]> lookup;
        private long deadlineNs;

        Candidate(final int position) {
            this.position = position;
        }

        /** Waits briefly for its addresses. Returns none if the lookup has failed, and null if it needs more time. */
        List<InetAddress> awaitHosts() {
            if (lookup == null) {
                lookup = names.start(addresses.proxies().get(position).getHostString());
                deadlineNs = System.nanoTime() + timeoutNs;
            }
            try {
                return List.of(lookup.get(LOOKUP_WAIT_NS, TimeUnit.NANOSECONDS));
            } catch (final ExecutionException unknown) {
                onProblem("the host name does not resolve", true);
            } catch (final TimeoutException | InterruptedException unfinished) {
                if (System.nanoTime() - deadlineNs < 0) {
                    return null;
                }
                onProblem("the host name does not resolve in time", true);
            }
            return List.of();
        }
    }
}
