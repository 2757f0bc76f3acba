package io.fencegate.verification.network;

import io.fencegate.verification.harness.Faults;
import java.util.function.Consumer;

/** The faults, each with its weight in a random run when it hits a leader and a follower. A weight of 0 means never. */
enum FaultKind {
    KILL(15, 3, ProcessFaults::kill, "kill -9 of a member, and a restart once the others serve"),
    KILL_ALL(1, 0, ProcessFaults::killAll, "kill -9 of all members of a cluster"),
    ROLLING_RESTART(1, 0, ProcessFaults::rollingRestart, "SIGTERM and restart of each member in turn"),
    PAUSE(4, 4, ProcessFaults::pause, "SIGSTOP for 1 to 4 s"),
    LONG_PAUSE(1, 0, ProcessFaults::longPause, "SIGSTOP for a minute"),
    CLOCK_STEP(
            4, 4, ProcessFaults::clockStep, "a host's clock steps by 30 s to an hour, in either direction, and back"),
    MINORITY_PARTITION(
            4, 4, NetworkFaults::minorityPartition, "a minority is cut off from the other hosts, but not from clients"),
    MAJORITY_PARTITION(
            4, 4, NetworkFaults::majorityPartition, "a minority and the clients are cut off from the majority"),
    SPLIT(4, 0, NetworkFaults::split, "no host reaches a majority, and clients reach every host"),
    ONE_WAY(3, 3, NetworkFaults::oneWay, "a host receives everything, and nothing that it sends arrives"),
    SEND_ERROR(2, 2, NetworkFaults::sendError, "firewalls refuse to send to a host, and the host's own to send at all"),
    NO_ROUTE(2, 2, NetworkFaults::noRoute, "nobody has a route to a host, and a member on another host restarts"),
    SLOW_LINK(3, 3, NetworkFaults::slowLink, "a host's link carries 1 kB/s"),
    PACKET_LOSS(5, 4, NetworkFaults::packetLoss, "a host's link loses 5 to 30% of its packets"),
    DISK_FULL(2, 2, DiskFaults::fill, "a member's disk has no free space"),
    WIPE(2, 2, DiskFaults::wipe, "a member is killed and its disk is erased"),
    CORRUPT(2, 2, DiskFaults::corrupt, "a member is killed and its Raft log or journal is damaged"),
    PURGE(1, 1, DiskFaults::purge, "a member is down until the others have purged the log that it needs");

    private final int leaderWeight;
    private final int followerWeight;
    private final Consumer<Injection> body;
    private final String description;

    FaultKind(
            final int leaderWeight,
            final int followerWeight,
            final Consumer<Injection> body,
            final String description) {
        this.leaderWeight = leaderWeight;
        this.followerWeight = followerWeight;
        this.body = body;
        this.description = description;
    }

    int weight(final boolean hitsLeader) {
        return hitsLeader ? leaderWeight : followerWeight;
    }

    /** Injects the fault, checks what must hold meanwhile, and removes it. */
    void inject(final Injection injection) {
        body.accept(injection);
    }

    String description() {
        return description;
    }

    @Override
    public String toString() {
        return Faults.nameOf(this);
    }
}
