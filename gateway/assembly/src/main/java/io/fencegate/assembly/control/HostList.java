package io.fencegate.assembly.control;

import io.fencegate.client.connection.address.HostPort;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The hosts of a cluster at one time. The plan of a resize is the list with which the next epoch would begin. Immutable.
 *
 * @param cluster the cluster's ID for life, or 0 if it is not known
 * @param epoch the number of resizes
 * @param plan the random ID of the resize that began this epoch, or 0
 * @param members each host as {@code host:port}, in the order of their slots
 * @param joined for each slot, the version at which its host took it; 0 for the start of the epoch
 */
public record HostList(long cluster, int epoch, long plan, List<String> members, List<Integer> joined) {
    private static final int VERSION_BITS = 20;

    /** Copies and validates the lists. */
    public HostList {
        members = List.copyOf(members);
        joined = List.copyOf(joined);
        if (members.isEmpty() || members.size() != joined.size()) {
            throw new IllegalArgumentException("invalid host list: members=" + members + " joined=" + joined);
        }
    }

    /** Returns the list of a cluster that has never been changed. */
    public static HostList initial(final long cluster, final List<String> members) {
        return new HostList(cluster, 0, 0, members, Collections.nCopies(members.size(), 0));
    }

    /**
     * Parses the result of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is something else
     */
    public static HostList parse(final String text) {
        final String[] fields = text.split(" ");
        if (fields.length != 5) {
            throw new IllegalArgumentException("invalid host list: fields=" + fields.length);
        }
        return new HostList(
                HexFormat.fromHexDigitsToLong(valueOf("cluster", fields[0])),
                Integer.parseInt(valueOf("epoch", fields[1])),
                HexFormat.fromHexDigitsToLong(valueOf("plan", fields[2])),
                List.of(valueOf("members", fields[3]).split(",")),
                Stream.of(valueOf("joined", fields[4]).split(","))
                        .map(Integer::valueOf)
                        .toList());
    }

    /** Returns the version, which rises with each replacement of an epoch. */
    public int version() {
        return Collections.max(joined);
    }

    /** Returns a number that rises with each change, and is 0 before the first. */
    public long order() {
        return (long) epoch << VERSION_BITS | version();
    }

    /** Returns the list in which another host has taken a slot. */
    public HostList replacing(final int slot, final String address, final int version) {
        final List<String> newMembers = new ArrayList<>(members);
        final List<Integer> newJoined = new ArrayList<>(joined);
        newMembers.set(slot, address);
        newJoined.set(slot, version);
        return new HostList(cluster, epoch, plan, newMembers, newJoined);
    }

    /** Returns the plan of a resize. */
    public HostList resized(final long planId, final List<String> newMembers) {
        return new HostList(cluster, epoch + 1, planId, newMembers, Collections.nCopies(newMembers.size(), 0));
    }

    /**
     * Returns whether this list has every replacement that another of its epoch has. A host takes no other list, so it
     * never sends to a replaced host again.
     */
    public boolean follows(final HostList earlier) {
        return cluster == earlier.cluster
                && plan == earlier.plan
                && members.size() == earlier.members.size()
                && IntStream.range(0, members.size())
                        .allMatch(slot -> joined.get(slot) > earlier.joined.get(slot) || hasSameHost(slot, earlier));
    }

    /** Returns the slot of a host, which may be listed under another name, or -1. May wait for a name server. */
    public int slotOf(final String address) {
        if (members.contains(address)) {
            return members.indexOf(address);
        }
        final InetSocketAddress resolved = resolve(address);
        return IntStream.range(0, members.size())
                .filter(slot -> !resolved.isUnresolved() && resolved.equals(resolve(members.get(slot))))
                .findFirst()
                .orElse(-1);
    }

    /** Returns the number of hosts that are a majority. */
    public int majority() {
        return members.size() / 2 + 1;
    }

    /** Returns the members as {@code --members} takes them. */
    public String membersText() {
        return String.join(",", members);
    }

    @Override
    public String toString() {
        return "cluster=" + Long.toHexString(cluster) + " epoch=" + epoch + " plan=" + Long.toHexString(plan)
                + " members=" + membersText() + " joined="
                + joined.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private boolean hasSameHost(final int slot, final HostList other) {
        return joined.get(slot).equals(other.joined.get(slot))
                && members.get(slot).equals(other.members.get(slot));
    }

    private static InetSocketAddress resolve(final String address) {
        final HostPort host = HostPort.parse("a host", address, 0);
        return new InetSocketAddress(host.host(), host.port());
    }

    private static String valueOf(final String name, final String field) {
        if (!field.startsWith(name + "=")) {
            throw new IllegalArgumentException("invalid host list: it lacks " + name);
        }
        return field.substring(name.length() + 1);
    }
}
