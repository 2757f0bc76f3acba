package io.fencegate.verification.simulator.plan;

import io.fencegate.client.session.CallTimes;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.verification.history.HistoryHeader;
import io.fencegate.verification.history.Transport;
import io.fencegate.verification.simulator.disk.DiskSettings;
import io.fencegate.verification.simulator.environment.NetworkSettings;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.gateway.GatewaySettings;
import io.fencegate.verification.simulator.replica.ReplicaSettings;
import io.fencegate.verification.simulator.sequencer.ClusterSettings;

/**
 * The settings of one simulation run. Immutable.
 *
 * @param clients processes that link the client library
 * @param resources that they fight for
 * @param ttlMs of the leases
 * @param zombiePercent of clients that go on when their lease is lost
 * @param network of the run
 * @param cluster the sequencer
 * @param gateway the gateway
 * @param times of the clients' calls
 * @param replicas the gateway's members
 */
public record RunSettings(
        int clients,
        int resources,
        long ttlMs,
        int zombiePercent,
        NetworkSettings network,
        ClusterSettings cluster,
        GatewaySettings gateway,
        CallTimes times,
        ReplicaSettings replicas) {
    private static final long MILLI_NS = 1_000_000L;
    private static final long REPLICATED_TTL_MIN_MS = 1500;
    private static final LeaseLimits TIGHT = new LeaseLimits(2, 2, 3, 5, 2, 2, 3, 2000);
    private static final LeaseLimits WIDE = new LeaseLimits(100, 10, 50, 40, 5, 5, 16, 60_000);
    private static final String KEY = "000102030405060708090a0b0c0d0e0f";

    static RunSettings draw(final SeededRandom random) {
        final SealKey.Source keys = random.once(75) ? SealKey.Source.of(SealKey.parse(KEY)) : SealKey.Source.of();
        return new RunSettings(
                (int) random.between(2, 4),
                (int) random.between(1, 3),
                random.between(300, 3000),
                random.once(50) ? 100 : 0,
                network(random),
                cluster(random, keys),
                gateway(random, keys),
                new CallTimes(
                        random.between(2000, 6000) * MILLI_NS,
                        random.between(150, 1500) * MILLI_NS,
                        random.between(20, 200) * MILLI_NS,
                        random.between(300, 2000) * MILLI_NS),
                ReplicaSettings.SINGLE);
    }

    /** One sequencer node and fewer renewals leave most of a run's time to the gateway's members. */
    RunSettings with(final ReplicaSettings members) {
        final ClusterSettings oneNode = new ClusterSettings(
                1,
                cluster.limits(),
                cluster.keys(),
                cluster.tickMs(),
                cluster.electionNs(),
                cluster.sessionTimeoutNs(),
                cluster.egressRefusedPercent());
        final long longerTtlMs = Math.max(ttlMs, REPLICATED_TTL_MIN_MS);
        return new RunSettings(
                clients, resources, longerTtlMs, zombiePercent, network, oneNode, gateway, times, members);
    }

    /** Lets the gateway check in with a sequencer of so many nodes. */
    RunSettings withCheckIns(final int nodes) {
        return new RunSettings(
                clients,
                resources,
                ttlMs,
                zombiePercent,
                network,
                cluster.withCheckIns(nodes),
                gateway,
                times,
                replicas);
    }

    /** Adds a token ceiling to half of the gateways that can have one. Its headroom is small, to force renewals. */
    RunSettings withCeiling(final SeededRandom random) {
        final GatewaySettings single = random.once(50) ? gateway.withCeiling((int) random.between(1, 16)) : gateway;
        return new RunSettings(clients, resources, ttlMs, zombiePercent, network, cluster, single, times, replicas);
    }

    private static NetworkSettings network(final SeededRandom random) {
        final boolean isDatagram = random.once(35);
        final long delayMinNs = random.between(5_000, MILLI_NS);
        return new NetworkSettings(
                isDatagram,
                delayMinNs,
                delayMinNs + random.between(10_000, 10 * MILLI_NS),
                random.below(15),
                random.below(20),
                random.below(20),
                random.between(10, 5000) * MILLI_NS,
                (int) random.between(10, 200));
    }

    private static ClusterSettings cluster(final SeededRandom random, final SealKey.Source keys) {
        final boolean isTight = random.once(20);
        final LeaseLimits limits = isTight ? TIGHT : WIDE;
        return new ClusterSettings(
                random.once(30) ? 1 : 3,
                limits,
                keys,
                random.between(20, 200),
                random.between(300, 2000) * MILLI_NS,
                random.between(2000, 10_000) * MILLI_NS,
                random.once(30) ? random.below(20) : 0);
    }

    private static GatewaySettings gateway(final SeededRandom random, final SealKey.Source keys) {
        final long syncMinNs = random.between(20_000, 2 * MILLI_NS);
        final DiskSettings disk = new DiskSettings(
                random.once(50),
                syncMinNs,
                syncMinNs + random.between(0, 60) * MILLI_NS,
                random.once(15) ? random.between(5, 60) : Long.MAX_VALUE / 4);
        return new GatewaySettings(
                random.once(10) ? 1 : 16,
                WireLimits.PAYLOAD_LENGTH_MAX,
                new SessionLimits(
                        random.once(10) ? 3 : 64,
                        (int) random.between(2, 64),
                        random.between(3000, 10_000) * MILLI_NS,
                        random.between(500, 5000) * MILLI_NS,
                        8),
                disk,
                keys,
                (int) random.between(1, 16),
                random.between(1, 2000) * MILLI_NS,
                random.once(20) ? random.below(30) : 0);
    }

    /** {@return the name of a resource; the index is taken modulo their number} */
    public String resource(final int index) {
        return "orders/" + (char) ('a' + Math.floorMod(index, resources));
    }

    /** Maps an amount from 0 to a value of a limit, between its tightest and its widest setting. */
    public static long valueOf(final LeaseLimit limit, final long amount) {
        return TIGHT.valueOf(limit) + amount % (WIDE.valueOf(limit) - TIGHT.valueOf(limit) + 1);
    }

    /** Returns the header of the history. {@code isReplayed} is true if an intruder replays requests. */
    public HistoryHeader header(final boolean isReplayed) {
        return new HistoryHeader(
                replicas.isReplicated() || gateway.disk().isSyncedFirst() ? Durability.DISK : Durability.PROCESS,
                gateway.isSealed(),
                network.isDatagram() || isReplayed ? Transport.DATAGRAM : Transport.STREAM);
    }
}
