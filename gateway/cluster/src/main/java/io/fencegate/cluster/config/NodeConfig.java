package io.fencegate.cluster.config;

import io.aeron.cluster.ConsensusModule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The configuration of a cluster node.
 *
 * @param role names the service in threads, counters and messages
 * @param memberId this node's index in {@code members}, from 0
 * @param members the addresses of all 1, 3 or 5 nodes, ordered by member ID
 * @param storage the node's directories and durability
 * @param timings the heartbeat, election and session timeouts
 * @param threading how threads are created and how they wait
 * @param maintenance the snapshot interval and readiness thresholds
 * @param topology the cluster's epoch, and the addresses that take the place of those in {@code members}
 */
public record NodeConfig(
        ClusterRole role,
        int memberId,
        List<MemberAddress> members,
        StorageConfig storage,
        ClusterTimings timings,
        ThreadingConfig threading,
        MaintenanceConfig maintenance,
        Topology topology) {
    /** The most members that a cluster has. */
    public static final int MEMBERS_MAX = 5;

    /** Copies and validates the member list. */
    public NodeConfig {
        members = List.copyOf(members);
        final int size = members.size();
        Ranges.check(size <= MEMBERS_MAX && size % 2 == 1, "members", size, "1, 3 or 5");
        Ranges.check(memberId >= 0 && memberId < size, "memberId", memberId, "0 to " + (size - 1));
    }

    /** Creates the configuration of a node whose cluster never changes its members. */
    public NodeConfig(
            final ClusterRole role,
            final int memberId,
            final List<MemberAddress> members,
            final StorageConfig storage,
            final ClusterTimings timings,
            final ThreadingConfig threading,
            final MaintenanceConfig maintenance) {
        this(role, memberId, members, storage, timings, threading, maintenance, Topology.FIXED);
    }

    /** Returns a copy with other directories and durability. */
    public NodeConfig with(final StorageConfig other) {
        return new NodeConfig(role, memberId, members, other, timings, threading, maintenance, topology);
    }

    /** Returns a copy with other timings. */
    public NodeConfig with(final ClusterTimings other) {
        return new NodeConfig(role, memberId, members, storage, other, threading, maintenance, topology);
    }

    /** Returns a copy with other threading. */
    public NodeConfig with(final ThreadingConfig other) {
        return new NodeConfig(role, memberId, members, storage, timings, other, maintenance, topology);
    }

    /** Returns a copy with other maintenance settings. */
    public NodeConfig with(final MaintenanceConfig other) {
        return new NodeConfig(role, memberId, members, storage, timings, threading, other, topology);
    }

    /** Returns a copy with another topology. */
    public NodeConfig with(final Topology other) {
        return new NodeConfig(role, memberId, members, storage, timings, threading, maintenance, other);
    }

    /** {@return the addresses of all members as they are now} */
    public List<MemberAddress> current() {
        final List<MemberAddress> moved = new ArrayList<>(topology.addresses().get());
        if (moved.isEmpty()) {
            return members;
        }
        moved.set(memberId, self());
        return moved;
    }

    /**
     * Returns the addresses to give to Aeron, which keeps them for as long as it runs. If the other members can be
     * replaced, their hosts are aliases that only this node's media driver resolves.
     */
    public List<MemberAddress> aliases() {
        if (topology.addresses().get().isEmpty()) {
            return members;
        }
        return IntStream.range(0, members.size())
                .mapToObj(member ->
                        member == memberId ? self() : members.get(member).at("member" + member + ".invalid"))
                .toList();
    }

    /** {@return the stream of Aeron's votes and heartbeats} */
    public int consensusStreamId() {
        return topology.streamId(ConsensusModule.Configuration.consensusStreamId());
    }

    /** {@return this node's address} */
    public MemberAddress self() {
        return members.get(memberId);
    }
}
