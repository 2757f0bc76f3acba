package io.fencegate.assembly.host;

import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.ControlClient;
import io.fencegate.assembly.control.HostSlot;
import io.fencegate.assembly.control.Message;
import io.fencegate.assembly.control.Request;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.LayoutCheck;
import io.fencegate.assembly.driver.SharedMemory;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.role.GatewayMembers;
import io.fencegate.assembly.role.MemberAddresses;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.cluster.config.MemberAddress;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * Checks that a waiting host could run its servers. A resize cannot be taken back once it has retired the old cluster,
 * so it must find a port that is taken or blocked before that. Methods throw {@link AssemblyException}.
 *
 * <p>One thread at a time, while the host runs no servers.
 */
final class Preflight {
    private static final int PROBES_MAX = 10;
    private static final int PROBE_WAIT_MS = 300;

    /** What Aeron's archive keeps free, and the Raft logs' first segments. */
    private static final long RAFT_LENGTH = 256L << 20;

    private final HostSetup setup;
    private final ControlClient client;

    Preflight(final HostSetup setup, final ControlClient client) {
        this.setup = setup;
        this.client = client;
    }

    /** Checks the settings, the shared memory and the ports, and that each other host of a plan reaches those. */
    void checkHost(final HostSlot plan) {
        final Configuration configuration = setup.configurationOf(plan.list());
        final SharedMemory memory = SharedMemory.of(configuration);
        SharedMemory.require(List.of(memory.deployedNode(DataDirectory.sequencer(setup.directory()), plan.node())));
        SharedMemory.requireForMembers(List.of(memory.gatewayMember(setup.directory(), plan.node())));
        LayoutCheck.require(setup.planOf(plan));
        // This validates the member's settings and ports.
        new GatewayMembers(setup.planOf(plan), new Components(() -> false, setup.listener()));
        final String bindHost = configuration
                .get(Settings.BIND_ADDRESS)
                .orElse(HostPort.parse("member", plan.address(), 0).host());
        final List<DatagramSocket> sockets = new ArrayList<>();
        try {
            bind(bindHost, MemberAddresses.SEQUENCER.parse(plan.address()).ingressPort())
                    .close();
            raftPortsOf(plan.address()).forEach(port -> sockets.add(bind(bindHost, port)));
            ListFollower.othersOf(plan).forEach(other -> requireReached(plan, other, sockets));
        } finally {
            CloseHelper.quietCloseAll(sockets);
        }
    }

    /** Checks that the disk has room beside the journal's copy. */
    void checkDisk() {
        final Configuration configuration = setup.configuration();
        final long needed = Math.max(RAFT_LENGTH, configuration.get(Settings.JOURNAL_FREE_FLOOR))
                + 2L * configuration.get(Settings.JOURNAL_SEGMENT_LENGTH);
        final long free =
                new ResizeFiles(setup.directory()).nextJournal().copy().toFile().getUsableSpace();
        if (free < needed) {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    "has too little free space to serve: dir=" + setup.directory() + " freeBytes=" + free
                            + " neededBytes=" + needed);
        }
    }

    /** Takes the other side of a probe: sends its number to each port on which a host receives Raft traffic. */
    static void sendProbe(final String host, final long number) {
        final byte[] bytes = bytesOf(number);
        try (DatagramSocket socket = new DatagramSocket()) {
            for (final int port : raftPortsOf(host)) {
                final InetSocketAddress address =
                        new InetSocketAddress(HostPort.parse("a host", host, 0).host(), port);
                socket.send(new DatagramPacket(bytes, bytes.length, address));
            }
        } catch (final IOException | IllegalArgumentException unusable) {
            throw new AssemblyException(
                    FailureKind.UNREACHABLE, "cannot send to " + host + ": " + unusable.getMessage());
        }
    }

    private void requireReached(final HostSlot plan, final String other, final List<DatagramSocket> sockets) {
        final long number = ThreadLocalRandom.current().nextLong();
        final Message probe =
                Message.EMPTY.with(plan.list()).with("slot", plan.node()).with("number", number);
        final List<DatagramSocket> silent = new ArrayList<>(sockets);
        for (int attempt = 0; attempt < PROBES_MAX && !silent.isEmpty(); attempt++) {
            client.call(other, Request.PROBE, probe);
            while (!silent.isEmpty() && receives(silent.get(0), number)) {
                silent.remove(0);
            }
        }
        if (!silent.isEmpty()) {
            throw new AssemblyException(
                    FailureKind.UNREACHABLE,
                    "receives nothing from " + other + " on UDP port "
                            + silent.get(0).getLocalPort() + "; open the ports between the hosts");
        }
    }

    private static boolean receives(final DatagramSocket socket, final long number) {
        final DatagramPacket packet = new DatagramPacket(new byte[Long.BYTES], Long.BYTES);
        try {
            socket.setSoTimeout(PROBE_WAIT_MS);
            // An earlier probe, or an old cluster's traffic, may be waiting too.
            for (int count = 0; count < 1000; count++) {
                socket.receive(packet);
                if (Arrays.equals(packet.getData(), bytesOf(number))) {
                    return true;
                }
            }
            return false;
        } catch (final SocketTimeoutException silent) {
            return false;
        } catch (final IOException failed) {
            throw new AssemblyException(FailureKind.INVALID, "cannot receive on a UDP port: " + failed.getMessage());
        }
    }

    private static DatagramSocket bind(final String host, final int port) {
        try {
            return new DatagramSocket(new InetSocketAddress(host, port));
        } catch (final IOException taken) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "cannot bind a UDP port: endpoint=" + host + ":" + port + " reason=" + taken.getMessage());
        }
    }

    private static List<Integer> raftPortsOf(final String host) {
        final MemberAddress member = MemberAddresses.GATEWAY.parse(ClusterSettings.gatewayOf(host));
        return Stream.of(MemberAddresses.SEQUENCER.parse(host), member)
                .flatMap(own -> Stream.of(own.consensusPort(), own.logPort(), own.catchupPort(), own.archivePort()))
                .toList();
    }

    private static byte[] bytesOf(final long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }
}
