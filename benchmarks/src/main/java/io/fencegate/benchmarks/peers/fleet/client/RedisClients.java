package io.fencegate.benchmarks.peers.fleet.client;

import io.fencegate.benchmarks.peers.load.ClientErrors;
import io.fencegate.benchmarks.peers.load.FleetClient;
import io.fencegate.benchmarks.peers.load.FleetLoad;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.harness.Replies;
import io.fencegate.harness.RespConnection;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.agrona.CloseHelper;

/**
 * Redis-protocol clients over TLS, each with a thread. Of ten, eight hold a lock, one waits for such a lock, and one
 * follows a holder's records. Thread-safe.
 */
public final class RedisClients implements FleetClient.Factory {
    private static final int TIMEOUT_MS = 10_000;
    private static final int BLOCK_MS = 5_000;
    private static final int RETRY_MS = 500;
    private static final long WAIT_MS = TimeUnit.HOURS.toMillis(24);

    /**
     * Real clients have their own CPUs. Hundreds of threads in a handshake would leave none for the servers. The wait
     * for a permit counts against the TTL.
     */
    private final Semaphore handshakes = new Semaphore(8, true);

    private final ClientErrors errors = new ClientErrors();
    private final AtomicInteger count = new AtomicInteger();
    private final int[] ports;
    private final SocketFactory sockets;
    private final List<String> login;
    private volatile Holder latest;

    private RedisClients(final String[] args) throws IOException, GeneralSecurityException {
        ports = Stream.of(args[0].split(","))
                .mapToInt(address -> HostPort.parse("proxy", address, 0).port())
                .toArray();
        sockets = trusting(Path.of(args[1]));
        login = Files.readAllLines(Path.of(args[2])).stream()
                .filter(line -> line.startsWith("app:"))
                .flatMap(line -> Stream.of(line.split(":", 2)))
                .toList();
    }

    /** Serves a fleet's commands. The arguments are the proxies' addresses, their certificate and a login file. */
    public static void main(final String[] args) throws IOException, GeneralSecurityException {
        final RedisClients factory = new RedisClients(args);
        FleetLoad.serveProcess(factory, factory.errors);
    }

    private static SocketFactory trusting(final Path certificate) throws IOException, GeneralSecurityException {
        final KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream pem = Files.newInputStream(certificate)) {
            store.setCertificateEntry(
                    "proxy", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        final TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }

    @Override
    public FleetClient connect(final String name) throws IOException {
        final int role = count.getAndIncrement() % 10;
        final Client client;
        if (role < 8 || latest == null) {
            client = new Holder(name);
        } else {
            client = role == 8 ? new Waiter(latest) : new Follower(latest);
        }
        try {
            client.begin();
        } catch (final IOException | RuntimeException failure) {
            client.close();
            throw failure;
        }
        client.thread.start();
        return client;
    }

    /** A connection that moves to another proxy when it breaks. */
    private abstract class Client implements FleetClient {
        private final Thread thread = new Thread(this::run, "redis-client");
        private int proxy = ThreadLocalRandom.current().nextInt(ports.length);
        private volatile RespConnection connection;

        /** Sends the first command. */
        abstract void begin() throws IOException;

        /** Renews or waits once, on the client's thread. */
        abstract void poll() throws IOException, InterruptedException;

        private void run() {
            while (!thread.isInterrupted()) {
                try {
                    poll();
                } catch (final InterruptedException closed) {
                    return;
                } catch (final IOException | RuntimeException failure) {
                    if (!thread.isInterrupted()) {
                        errors.add(failure);
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MS));
                    }
                }
            }
        }

        /** Tries each proxy once. Every command here is harmless to repeat. */
        synchronized Object call(final Object... words) throws IOException {
            final int step = ThreadLocalRandom.current().nextInt(1, ports.length);
            for (int attempt = 1; ; attempt++) {
                try {
                    if (connection == null) {
                        logInInTurn();
                    }
                    return connection.call(words);
                } catch (final IOException broken) {
                    CloseHelper.close(connection);
                    connection = null;
                    proxy = (proxy + step) % ports.length;
                    if (attempt == ports.length || thread.isInterrupted()) {
                        throw broken;
                    }
                }
            }
        }

        /** A command that blocks has that much longer. */
        int timeoutMs() {
            return BLOCK_MS + TIMEOUT_MS;
        }

        private void logInInTurn() throws IOException {
            handshakes.acquireUninterruptibly();
            try {
                logIn();
            } finally {
                handshakes.release();
            }
        }

        private void logIn() throws IOException {
            connection = new RespConnection(sockets.createSocket(), ports[proxy], timeoutMs());
            try {
                connection.call("AUTH", login);
            } catch (final RespConnection.ErrorReply refused) {
                throw new IOException("the login failed", refused);
            }
        }

        @Override
        public boolean write() throws IOException {
            return true;
        }

        @Override
        public void close() {
            thread.interrupt();
            CloseHelper.close(connection);
        }
    }

    /** Like the Java client, it also counts its lock as lost if no renewal is confirmed within the TTL. */
    private final class Holder extends Client {
        private static final long TTL_NS = TimeUnit.MILLISECONDS.toNanos(TTL_MS);

        private final String name;
        private volatile String ticket;
        private volatile long renewedNs;
        private volatile long nextOffset;
        private volatile boolean isLost;

        Holder(final String name) {
            this.name = name;
        }

        @Override
        void begin() throws IOException {
            renewedNs = System.nanoTime();
            ticket = Objects.requireNonNull(Replies.lock(call("FG.ACQUIRE", name, TTL_MS)), "the lock is taken")
                    .ticket();
            latest = this;
        }

        @Override
        void poll() throws IOException, InterruptedException {
            TimeUnit.NANOSECONDS.sleep(renewedNs + TTL_NS / 3 - System.nanoTime());
            if (!renew()) {
                close();
            }
        }

        @Override
        int timeoutMs() {
            return TIMEOUT_MS;
        }

        private boolean renew() throws IOException {
            final long sentNs = System.nanoTime();
            if (callAsHolder("FG.RENEW", ticket) instanceof List<?> reply && confirm()) {
                ticket = (String) reply.get(1);
                renewedNs = sentNs;
            }
            return !isLost;
        }

        @Override
        public boolean write() throws IOException {
            if (callAsHolder("FG.APPEND", ticket, "*", new byte[PAYLOAD_LENGTH]) instanceof Long offset) {
                nextOffset = offset + 1;
            }
            return !isLost;
        }

        /** It relies on the renewals, because one more would prolong the lease. */
        @Override
        public boolean confirm() {
            if (!isLost && System.nanoTime() - renewedNs > TTL_NS) {
                isLost = true;
                errors.add(new IOException("no renewal was confirmed within the TTL: name=" + name));
            }
            return !isLost;
        }

        /** Returns null once the lock is lost. */
        private Object callAsHolder(final Object... words) throws IOException {
            try {
                return confirm() ? call(words) : null;
            } catch (final RespConnection.ErrorReply error) {
                if (List.of("LEASE_LOST", "STALE_TOKEN").contains(error.verdict())) {
                    isLost = true;
                }
                throw error;
            }
        }
    }

    /** It queues again if its wait is cancelled. */
    private final class Waiter extends Client {
        private final String id = UUID.randomUUID().toString();
        private final Holder holder;
        private int serial = 1;
        private volatile boolean isQueued;

        Waiter(final Holder holder) {
            this.holder = holder;
        }

        @Override
        void begin() throws IOException {
            ask(0);
        }

        @Override
        void poll() throws IOException {
            ask(BLOCK_MS);
        }

        private void ask(final int blockMs) throws IOException {
            Object reply = null;
            try {
                reply = call(
                        "FG.ACQUIRE",
                        holder.name,
                        TTL_MS,
                        "WAIT",
                        WAIT_MS,
                        "ID",
                        id,
                        "SERIAL",
                        serial,
                        "BLOCK",
                        blockMs);
            } catch (final RespConnection.ErrorReply error) {
                if (List.of("WAIT_CANCELLED", "REQUEST_TOO_OLD").contains(error.verdict())) {
                    serial++;
                }
                throw error;
            } finally {
                isQueued = reply instanceof Long;
            }
            if (reply instanceof List) {
                holder.isLost = true;
                close();
            }
        }

        @Override
        public boolean confirm() throws IOException {
            if (!isQueued && !holder.isLost) {
                throw new IOException("a waiter is not in the queue yet: name=" + holder.name);
            }
            return true;
        }
    }

    /** It must receive every record of its holder. */
    private final class Follower extends Client {
        private final Holder holder;
        private volatile long nextOffset;

        Follower(final Holder holder) {
            this.holder = holder;
        }

        @Override
        void begin() throws IOException {
            call("PING");
        }

        @Override
        void poll() throws IOException {
            final int records = Replies.entries(call("FG.READ", holder.name, nextOffset, "BLOCK", BLOCK_MS))
                    .size();
            nextOffset += records;
        }

        @Override
        public boolean confirm() throws IOException {
            if (nextOffset < holder.nextOffset) {
                throw new IOException("a follower has not caught up yet: name=" + holder.name);
            }
            return true;
        }
    }
}
