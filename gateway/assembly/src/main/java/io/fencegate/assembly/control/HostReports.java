package io.fencegate.assembly.control;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.secret.StoredSealing;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.StatusQuery;
import io.fencegate.client.connection.address.StatusReport;
import io.fencegate.transport.link.Link;
import io.fencegate.transport.link.Sealing;
import io.fencegate.transport.link.WrongKeyException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Reads the status reports on which a host acts. Anyone at a host's address can answer at its status port, so a sealed
 * host reads them from the control port, where the sender proves a key that is live here.
 *
 * <p>Thread-safe.
 */
public final class HostReports {
    private static final int CONNECT_TIMEOUT_MS = 2000;

    /** Includes the first TLS handshake of both processes. */
    private static final int PROVEN_TIMEOUT_MS = 5000;

    private final Sealing host;
    private final Sealing links;

    /** Creates the reader of a host that has this sealing. */
    public HostReports(final Sealing host) {
        this.host = host;
        links = Sealing.of(host::keys, Sealing.State.ASSUMED);
    }

    /** Creates the reader of the host that has this data directory. */
    public static HostReports of(final Configuration configuration, final Path directory) {
        return new HostReports(StoredSealing.open(configuration, directory, StoredSealing.Role.SEQUENCER));
    }

    /**
     * Asks a host. Until this one is sealed, that may run 0.5.0, and is asked at its status port.
     *
     * @return completes as for {@link #askForProven}
     */
    public CompletableFuture<StatusReport> ask(final HostPort other) {
        // This also lets the sealing notice that the cluster has been sealed since it was opened.
        host.keys(Connection.REPORT_PURPOSE);
        return host.isSealed() ? askForProven(other) : StatusQuery.start(other, Duration.ofMillis(CONNECT_TIMEOUT_MS));
    }

    /**
     * Asks a host at its control port.
     *
     * @return completes within five seconds; exceptionally if there is no report from a holder of a live key
     */
    public CompletableFuture<StatusReport> askForProven(final HostPort other) {
        return CompletableFuture.supplyAsync(() -> read(other), StatusQuery::runOnNewThread)
                .orTimeout(PROVEN_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    /** Returns whether a query has failed because the other side has none of this host's live keys. */
    public static boolean isWrongKey(final Throwable failure) {
        return failure instanceof WrongKeyException || failure.getCause() != null && isWrongKey(failure.getCause());
    }

    private StatusReport read(final HostPort other) {
        try (Link link = new Link(links)) {
            link.connect(
                    InetSocketAddress.createUnresolved(other.host(), other.port() + Connection.PORT_OFFSET),
                    Connection.REPORT_PURPOSE,
                    CONNECT_TIMEOUT_MS,
                    PROVEN_TIMEOUT_MS);
            return StatusReport.parse(new String(Message.read(link.in()).payload(), StandardCharsets.US_ASCII));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
