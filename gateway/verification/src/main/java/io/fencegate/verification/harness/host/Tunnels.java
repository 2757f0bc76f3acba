package io.fencegate.verification.harness.host;

import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * A WireGuard tunnel between every two hosts, set up as docs/operate/security.md shows. The daemons end with the caller's PID
 * namespace. Not thread-safe.
 */
public final class Tunnels {
    private static final int PORT = 51820;
    /** What WireGuard over IPv4 leaves of 1,500 bytes. Aeron's datagrams need 1,436, and the default is 1,420. */
    private static final int MTU = 1440;

    private static final Path DIRECTORY = Path.of("/run/wireguard");

    private final List<Integer> hosts;
    private final IntFunction<String> address;

    /** Connects hosts whose links are up, and drops every other packet that arrives on those links. */
    Tunnels(final List<Integer> hosts, final IntFunction<String> address) {
        this.address = address;
        this.hosts = hosts;
        Shell.run("mkdir", "-p", DIRECTORY.toString());
        final Map<Integer, String> publicKeys = new TreeMap<>();
        for (final int host : hosts) {
            publicKeys.put(host, Shell.output("sh", "-ec", "umask 077; wg genkey | tee " + key(host) + " | wg pubkey"));
        }
        hosts.forEach(host -> connect(host, publicKeys));
    }

    /** Returns why tunnels cannot be made here, or null if they can. */
    public static String obstacle() {
        if (!Files.isWritable(Path.of("/dev/net/tun"))) {
            return "tunnels need /dev/net/tun";
        }
        return Shell.tryRun("wireguard-go", "--version") && Shell.tryRun("wg", "--version")
                ? null
                : "tunnels need the packages wireguard-go and wireguard-tools";
    }

    /** Returns a host's address on the link that carries its tunnels. */
    static String underlayAddress(final int host) {
        return "10.27.0." + (host + 1);
    }

    private void connect(final int host, final Map<Integer, String> publicKeys) {
        // The daemons' control sockets share one directory, and are named after their devices.
        final String device = device(host);
        // In the clients' session, the daemons would share their CPU time, and delay heartbeats on a busy machine.
        Network.run(host, "setsid --wait wireguard-go " + device);
        Network.run(host, "wg set " + device + " listen-port " + PORT + " private-key " + key(host));
        publicKeys.forEach((peer, publicKey) -> {
            if (peer != host) {
                Network.run(
                        host,
                        "wg set " + device + " peer " + publicKey + " endpoint " + underlayAddress(peer) + ":" + PORT
                                + " allowed-ips " + address.apply(peer) + "/32");
            }
        });
        Network.run(host, "ip address add " + address.apply(host) + "/24 dev " + device);
        Network.run(host, "ip link set dev " + device + " mtu " + MTU + " up");
        final String rule = " add rule inet underlay input iifname " + Network.link(host);
        Network.run(
                host,
                "nft add table inet underlay ; add chain inet underlay input { type filter hook input priority 0 ; } ;"
                        + rule + " udp dport " + PORT + " accept ;" + rule + " drop");
    }

    /** Returns the bytes that all hosts have received. It is a VIOLATION if one has received nothing. */
    long bytesReceived() {
        long bytes = 0;
        for (final int host : hosts) {
            final long received = Network.run(host, "wg show " + device(host) + " transfer")
                    .lines()
                    .mapToLong(peer -> Long.parseLong(peer.split("\t")[1]))
                    .sum();
            Checks.require(received > 0, () -> "nothing arrived through " + device(host));
            bytes += received;
        }
        return bytes;
    }

    private static String device(final int host) {
        return "wg" + host;
    }

    private static Path key(final int host) {
        return DIRECTORY.resolve(device(host) + ".key");
    }
}
