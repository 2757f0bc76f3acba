package io.fencegate.testkit;

import io.aeron.exceptions.AeronException;
import io.fencegate.assembly.EmbeddedDeployment;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.client.error.StaleTokenException;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.core.fence.IssuerRule;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.journal.Floor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;

/**
 * A real sequencer and gateway inside the test's JVM, in a temporary directory and on free loopback ports.
 *
 * <p>Thread-safe, and several can run at once. A server failure is thrown by {@link #close()} and never halts the JVM.
 */
public final class EmbeddedFencegate implements AutoCloseable {
    /** Gives each new instance a route, unless it is null. */
    static volatile Function<ClientConfig, Route> routes;

    /** The login that each new instance requires, or null. */
    static volatile Account requiredAccount;

    private static final int START_ATTEMPTS = 3;
    private static final int MEMBERS = 3;

    private final List<FencegateConnection> connections = new ArrayList<>();
    private final List<Grant> pendingFences = new ArrayList<>();
    private final Account account = requiredAccount;
    private final Path directory;
    private final EmbeddedDeployment servers;
    private Route route;
    private boolean isClosed;

    /** A login, and the credentials with which the servers check it. */
    record Account(String principal, String secret, CredentialBook credentials) {}

    /** Another way to the servers, with which the proxy's tests run those of the client. */
    interface Route extends AutoCloseable {
        String url();

        @Override
        void close();
    }

    private EmbeddedFencegate(final int nodes, final int gateways, final IssuerRule issuer) throws IOException {
        directory = Files.createTempDirectory("fencegate-");
        try {
            servers = new EmbeddedDeployment(
                    directory, nodes, gateways, issuer, account == null ? CredentialBook.NONE : account.credentials());
        } catch (final RuntimeException | Error failure) {
            FileTree.tryDelete(directory);
            throw failure;
        }
        try {

            route = routes == null ? null : routes.apply(clientConfig());
        } catch (final Throwable failure) {
            CloseHelper.quietClose(this);
            throw failure;
        }
    }

    /**
     * Starts a one-node sequencer and a gateway, and waits until they are ready.
     *
     * @return the running instance
     * @throws IllegalStateException if a required JVM flag is missing
     */
    public static EmbeddedFencegate start() {
        return start(1);
    }

    /**
     * Starts a sequencer cluster and a gateway, and waits until they are ready.
     *
     * @param nodes 1, 3 or 5
     * @return the running instance
     */
    public static EmbeddedFencegate start(final int nodes) {
        if (nodes != 1 && nodes != 3 && nodes != 5) {
            throw new IllegalArgumentException("A sequencer has 1, 3 or 5 nodes, not " + nodes + ".");
        }
        return start(nodes, 1, IssuerRule.SEQUENCER);
    }

    /**
     * Starts a one-node sequencer and a replicated gateway of three members, and waits until they are ready.
     *
     * @return the running instance
     */
    public static EmbeddedFencegate startReplicated() {
        return start(1, MEMBERS, IssuerRule.SEQUENCER);
    }

    /**
     * Starts only a gateway, for the tokens of another lock service. Connect with {@link #url()} and that service.
     *
     * @param kind of the service
     * @return the running instance; close it
     */
    public static EmbeddedFencegate startExternal(final Issuer.Kind kind) {
        return start(1, 1, new IssuerRule(Objects.requireNonNull(kind, "kind"), null));
    }

    private static EmbeddedFencegate start(final int nodes, final int gateways, final IssuerRule issuer) {
        JvmSetup.apply();
        return onOwnThread(() -> startWithRetries(nodes, gateways, issuer));
    }

    private static EmbeddedFencegate startWithRetries(final int nodes, final int gateways, final IssuerRule issuer) {
        for (int attempt = 1; ; attempt++) {
            try {
                return new EmbeddedFencegate(nodes, gateways, issuer);
            } catch (final IOException unwritable) {
                throw new UncheckedIOException(
                        "Cannot write to java.io.tmpdir: " + System.getProperty("java.io.tmpdir"), unwritable);
            } catch (final AeronException | IllegalStateException failure) {
                // Another process can take a port between its choice and its use.
                if (attempt == START_ATTEMPTS) {
                    throw failure;
                }
            }
        }
    }

    /** {@return a connection string that uses IPC, unless the gateway is replicated; append parameters with {@code &}} */
    public String url() {
        if (route != null) {
            return route.url();
        }
        final String encoded = URLEncoder.encode(directory.toString(), StandardCharsets.UTF_8);
        return ConnectionString.LOCAL + "?dir=" + encoded.replace("+", "%20").replace("%2F", "/");
    }

    /** {@return a connection string that uses UDP, as a client on another host does} */
    public String udpUrl() {
        return servers.udpUrl();
    }

    /**
     * Opens a connection, which is a separate lease holder.
     *
     * @return a connection that is closed with this instance at the latest
     */
    public synchronized FencegateConnection connect() {
        checkOpen();
        final FencegateConnection connection = FencegateConnection.connect(url());
        connections.add(connection);
        return connection;
    }

    /** {@return a configuration for the polling client} */
    public ClientConfig clientConfig() {
        final LocalEndpoints endpoints = servers.endpoints();
        final ClientConfig config = ClientConfig.of(endpoints.aeronDirectory())
                .withSequencer(endpoints.sequencer())
                .withGateway(endpoints.gateway());
        return account == null ? config : config.withCredentials(account.principal(), account.secret());
    }

    /** {@return the gateway's journal directory, or member 0's if it is replicated} */
    public Path journalDirectory() {
        return servers.journalDirectory();
    }

    /**
     * Ends a lease now, by revoking it, and fences its holder. The holder finds out at its next write or renewal.
     * A stopped gateway gets the fence when it is started.
     *
     * @param name the lock, election or resource
     * @throws IllegalStateException if nobody holds it
     */
    public synchronized void expireLease(final String name) {
        checkOpen();
        try (FencegateClient operator = FencegateClient.connect(clientConfig())) {
            if (!operator.describe(name).isHeld()) {
                throw new IllegalStateException("Cannot expire the lease on " + name + ": nobody holds it.");
            }
            pendingFences.add(operator.revoke(name).grant());
            if (servers.isGatewayRunning()) {
                raisePendingFences(operator);
            }
        }
    }

    private void raisePendingFences(final FencegateClient operator) {
        while (!pendingFences.isEmpty()) {
            try {
                operator.open(pendingFences.remove(0)).close();
            } catch (final StaleTokenException ignored) {
                // The next holder has already raised the fence.
            }
        }
    }

    private void startAndFence(final Runnable start) {
        deferInterrupt(() -> {
            start.run();
            if (!pendingFences.isEmpty()) {
                try (FencegateClient operator = FencegateClient.connect(clientConfig())) {
                    raisePendingFences(operator);
                }
            }
        });
    }

    /** Stops the gateway, or all its members, and keeps the journal. */
    public synchronized void stopGateway() {
        deferInterrupt(servers::stopGateway);
    }

    /**
     * Stops the leader of a replicated gateway. The other members elect a new one if they are a majority.
     *
     * @throws IllegalStateException if the gateway is not replicated, or has no leader
     */
    public synchronized void stopGatewayLeader() {
        checkOpen();
        deferInterrupt(servers::stopGatewayLeader);
    }

    /** Starts the gateway, or those of its members that are stopped, and waits until it is ready. */
    public synchronized void startGateway() {
        checkOpen();
        startAndFence(servers::startGateway);
    }

    /**
     * Restarts the gateway with a token floor, as {@code --floor} does.
     *
     * @param floor the lowest token that it accepts from now on
     * @throws IllegalStateException if the gateway is replicated
     */
    public synchronized void restartGateway(final long floor) {
        checkOpen();
        startAndFence(() -> servers.restartGateway(new Floor(floor)));
    }

    /** Stops all sequencer nodes and keeps their logs. */
    public synchronized void stopSequencer() {
        deferInterrupt(servers::stopSequencer);
    }

    /** Stops the sequencer's leader. The other nodes elect a new one if they are a majority. */
    public synchronized void stopSequencerLeader() {
        checkOpen();
        deferInterrupt(servers::stopSequencerLeader);
    }

    /** Stops any running sequencer nodes, starts all of them, and waits for a leader. */
    public synchronized void restartSequencer() {
        checkOpen();
        deferInterrupt(servers::restartSequencer);
    }

    /**
     * Closes the connections from {@link #connect()}, stops the servers and deletes their files.
     *
     * @throws IllegalStateException if a server failed while it ran
     */
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try {
            deferInterrupt(
                    () -> CloseHelper.closeAll(() -> connections.forEach(CloseHelper::quietClose), route, servers));
        } finally {
            FileTree.tryDelete(directory);
        }
    }

    private static void deferInterrupt(final Runnable action) {
        onOwnThread(() -> {
            action.run();
            return null;
        });
    }

    /** An interrupt of the caller, as by a test's timeout, would close any file that a server uses on its thread. */
    private static <T> T onOwnThread(final Supplier<T> action) {
        try {
            return CompletableFuture.supplyAsync(action, task -> new Thread(task, "fencegate-testkit").start())
                    .join();
        } catch (final CompletionException failed) {
            LangUtil.rethrowUnchecked(failed.getCause());
            throw failed;
        }
    }

    private void checkOpen() {
        if (isClosed) {
            throw new IllegalStateException("The embedded Fencegate is closed.");
        }
    }
}
