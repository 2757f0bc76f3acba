package io.fencegate.assembly.role;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.ControlSealing;
import io.fencegate.assembly.control.ControlServer;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.secret.Listening;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.secret.StoredSealing;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.cluster.config.PortReservation;
import io.fencegate.replica.MemberConfig;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds the addresses of a Raft cluster's members, and checks that this host can bind those that it runs. */
public enum MemberAddresses {
    SEQUENCER(Settings.SEQUENCER_MEMBERS, MemberAddress.PORTS, "node", "sequencer.members=a:9000,b:9000,c:9000"),
    GATEWAY(
            Settings.GATEWAY_MEMBERS,
            MemberConfig.PORTS,
            "member",
            "gateway.members=a:13140,b:13140,c:13140 --set journal.durability=replicated");

    private final Setting<List<String>> setting;
    private final int ports;
    private final String noun;
    private final String example;

    MemberAddresses(final Setting<List<String>> setting, final int ports, final String noun, final String example) {
        this.setting = setting;
        this.ports = ports;
        this.noun = noun;
        this.example = example;
    }

    /** Returns loopback addresses with free ports, for gateway members that run in other processes. */
    public static List<MemberAddress> free(final int count) {
        final List<MemberAddress> members = new ArrayList<>();
        while (members.size() < count) {
            final MemberAddress member = GATEWAY.at("localhost", PortFinder.inARow("localhost", GATEWAY.ports));
            if (GATEWAY.bindFailure(member).isEmpty()) {
                members.add(member);
            }
        }
        return members;
    }

    /** Parses an entry of the cluster's setting. */
    public MemberAddress parse(final String endpoint) {
        final int colon = endpoint.lastIndexOf(':');
        try {
            return at(endpoint.substring(0, colon), Integer.parseInt(endpoint.substring(colon + 1)));
        } catch (final IllegalArgumentException invalid) {
            throw usage(setting.name() + " is invalid: " + invalid.getMessage() + "; each " + noun + " uses " + ports
                    + " consecutive ports");
        }
    }

    /** Returns the addresses that the settings list, which may be none. */
    public List<MemberAddress> listed(final Configuration configuration) {
        return configuration.get(setting).stream().map(this::parse).toList();
    }

    /**
     * Opens the control port of a separate role's node, if it has a seal key and peers. A peer that is a copy learns
     * there that this node serves.
     */
    public void serveReports(final Plan plan, final Supplier<byte[]> report, final Components components) {
        final Optional<SealKeyFile> keys = SealKeyFile.configured(plan.configuration());
        final List<MemberAddress> members = listed(plan.configuration());
        if (keys.isEmpty() || plan.node().isEmpty() || members.size() < 2) {
            return;
        }
        final int id = plan.node().getAsInt();
        components.add(new ControlServer(
                OwnAddress.awaitOfNode(plan.configuration(), setting, id, components)
                        .get(Settings.BIND_ADDRESS)
                        .orElse(members.get(id).host()),
                members.get(id).ingressPort(),
                keys.get()::live,
                new ControlSealing(sealingOf(plan), keys.get()),
                (_, _) -> {
                    throw new AssemblyException(FailureKind.UNREACHABLE, "runs a separate role");
                },
                report,
                components.listener()));
    }

    Sealing sealingOf(final Plan plan) {
        final StoredSealing.Role role = this == SEQUENCER ? StoredSealing.Role.SEQUENCER : StoredSealing.Role.GATEWAY;
        return StoredSealing.open(plan.configuration(), plan.directory(), role);
    }

    /** Returns the role of the members, as their command and their status ports name it. */
    String role() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the addresses of all members. One of several processes waits until its own name resolves. A process that
     * runs all members, and has no list of them, reserves loopback ports until the components are closed.
     *
     * @throws AssemblyException INVALID if the plan's node is not listed, or a port is taken
     */
    List<MemberAddress> of(final Plan plan, final Components components) {
        final Configuration configuration = plan.configuration();
        if (plan.node().isPresent()) {
            final int id = plan.node().getAsInt();
            return deployed(OwnAddress.awaitOfNode(configuration, setting, id, components), id);
        }
        final List<MemberAddress> members = listed(configuration);
        for (int id = 0; id < members.size(); id++) {
            requirePorts(
                    members.get(id),
                    id,
                    "; this command runs every " + noun + " here: unset " + setting.name() + ", or run `" + role()
                            + " --node` on each host");
            requireLogins(configuration, members.get(id));
        }
        return members.isEmpty() ? reserve(plan, components) : members;
    }

    /** Returns the listed addresses, after checking that this process can run member {@code id}. */
    List<MemberAddress> deployed(final Configuration configuration, final int id) {
        final List<MemberAddress> members = new ArrayList<>(listed(configuration));
        if (members.isEmpty()) {
            throw usage(setting.name() + " is not set: --node needs the addresses of all " + noun
                    + "s, in order; pass --set " + example + ", or set that in the --config file");
        }
        if (id < 0 || id >= members.size()) {
            throw usage("no such " + noun + ": --node " + id + " " + noun + "s=" + members.size() + "; " + noun
                    + "s are numbered from 0 in the order of " + setting.name());
        }
        final MemberAddress own = members.get(id);
        members.set(id, own.boundTo(OwnAddress.bindHost(configuration, own.host())));
        requirePorts(members.get(id), id, "");
        requireLogins(configuration, members.get(id));
        return members;
    }

    private MemberAddress at(final String host, final int port) {
        return this == GATEWAY ? MemberConfig.address(host, port) : MemberAddress.of(host, port);
    }

    private List<MemberAddress> reserve(final Plan plan, final Components components) {
        final String host = plan.loopback();
        return Stream.generate(() ->
                        this == GATEWAY ? PortReservation.udpAndLastTcp(host, ports) : PortReservation.udp(host, ports))
                .limit(this == GATEWAY ? plan.gatewayMembers() : plan.sequencerNodes())
                .map(reserved -> at(host, components.add(reserved).first()))
                .toList();
    }

    private void requireLogins(final Configuration configuration, final MemberAddress member) {
        if (this == SEQUENCER) {
            Listening.checkSequencer(configuration, member.bindHost());
        } else {
            Listening.checkGateway(configuration, member.bindHost());
        }
    }

    /** A member that cannot bind its ports would start, but never join the others. */
    private void requirePorts(final MemberAddress member, final int id, final String advice) {
        final String failure = bindFailure(member);
        if (!failure.isEmpty()) {
            throw usage("cannot bind a " + role() + " port: node=" + id + " " + failure + "; a " + noun + " needs "
                    + ports + " consecutive UDP ports on this host, starting at its port in " + setting.name()
                    + (this == GATEWAY ? ", and the last one for TCP too" : "")
                    + "; check whether it is already running" + advice);
        }
    }

    /** Returns why a port cannot be bound, or an empty string if all are free. */
    private String bindFailure(final MemberAddress member) {
        int port = member.ingressPort();
        try {
            for (; port <= member.archivePort(); port++) {
                new DatagramSocket(new InetSocketAddress(member.bindHost(), port)).close();
            }
            port = member.archivePort();
            if (this == GATEWAY) {
                try (ServerSocket socket = new ServerSocket()) {
                    socket.setReuseAddress(true);
                    socket.bind(new InetSocketAddress(member.bindHost(), port));
                }
            }
            return "";
        } catch (final IOException taken) {
            return "endpoint=" + member.endpoint(port)
                    + (member.bindHost().equals(member.host()) ? "" : " bind.address=" + member.bindHost())
                    + " reason=" + taken.getMessage();
        }
    }

    private static AssemblyException usage(final String message) {
        return new AssemblyException(FailureKind.INVALID, message);
    }
}
