package io.fencegate.assembly.host;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.embedded.EmbeddedSequencer;
import io.fencegate.assembly.embedded.EmbeddedSettings;
import io.fencegate.assembly.embedded.ReplicatedGateway;
import io.fencegate.assembly.embedded.ServerFailures;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.assembly.role.Gateways;
import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.assembly.role.MemberSettings;
import io.fencegate.assembly.role.Sequencers;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortReservation;
import io.fencegate.cluster.login.LoginConfig;
import io.fencegate.codecs.internal.FileTree;
import io.fencegate.core.fence.IssuerRule;
import io.fencegate.core.grant.SealKey;
import io.fencegate.journal.Floor;
import io.fencegate.replica.MemberConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Starts and stops a sequencer and a gateway member that serve nobody. A JVM's first start of them takes several times
 * as long as a later one, and a host that a resize adds would otherwise make it while writes are paused.
 */
final class NodeWarmUp {
    private static final String HOST = "127.0.0.1";

    /** With fewer, no election would use the network. */
    private static final int NODES = 3;

    private NodeWarmUp() {}

    /** Uses loopback ports, and a directory that it removes. A failure only makes the pause longer. */
    static void run(final Path scratch, final AssemblyListener listener) {
        FileTree.tryDelete(scratch);
        try (Components components = new Components(() -> false, listener)) {
            final Configuration configuration = EmbeddedSettings.of(IssuerRule.SEQUENCER);
            final ServerFailures failures = new ServerFailures();
            final int firstPort = components
                    .add(PortReservation.udp(HOST, NODES * MemberAddress.PORTS))
                    .first();
            final List<MemberAddress> nodes = IntStream.range(0, NODES)
                    .mapToObj(node -> MemberAddress.of(HOST, firstPort + node * MemberAddress.PORTS))
                    .toList();
            final EmbeddedSequencer sequencer = new EmbeddedSequencer(
                    Sequencers.configs(
                            configuration,
                            nodes,
                            scratch.resolve("sequencer"),
                            scratch.resolve("driver"),
                            SealKey.Source.of(),
                            LoginConfig.anonymous(LoginConfig.SESSIONS_MAX_DEFAULT)),
                    failures);
            final ReplicatedGateway gateway =
                    new ReplicatedGateway(List.of(member(configuration, scratch, components)), failures);
            components.<AutoCloseable>add(sequencer::stop);
            components.<AutoCloseable>add(gateway::stop);
            sequencer.launch();
            gateway.start();
            sequencer.awaitLeader();
        } catch (final RuntimeException failed) {
            listener.onBackgroundEvent(
                    Event.info("the warm-up before the resize has failed: " + FailureText.describe(failed)));
        } finally {
            FileTree.tryDelete(scratch);
        }
    }

    private static MemberConfig member(final Configuration configuration, final Path scratch, final Components ports) {
        final String driver = scratch.resolve("driver-member").toString();
        return new MemberSettings(configuration, 1)
                .config(
                        0,
                        MemberAddresses.reserve(HOST, 1, ports),
                        scratch,
                        Gateways.config(configuration, scratch, driver, SealKey.Source.of()),
                        Floor.NOTHING_LOST);
    }
}
