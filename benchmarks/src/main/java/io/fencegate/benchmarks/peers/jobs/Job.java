package io.fencegate.benchmarks.peers.jobs;

import static io.fencegate.benchmarks.measure.Goal.atLeast;
import static io.fencegate.benchmarks.measure.Goal.atMost;
import static io.fencegate.benchmarks.measure.Goal.reported;
import static io.fencegate.benchmarks.peers.DurabilityClass.PAGE_CACHE;
import static io.fencegate.benchmarks.peers.DurabilityClass.SYNCED;
import static io.fencegate.benchmarks.run.Transport.IPC;
import static io.fencegate.benchmarks.run.Transport.UDP;

import io.fencegate.assembly.config.Settings;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.peers.DurabilityClass;
import io.fencegate.benchmarks.peers.Metric;
import io.fencegate.benchmarks.run.Transport;
import java.util.List;

/**
 * A load that is compared with peers, and its rows. Immutable.
 *
 * @param name by which it is chosen
 * @param load what the clients do
 * @param durability of every system
 * @param variant how the processes are started
 * @param targets one row each, for every profile and peer
 */
record Job(String name, JobLoad load, DurabilityClass durability, Variant variant, List<Target> targets) {
    /** All of them, in the order of the table. A goal is for Fencegate's figure divided by the peer's. */
    static final List<Job> ALL = List.of(
            of("cycle", JobLoad.CYCLE, PAGE_CACHE, p50(IPC, 0.4), p99(IPC, 2), p50(UDP, 1.2), p99(UDP, 2)),
            of("everyday", JobLoad.EVERYDAY, PAGE_CACHE, p50(IPC, 2), p50(UDP, 2)),
            new Job("cycle-3", JobLoad.CYCLE, PAGE_CACHE, Variant.THREE_NODES, List.of(p50(IPC, 3))),
            new Job("everyday-3", JobLoad.EVERYDAY, PAGE_CACHE, Variant.THREE_NODES, List.of(p50(IPC, 3))),
            of("cycle-synced", JobLoad.CYCLE, SYNCED, p50(IPC, 1.2), p50(UDP, 1.2)),
            of("single-call", JobLoad.SINGLE_CALL, PAGE_CACHE, p50(IPC, 0.3), p50(UDP, 0.9)),
            of("async", JobLoad.ASYNC, PAGE_CACHE, rate(IPC, 15), rate(UDP, 8)),
            of("async-synced", JobLoad.ASYNC, SYNCED, rate(UDP, 3)),
            of("threads", JobLoad.THREADS, PAGE_CACHE, rate(UDP, 3)),
            of("threads-synced", JobLoad.THREADS, SYNCED, rate(UDP, 1.5)),
            of(
                    "write",
                    JobLoad.WRITE,
                    PAGE_CACHE,
                    new Target(IPC, Metric.P50, reported(), reported()),
                    p50(UDP, 0.5),
                    p99(UDP, 0.7)),
            new Job("starts", JobLoad.WRITE, PAGE_CACHE, Variant.WORST_START, List.of(p50(IPC, 0.04))),
            of("paced", JobLoad.PACED, PAGE_CACHE, new Target(IPC, Metric.P99, atMost(0.5), atMost(0.08))),
            of(
                    "slow-synced",
                    JobLoad.SLOW,
                    SYNCED,
                    new Target(IPC, Metric.P50, reported(), reported()),
                    new Target(UDP, Metric.P50, reported(), reported())),
            new Job("one-core", JobLoad.WRITE, PAGE_CACHE, Variant.ONE_CORE, List.of(p50(IPC, 1))),
            new Job("write-tls", JobLoad.WRITE, PAGE_CACHE, Variant.TLS, List.of(p50(IPC, 1.2))),
            new Job("async-tls", JobLoad.ASYNC, PAGE_CACHE, Variant.TLS, List.of(rate(IPC, 3))),
            of("own-locks", JobLoad.OWN_LOCKS, PAGE_CACHE, rate(IPC, 2), rate(UDP, 2)),
            of("contended", JobLoad.CONTENDED, PAGE_CACHE, rate(IPC, 3), rate(UDP, 3)),
            of("contended-synced", JobLoad.CONTENDED, SYNCED, rate(IPC, 3), rate(UDP, 3)));

    /** How the processes of a job are started. */
    enum Variant {
        PLAIN,
        /** Ten times by default, and the goal is for the worst start. */
        WORST_START,
        /** Every server and client on the same core. */
        ONE_CORE,
        /** Three sequencer nodes in the server's process, instead of one. */
        THREE_NODES,
        /** Clients use TLS: Fencegate's to a proxy in the server's process. The transport is that of the proxy. */
        TLS
    }

    /** A figure over one transport, with its goals for the default profile and for one that spins. */
    record Target(Transport transport, Metric metric, Goal goal, Goal spinningGoal) {
        /** Returns the same figure with the goal of being no worse than another build. */
        Target againstAnotherBuild() {
            final Goal noWorse = metric == Metric.RATE ? atLeast(1) : atMost(1);
            return new Target(transport, metric, noWorse, noWorse);
        }
    }

    /**
     * A suspension wakes every thread, which could undo the placement that the worst start is meant to show. It could
     * also cause an election among three nodes, hold back a new server's compilers, or make a client leave its proxy.
     */
    boolean suspendsIdleServer() {
        return variant != Variant.WORST_START && !needsSleepingServer();
    }

    /** Returns whether a profile that spins cannot be measured, because its server would have to be suspended. */
    boolean needsSleepingServer() {
        return variant == Variant.THREE_NODES || variant == Variant.TLS || load.isCold();
    }

    /** Returns the server's further settings, as {@code name=value}. */
    String[] settings() {
        return variant == Variant.THREE_NODES ? new String[] {Settings.SEQUENCER_NODES.name() + "=3"} : new String[0];
    }

    /** Returns the transports that have a row. */
    List<Transport> transports() {
        return targets.stream().map(Target::transport).distinct().toList();
    }

    String title() {
        final String where = switch (variant) {
            case PLAIN, WORST_START -> "";
            case ONE_CORE -> " on one core";
            case THREE_NODES -> " with three sequencer nodes";
            case TLS -> " over TLS";
        };
        return name + ": " + load + where + ", " + durability;
    }

    private static Job of(
            final String name, final JobLoad load, final DurabilityClass durability, final Target... targets) {
        return new Job(name, load, durability, Variant.PLAIN, List.of(targets));
    }

    private static Target p50(final Transport transport, final double max) {
        return new Target(transport, Metric.P50, atMost(max), atMost(max));
    }

    private static Target p99(final Transport transport, final double max) {
        return new Target(transport, Metric.P99, atMost(max), atMost(max));
    }

    private static Target rate(final Transport transport, final double min) {
        return new Target(transport, Metric.RATE, atLeast(min), atLeast(min));
    }
}
