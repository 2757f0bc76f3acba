package io.fencegate.cluster.config;

import java.util.ArrayList;
import java.util.List;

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
 */
public record NodeConfig(
        ClusterRole role,
        int memberId,
        List<MemberAddress> members,
        StorageConfig storage,
        ClusterTimings timings,
        ThreadingConfig threading,
        MaintenanceConfig maintenance) {
    private static final int MEMBERS_MAX = 5;

    /** Copies and validates the member list. */
    public NodeConfig {
        members = List.copyOf(members);
        checkMembers(memberId, members.size());
    }

    /**
     * Validates a cluster's size and a member's ID.
     *
     * @throws IllegalArgumentException if there are not 1, 3 or 5 members, or the ID is out of range
     */
    public static void checkMembers(final int memberId, final int members) {
        Ranges.check(members <= MEMBERS_MAX && members % 2 == 1, "members", members, "1, 3 or 5");
        Ranges.check(memberId >= 0 && memberId < members, "memberId", memberId, "0 to " + (members - 1));
    }

    /** Returns a copy whose node binds its ports on another local address than it advertises. */
    public NodeConfig boundTo(final String bindHost) {
        final List<MemberAddress> bound = new ArrayList<>(members);
        bound.set(memberId, self().boundTo(bindHost));
        return new NodeConfig(role, memberId, bound, storage, timings, threading, maintenance);
    }

    /** {@return this node's address} */
    public MemberAddress self() {
        return members.get(memberId);
    }
}
