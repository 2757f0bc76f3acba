package io.fencegate.assembly;

import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.embedded.EmbeddedSettings;
import io.fencegate.assembly.embedded.ServerFailures;
import io.fencegate.assembly.host.Servers;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.role.GatewayMembers;
import io.fencegate.assembly.role.LocalGateway;
import io.fencegate.assembly.role.Sequencers;
import io.fencegate.assembly.role.SingleGateway;
import io.fencegate.assembly.secret.PrivateFile;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.cluster.config.PortReservation;
import io.fencegate.core.fence.IssuerRule;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.journal.Floor;
import io.fencegate.replica.MemberConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.agrona.CloseHelper;

/**
 * A {@link Host} inside another program's JVM, whose servers can be stopped and started one by one. It leaves the
 * process alone: it installs no hook, pins no thread, and writes no server log. A fatal error does not halt the JVM, but
 * is thrown by {@link #close()}. Methods throw {@link IllegalStateException} if a server cannot start or has no leader.
 *
 * <p>Not thread-safe, except for the addresses. Several can run at once.
 */
public final class EmbeddedDeployment implements AutoCloseable {
    private final ServerFailures failures = new ServerFailures();
    private final Components components = new Components(() -> false, failures);
    private final Plan plan;
    private final Servers servers;
    private final LocalEndpoints endpoints;

    /**
     * Starts the servers on loopback ports, and waits until they are ready.
     *
     * @param directory an empty directory, which the caller deletes after closing
     * @param nodeCount the sequencer's nodes: 1, 3 or 5; ignored if tokens are external
     * @param gatewayCount 1, or 3 or 5 members of a replicated gateway
     * @param credentials unless they are empty, the servers require a login
     */
    public EmbeddedDeployment(
            final Path directory,
            final int nodeCount,
            final int gatewayCount,
            final IssuerRule issuer,
            final CredentialBook credentials) {
        components.addCheck(failures::throwRecent);
        try {
            final Plan common = EmbeddedSettings.plan(directory, issuer, nodeCount, gatewayCount);
            plan = withLogins(gatewayCount == 1 ? withUdp(common) : common, credentials);
            final Host host = new Host(plan, List.of(), components);
            run(() -> host.start(Optional.empty(), () -> new byte[0]));
            servers = host.servers();
            endpoints = LocalEndpoints.read(directory);
        } catch (final RuntimeException | Error failure) {
            CloseHelper.quietClose(components);
            throw failure;
        }
    }

    /** Returns the addresses for clients that share the media driver. */
    public LocalEndpoints endpoints() {
        return endpoints;
    }

    /** Returns a connection string for clients that have their own media driver. */
    public String udpUrl() {
        final String nodes =
                endpoints.sequencer() == null ? "" : endpoints.sequencer().replaceAll("\\d+=", "");
        return "fencegate://" + nodes + "?gateway=" + String.join(",", gateway().udpEndpoints());
    }

    /** Returns the directory of the gateway's journal, or of member 0's. */
    public Path journalDirectory() {
        return switch (gateway()) {
            case SingleGateway _ -> DataDirectory.journal(plan.directory());
            case GatewayMembers _ -> MemberConfig.journalOf(GatewayDirectory.member(plan.directory(), 0));
        };
    }

    /** Returns whether the gateway, or a majority of its members, is running. */
    public boolean isGatewayRunning() {
        return gateway().isRunning();
    }

    /** Starts the gateway, or those of its members that are stopped, and waits until it serves. */
    public void startGateway() {
        run(() -> servers.restartGateway(plan.floor()));
    }

    /** Stops a single gateway, and starts it with a token floor. */
    public void restartGateway(final Floor floor) {
        if (gateway() instanceof GatewayMembers) {
            throw new IllegalStateException("A replicated gateway takes a token floor only for a new journal.");
        }
        stopGateway();
        run(() -> servers.restartGateway(floor));
    }

    /** Stops the gateway or all its members, and keeps the journals. */
    public void stopGateway() {
        gateway().stop();
    }

    /** Waits for a leader among the members, and stops it. */
    public void stopGatewayLeader() {
        if (!(gateway() instanceof GatewayMembers members)) {
            throw new IllegalStateException("A single gateway has no leader. Start a replicated one.");
        }
        run(members::stopLeader);
    }

    /** Stops the sequencer's nodes, and keeps their logs. */
    public void stopSequencer() {
        servers.sequencer().ifPresent(Sequencers::stop);
    }

    /** Waits for the sequencer's leader, and stops it. */
    public void stopSequencerLeader() {
        run(sequencer()::stopLeader);
    }

    /** Stops the running nodes, starts all of them, and waits for a leader. */
    public void restartSequencer() {
        final Sequencers sequencer = sequencer();
        sequencer.stop();
        run(sequencer::start);
        run(sequencer::awaitReady);
    }

    /**
     * Stops all servers, and releases the ports.
     *
     * @throws IllegalStateException if a server failed before this call
     */
    @Override
    public void close() {
        final IllegalStateException earlier = failures.first();
        components.close();
        if (earlier != null) {
            throw earlier;
        }
    }

    private Plan withUdp(final Plan common) {
        final int port =
                components.add(PortReservation.udp(common.loopback(), 2)).first();
        return common.withConfiguration(EmbeddedSettings.withUdp(common.configuration(), common.loopback(), port));
    }

    private static Plan withLogins(final Plan common, final CredentialBook credentials) {
        if (credentials.isEmpty()) {
            return common;
        }
        final Path file = common.directory().resolve("credentials");
        PrivateFile.create(file, credentials.format());
        return common.withConfiguration(common.configuration()
                .with(
                        Map.of(
                                Settings.SEQUENCER_CREDENTIALS_FILE, file.toString(),
                                Settings.GATEWAY_CREDENTIALS_FILE, file.toString()),
                        "embedded"));
    }

    private LocalGateway gateway() {
        return servers.gateway().orElseThrow();
    }

    private Sequencers sequencer() {
        return servers.sequencer()
                .orElseThrow(() -> new IllegalStateException("A gateway for external tokens has no sequencer."));
    }

    private void run(final Runnable step) {
        failures.forgetRecent();
        try {
            step.run();
        } catch (final AssemblyException failed) {
            throw new IllegalStateException("Embedded Fencegate: " + failed.getMessage(), failed);
        }
    }
}
