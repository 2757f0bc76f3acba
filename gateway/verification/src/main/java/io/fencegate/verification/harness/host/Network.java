package io.fencegate.verification.harness.host;

import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.Shell;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One network namespace per host, each joined by a veth pair to a bridge in the caller's namespace, where the clients run.
 * The caller must be an isolated command. Not thread-safe.
 */
public final class Network {
    /** Stands for the clients where a host number is expected. */
    public static final int CLIENTS = 99;

    private static final String RATE = "root tbf rate 8kbit burst 1600 latency 2s";

    private final Set<Integer> filtered = new HashSet<>();
    private final Set<Integer> throttled = new HashSet<>();
    private final Set<Integer> blackholed = new HashSet<>();

    private final NetworkOptions options;
    private final IntFunction<String> linkAddress;
    /** The address family, as nftables names it. */
    private final String ip;

    private final Tunnels tunnels;
    private int added;

    /** Creates the hosts, with IPv4 and the MTU of Ethernet. */
    public Network(final int hosts) {
        this(hosts, new NetworkOptions(), false);
    }

    /** Creates the hosts. With tunnels, {@link #address} is inside them, and faults hit the encrypted packets. */
    public Network(final int hosts, final NetworkOptions options, final boolean hasTunnels) {
        this.options = options;
        ip = options.isIpv6() ? "ip6" : "ip";
        linkAddress = hasTunnels ? Tunnels::underlayAddress : this::address;
        run(CLIENTS, "ip link add name switch type bridge mcast_snooping 0");
        configure(CLIENTS);
        while (added < hosts) {
            add();
        }
        final List<Integer> all = IntStream.concat(IntStream.range(0, hosts), IntStream.of(CLIENTS))
                .boxed()
                .toList();
        tunnels = hasTunnels ? new Tunnels(all, this::address) : null;
    }

    /** Creates a host at an address that no other has had, and returns its number. It gets no tunnel. */
    public int add() {
        if (added == CLIENTS) {
            throw new IllegalStateException("no address is left: hosts=" + added);
        }
        final int host = added++;
        run(CLIENTS, "ip netns add host" + host);
        run(CLIENTS, "ip link add name port" + host + " type veth peer name eth0 netns host" + host);
        run(CLIENTS, "ip link set dev port" + host + " mtu " + options.mtu() + " master switch up");
        configure(host);
        run(host, "ip link set dev lo up");
        return host;
    }

    private void configure(final int host) {
        run(
                host,
                "ip address add " + linkAddress.apply(host) + (options.isIpv6() ? "/64 nodad" : "/24") + " dev "
                        + link(host));
        run(host, "ip link set dev " + link(host) + " mtu " + options.mtu() + " up");
    }

    /** Removes a host whose processes have ended. Nothing responds at its address from then on. */
    public void remove(final int host) {
        run(CLIENTS, "ip link set dev port" + host + " down");
    }

    /** Returns why such a network cannot be made here, or null if it can. */
    public static String obstacle() {
        final String failure = Shell.failure(
                "unshare",
                "--mount",
                "--net",
                "--pid",
                "--fork",
                "--mount-proc",
                "sh",
                "-ec",
                "mount -t tmpfs probe /run; ip netns add probe; ip link add name switch type bridge;"
                        + " ip link add name port type veth peer name eth0; nft add table inet probe;"
                        + " openssl version; tc qdisc add dev port "
                        + RATE);
        return failure == null ? null : "needs root, nftables, iproute2 and openssl: " + failure;
    }

    /** Returns a host's IP address. */
    public String address(final int host) {
        return (options.isIpv6() ? "fd26::" : "10.26.0.") + (host + 1);
    }

    /** Returns a host's address as it is written in a list of members or before a port. */
    public String name(final int host) {
        return options.isIpv6() ? "[" + address(host) + "]" : address(host);
    }

    /** Returns the wildcard address as it is written before a port. */
    public String wildcard() {
        return options.isIpv6() ? "[::]" : "0.0.0.0";
    }

    /** Returns the channel on which the clients receive the sequencer's responses. */
    public String clientEgress() {
        return "aeron:udp?endpoint=" + name(CLIENTS) + ":0";
    }

    /** Returns the prefix of a command that is to run on a host. */
    public static List<String> enter(final int host) {
        return host == CLIENTS ? List.of() : List.of("nsenter", "--net=/run/netns/host" + host);
    }

    /** Drops all packets between two groups of hosts. */
    public void partition(final List<Integer> one, final List<Integer> other) {
        drop(one, other, 100);
        drop(other, one, 100);
    }

    /** Drops a percentage of the packets in one direction. They are dropped on arrival, so senders get no error. */
    public void drop(final List<Integer> from, final List<Integer> to, final int percent) {
        final String share = percent == 100 ? "" : " numgen random mod 100 lt " + percent;
        to.forEach(host -> filter(host, "input", ip + " saddr " + setOf(from) + share));
    }

    /** Drops all packets in one direction as they leave, so each send fails. */
    public void refuse(final List<Integer> from, final List<Integer> to) {
        from.forEach(host -> filter(host, "output", ip + " daddr " + setOf(to)));
    }

    /** Gives hosts a blackhole route to another, so each send and each connect fails. */
    public void blackhole(final List<Integer> from, final int to) {
        blackholed.addAll(from);
        from.forEach(host -> run(host, "ip route add blackhole " + linkAddress.apply(to)));
    }

    /** Drops the packets from one host to a TCP port of another. */
    public void block(final int from, final int to, final int port) {
        filter(to, "input", ip + " saddr " + linkAddress.apply(from) + " tcp dport " + port);
    }

    private String setOf(final List<Integer> hosts) {
        return hosts.stream().map(linkAddress::apply).collect(Collectors.joining(", ", "{ ", " }"));
    }

    /** IPv6's neighbour discovery passes, as ARP does. */
    private void filter(final int host, final String hook, final String match) {
        filtered.add(host);
        run(
                host,
                "nft add table inet faults ; add chain inet faults " + hook + " { type filter hook " + hook
                        + " priority 0 ; } ; add rule inet faults " + hook + " meta l4proto != ipv6-icmp " + match
                        + " drop");
    }

    /** Limits a host's link to 1 kB/s in each direction. */
    public void throttle(final int host) {
        throttled.add(host);
        run(host, "tc qdisc add dev eth0 " + RATE);
        run(CLIENTS, "tc qdisc add dev port" + host + " " + RATE);
    }

    /** Removes all faults. */
    public void heal() {
        filtered.forEach(host -> run(host, "nft delete table inet faults"));
        filtered.clear();
        blackholed.forEach(host -> run(host, "ip " + (options.isIpv6() ? "-6" : "-4") + " route flush type blackhole"));
        blackholed.clear();
        for (final int host : throttled) {
            run(host, "tc qdisc delete dev eth0 root");
            run(CLIENTS, "tc qdisc delete dev port" + host + " root");
        }
        throttled.clear();
    }

    /** Describes the network and its traffic in a summary. In tunnels, an IP fragment is a VIOLATION. */
    public void check(final ResultLine summary) {
        final long fragments = IntStream.concat(IntStream.range(0, added), IntStream.of(CLIENTS))
                .mapToLong(Network::fragmentsOf)
                .sum();
        summary.with("network", tunnels != null ? "wireguard" : options.isIpv6() ? "ipv6" : "ipv4")
                .with("mtu", options.mtu())
                .with("ipFragments", fragments);
        if (tunnels != null) {
            summary.with("tunnelKiB", tunnels.bytesReceived() >> 10);
            Checks.require(fragments == 0, () -> "datagrams exceeded the tunnels' MTU: fragments=" + fragments);
        }
    }

    private static long fragmentsOf(final int host) {
        return run(host, "nstat --ignore --noupdate --zeros IpFragCreates Ip6FragCreates")
                .lines()
                .filter(line -> line.contains("FragCreates"))
                .mapToLong(line -> Long.parseLong(line.split("\\s+")[1]))
                .sum();
    }

    /** Returns the name of a host's link. */
    static String link(final int host) {
        return host == CLIENTS ? "switch" : "eth0";
    }

    /** Runs a command, whose words are separated by spaces, on a host, and returns its output. */
    static String run(final int host, final String command) {
        return Shell.output(Stream.concat(enter(host).stream(), Stream.of(command.split(" ")))
                .toArray(String[]::new));
    }
}
