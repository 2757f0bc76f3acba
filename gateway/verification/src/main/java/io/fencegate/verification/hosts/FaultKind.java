package io.fencegate.verification.hosts;

import static io.fencegate.verification.hosts.Fault.Target.FOLLOWER;
import static io.fencegate.verification.hosts.Fault.Target.GATEWAY;
import static io.fencegate.verification.hosts.Fault.Target.NONE;
import static io.fencegate.verification.hosts.Fault.Target.PROXY;
import static io.fencegate.verification.hosts.Fault.Target.SEQUENCER;

import io.fencegate.verification.harness.Faults;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;

/** The faults of hosts, each with its targets, and the weight of each target in a random run. */
enum FaultKind {
    KILL(10, ProcessFaults::kill, SEQUENCER, GATEWAY, FOLLOWER, PROXY),
    KILL_ALL(2, ProcessFaults::killAll, NONE),
    STOP(2, ProcessFaults::stop, PROXY),
    PAUSE(4, ProcessFaults::pause, SEQUENCER, GATEWAY, FOLLOWER, PROXY),
    PAUSE_AND_KILL(2, ProcessFaults::pauseAndKill, PROXY),
    LONG_PAUSE(1, ProcessFaults::longPause, SEQUENCER, GATEWAY, PROXY),
    CLOCK_STEP(4, ProcessFaults::clockStep, SEQUENCER, GATEWAY, FOLLOWER),
    MINORITY_PARTITION(4, NetworkFaults::minorityPartition, SEQUENCER, GATEWAY, FOLLOWER),
    MAJORITY_PARTITION(4, NetworkFaults::majorityPartition, SEQUENCER, GATEWAY, FOLLOWER),
    SPLIT(4, NetworkFaults::split, SEQUENCER, GATEWAY),
    ONE_WAY(3, NetworkFaults::oneWay, SEQUENCER, GATEWAY, FOLLOWER),
    SEND_ERROR(2, NetworkFaults::sendError, SEQUENCER, GATEWAY, FOLLOWER),
    NO_ROUTE(2, NetworkFaults::noRoute, SEQUENCER, GATEWAY, FOLLOWER),
    SLOW_LINK(3, NetworkFaults::slowLink, SEQUENCER, GATEWAY, FOLLOWER),
    PACKET_LOSS(5, NetworkFaults::packetLoss, SEQUENCER, GATEWAY, FOLLOWER),
    WIPE(2, DiskFaults::wipe, SEQUENCER, GATEWAY, FOLLOWER),
    CORRUPT(2, DiskFaults::corrupt, SEQUENCER, GATEWAY, FOLLOWER),
    PURGE(1, DiskFaults::purge, SEQUENCER, GATEWAY, FOLLOWER),
    PAUSE_CLIENTS(1, ClientFaults::pause, NONE),
    CUT_CLIENTS(1, ClientFaults::disconnect, NONE),
    PAUSE_DRIVER(1, ClientFaults::pauseDriver, NONE),
    KILL_DRIVER(1, ClientFaults::killDriver, NONE),
    RESTARTS(2, ProcessFaults::restartEach, NONE),
    FULL_DISK(2, DiskFaults::fillEach, NONE),
    DEATH(0, ProcessFaults::killBothLeaders, NONE),
    NO_QUORUM(0, ProcessFaults::loseQuorum, NONE),
    SLOW_DISK(0, DiskFaults::slowEach, NONE),
    HUNG_DISK(0, DiskFaults::hangEach, NONE),
    ROTATION(0, ProcessFaults::rotateSecret, NONE),
    RESIZE(0, fault -> fault.changes().changeWithoutKills(), NONE),
    KILL_COMMAND(0, fault -> fault.changes().killCommand(), NONE),
    KILL_HOST(0, fault -> fault.changes().killHost(), NONE),
    RESTORE(0, fault -> new RestoreStep(fault.hosts(), fault.run()).run(), NONE);

    /** The faults of {@code chaos network}, in order. */
    static final List<FaultKind> OF_NETWORK = List.copyOf(EnumSet.range(KILL, FULL_DISK));

    /** The steps of {@code chaos server}, in order. */
    static final List<FaultKind> OF_SERVER = List.of(
            DEATH,
            RESTARTS,
            NO_QUORUM,
            SLOW_DISK,
            HUNG_DISK,
            FULL_DISK,
            ROTATION,
            RESIZE,
            KILL_COMMAND,
            KILL_HOST,
            RESTORE);

    private final int weight;
    private final Consumer<Injection> body;
    private final List<Fault.Target> targets;

    FaultKind(final int weight, final Consumer<Injection> body, final Fault.Target... targets) {
        this.weight = weight;
        this.body = body;
        this.targets = List.of(targets);
    }

    int weight() {
        return weight;
    }

    List<Fault.Target> targets() {
        return targets;
    }

    /** Injects the fault, checks what must hold meanwhile, and removes it. */
    void inject(final Injection injection) {
        body.accept(injection);
    }

    boolean changesHosts() {
        return this == RESIZE || this == KILL_COMMAND || this == KILL_HOST;
    }

    boolean delaysSyncs() {
        return this == SLOW_DISK || this == HUNG_DISK;
    }

    /** Returns whether the {@link Holders} write from this step of {@code chaos server} on. */
    boolean hasHolders() {
        return delaysSyncs() || this == FULL_DISK || this == ROTATION || changesHosts();
    }

    @Override
    public String toString() {
        return Faults.nameOf(this);
    }
}
