package io.fencegate.client.relay;

import java.util.List;
import java.util.regex.Pattern;

/**
 * What a proxy reports to its clients about its cluster's hosts.
 *
 * @param cluster the cluster's ID, which no replacement or resize changes
 * @param version rises at each of them
 * @param proxies the hosts' proxies as {@code host:port}, as far as they are known
 */
public record Topology(String cluster, long version, List<String> proxies) {
    /** The topology of servers that report no cluster. */
    public static final Topology UNKNOWN = new Topology("", -1, List.of());

    /** A resize from five hosts to five others has ten. */
    static final int PROXIES_MAX = 16;

    private static final Pattern CLUSTER = Pattern.compile("[\\w-]{1,64}");
    private static final Pattern PROXY = Pattern.compile("(\\[[\\w:.%-]+]|\\w[\\w.-]*):[1-9]\\d{0,4}");
    private static final int PORT_MAX = 65_535;

    public static boolean isCluster(final String text) {
        return CLUSTER.matcher(text).matches();
    }

    /** Parses the words that {@link #format()} has joined. */
    static Topology parse(final List<String> words) throws FramingException {
        final List<String> proxies = words.size() > 2 && !words.get(2).isEmpty()
                ? List.of(words.get(2).split(","))
                : List.of();
        if (words.size() < 2
                || !isCluster(words.get(0))
                || !words.get(1).matches("\\d{1,18}")
                || proxies.size() > PROXIES_MAX
                || !proxies.stream().allMatch(proxy -> PROXY.matcher(proxy).matches() && portOf(proxy) <= PORT_MAX)) {
            throw new FramingException("the list of hosts is malformed");
        }
        return new Topology(words.get(0), Long.parseLong(words.get(1)), proxies);
    }

    static int portOf(final String proxy) {
        return Integer.parseInt(proxy.substring(proxy.lastIndexOf(':') + 1));
    }

    /** Returns the fields, separated by spaces. */
    public String format() {
        return cluster + " " + version + " " + String.join(",", proxies);
    }

    public Topology withProxies(final List<String> others) {
        return proxies.equals(others) ? this : new Topology(cluster, version, others);
    }
}
