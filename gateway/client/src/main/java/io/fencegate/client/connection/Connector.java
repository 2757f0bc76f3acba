package io.fencegate.client.connection;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.address.HostLookup;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.client.connection.engine.ClientSource;
import io.fencegate.client.connection.engine.WritePipeline;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.login.Login;
import io.fencegate.client.login.LoginFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/** Turns a connection string into a polling client. Used on the connection's thread. */
final class Connector implements ClientSource {
    private static final long RECHECK_NS = TimeUnit.SECONDS.toNanos(1);

    private final long clientId = new SecureRandom().nextLong();
    private final ConnectionString url;
    private final long timeoutNs;
    private final boolean needsSequencer;
    private final Path directory;
    private final Login login;
    private LocalEndpoints local;
    private MediaDriver driver;
    private long checkedNs = System.nanoTime();
    private volatile String gateway;

    Connector(final ConnectionString url, final Duration timeout, final boolean needsSequencer) {
        this.needsSequencer = needsSequencer;
        this.url = url;
        this.timeoutNs = timeout.toNanos();
        this.directory = url.directory().orElseGet(() -> LocalEndpoints.defaultDirectory(System.getenv()));
        final Login given =
                url.credentialsFile().map(Connector::readLogin).or(url::login).orElse(Login.NONE);
        this.login = url.isSignatureRequired() ? given.requiringServerSignature() : given;
    }

    @Override
    public FencegateClient connect() {
        local = url.isLocal() ? LocalEndpoints.read(directory) : null;
        final ClientConfig config = config(Optional.ofNullable(local));
        if (gateway != null && !HostLookup.isAnyMemberKnown(gateway)) {
            checkHosts(gateway, null);
        }
        final FencegateClient client = FencegateClient.connect(config);
        if (!needsSequencer) {
            return client;
        }
        try {
            client.describe("fencegate");
        } catch (final LeaseRefusedException ignored) {
            // Any response proves the address and the login.
        } catch (final RuntimeException failure) {
            client.close();
            if (failure instanceof NotReachableException) {
                checkHosts(config.ingressEndpoints(), failure);
            }
            throw failure;
        }
        return client;
    }

    /** A restarted {@code fencegate up} picks new sequencer ports. */
    @Override
    public FencegateClient reconnectIfMoved() {
        if (local == null || System.nanoTime() - checkedNs < RECHECK_NS) {
            return null;
        }
        try {
            final LocalEndpoints found = LocalEndpoints.read(directory);
            final FencegateClient client =
                    found.equals(local) ? null : FencegateClient.connect(config(Optional.of(found)));
            local = found;
            return client;
        } catch (final NotReachableException stillDown) {
            return null;
        } finally {
            checkedNs = System.nanoTime();
        }
    }

    private ClientConfig config(final Optional<LocalEndpoints> found) {
        final String sequencer =
                found.map(LocalEndpoints::sequencer).or(url::sequencerEndpoints).orElse(null);
        if (sequencer == null && needsSequencer) {
            throw new NotReachableException(
                    (found.isPresent() ? LocalEndpoints.file(directory) : "The connection string")
                            + " names no sequencer. Give its hosts in the connection string, or connect with a LockService.",
                    null);
        }
        final String aeronDirectory = url.aeronDirectory()
                .map(Path::toString)
                .or(() -> found.map(LocalEndpoints::aeronDirectory))
                .orElseGet(this::embeddedDriver);
        gateway = url.gatewayChannel()
                .or(() -> found.map(LocalEndpoints::gateway))
                .orElse(null);
        ClientConfig config = ClientConfig.of(aeronDirectory)
                .withClientId(clientId)
                .withGateway(gateway)
                .withLogin(login)
                .withWriter(WritePipeline.WRITER)
                .withTimeouts(timeoutNs, Math.min(timeoutNs, ClientConfig.ATTEMPT_TIMEOUT_DEFAULT_NS), timeoutNs / 2);
        if (needsSequencer) {
            config = config.withSequencer(
                    sequencer, url.replyChannel().orElseGet(() -> HostLookup.replyChannel(sequencer)));
        }
        return url.label().map(config::withLabel).orElse(config);
    }

    private String embeddedDriver() {
        if (driver == null) {
            driver = EmbeddedDriver.launch();
        }
        return driver.aeronDirectoryName();
    }

    private static void checkHosts(final String addresses, final Throwable cause) {
        final Set<String> unknown = HostLookup.unknownHosts(addresses);
        if (!unknown.isEmpty()) {
            throw new NotReachableException(
                    "Cannot resolve " + String.join(", ", unknown) + ". Check the hosts in the connection string.",
                    cause);
        }
    }

    private static Login readLogin(final Path file) {
        try {
            return LoginFile.read(file);
        } catch (final IOException unreadable) {
            throw new IllegalArgumentException("Cannot read credentials=" + file + ": " + unreadable, unreadable);
        }
    }

    @Override
    public boolean hasGateway() {
        return gateway != null;
    }

    @Override
    public void close() {
        CloseHelper.close(driver);
    }
}
