package io.fencegate.verification.hosts;

import io.fencegate.app.cli.ExitCode;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.host.Disk;
import io.fencegate.verification.harness.host.SyncDelay;
import io.fencegate.verification.harness.server.Role;
import io.fencegate.verification.harness.workload.LeaseFlood;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/** Faults of a host's disk and of what it has stored. The others must serve, and it must rejoin. */
final class DiskFaults {
    /** Longer than the clients' default timeout. */
    private static final long SLOW_MS = 12_000;
    /** Longer than the default TTL. */
    private static final long HUNG_MS = 32_000;

    private static final int SYNC_SECONDS_MAX = 3;
    private static final Duration FOREVER = Duration.ofHours(1);

    /** Aeron Archive names a segment {@code RECORDING-POSITION.rec}; the largest position is in the log, not in a snapshot. */
    private static final Comparator<Path> LOG_ORDER =
            Comparator.<Path>comparingLong(file -> number(file, 1)).thenComparingLong(file -> -number(file, 0));

    private DiskFaults() {}

    static void wipe(final Injection fault) {
        killForDestruction(fault).disk().wipe();
        fault.target().start();
    }

    /** A gateway member must repair itself. With a damaged sequencer, the host may exit with 4, and is then wiped as the manual says. */
    static void corrupt(final Injection fault) {
        final Role role = roleOf(fault);
        final Member host = killForDestruction(fault);
        if (role == Role.GATEWAY && fault.random().nextBoolean()) {
            // The newest segment may be the empty one that is allocated in advance.
            Disk.corrupt(host.journal(), ".cq4", Comparator.naturalOrder(), 2);
        } else {
            Disk.corrupt(host.disk().root().resolve(role + "/node" + host.id() + "/archive"), ".rec", LOG_ORDER, 1);
        }
        host.start();
        if (role == Role.SEQUENCER) {
            host.tolerate(ExitCode.VIOLATION);
            fault.supervisor().await(host + " to join or exit", () -> host.isDown() || host.isReady());
            host.tolerate();
            if (host.isDown()) {
                host.disk().wipe();
                host.start();
            }
        }
    }

    private static Member killForDestruction(final Injection fault) {
        fault.run()
                .replicas()
                .beforeDestroying(fault.target().toString(), fault.target().journal());
        fault.target().kill();
        return fault.target();
    }

    /** The host is down until the others have purged the log that it needs. */
    static void purge(final Injection fault) {
        final Role role = roleOf(fault);
        fault.target().kill();
        fault.workload().awaitService();
        final long position = fault.run().committed(role);
        fault.workload().clients().bulk(role == Role.GATEWAY);
        fault.workload().leases().renewAt(role == Role.GATEWAY ? LeaseFlood.Pace.IDLE : LeaseFlood.Pace.STEADY);
        fault.run().awaitPurged(role, position);
        fault.workload().clients().bulk(false);
        fault.workload().leases().renewAt(LeaseFlood.Pace.IDLE);
        fault.target().start();
    }

    private static Role roleOf(final Injection fault) {
        return fault.targetedRole().orElseGet(() -> fault.random().nextBoolean() ? Role.SEQUENCER : Role.GATEWAY);
    }

    /** Then all disks are equally slow, which must cause no election. */
    static void slowEach(final Injection fault) {
        final int shift = fault.random().nextInt(SYNC_SECONDS_MAX);
        onEachHost(
                fault,
                host -> delaySyncs(
                        fault, host, Duration.ofSeconds(1 + (host.id() + shift) % SYNC_SECONDS_MAX), SLOW_MS));
        final Status before = fault.hosts().awaitHealthyStatus();
        fault.run().notice("disks of all hosts");
        fault.servers().forEach(host -> SyncDelay.set(host.disk().root(), Duration.ofSeconds(SYNC_SECONDS_MAX)));
        fault.supervisor().sleep(HUNG_MS);
        fault.servers().forEach(host -> SyncDelay.set(host.disk().root(), Duration.ZERO));
        fault.holders().awaitWrites();
        final Status after = fault.hosts().awaitHealthyStatus();
        for (final Role role : Role.values()) {
            Checks.require(
                    before.of(role, "leadershipTerm").equals(after.of(role, "leadershipTerm")),
                    () -> "equally slow disks have caused an election: " + before + " became " + after);
        }
    }

    static void hangEach(final Injection fault) {
        onEachHost(fault, host -> delaySyncs(fault, host, FOREVER, HUNG_MS));
    }

    static void fillEach(final Injection fault) {
        onEachHost(fault, host -> {
            host.fillDiskUntilExit(fault.supervisor());
            fault.hosts()
                    .awaitStatus(
                            "the full disk of " + host,
                            status -> status.of(Role.GATEWAY, "state")
                                    .get(host.id())
                                    .equals("DISK_FULL"));
            awaitServiceWithout(fault, host);
            host.disk().free();
        });
    }

    /** Prefers hosts that lead, so that the fault hits a leader of each role. */
    private static void onEachHost(final Injection fault, final Consumer<Member> action) {
        final List<Member> remaining = new ArrayList<>(fault.servers());
        while (!remaining.isEmpty()) {
            final Status status = fault.hosts().awaitHealthyStatus();
            final int gateway = status.leaderOf(Role.GATEWAY);
            final int sequencer = status.leaderOf(Role.SEQUENCER);
            remaining.sort(Comparator.<Member, Boolean>comparing(host -> host.id() != gateway)
                    .thenComparing(host -> host.id() != sequencer));
            final Member host = remaining.removeFirst();
            fault.run().notice("disk of " + host + ": gatewayLeader=" + gateway + " sequencerLeader=" + sequencer);
            action.accept(host);
        }
    }

    private static void delaySyncs(
            final Injection fault, final Member host, final Duration delay, final long durationMs) {
        SyncDelay.set(host.disk().root(), delay);
        fault.supervisor().sleep(durationMs);
        awaitServiceWithout(fault, host);
        SyncDelay.set(host.disk().root(), Duration.ZERO);
    }

    private static void awaitServiceWithout(final Injection fault, final Member host) {
        fault.hosts().awaitStatus("leaders other than " + host, status -> {
            Checks.require(
                    status.exitCode() != 0, () -> "the disk of " + host + " is faulty, but the status is " + status);
            return status.exitCode() == ExitCode.REFUSED.code()
                    && status.leaderOf(Role.GATEWAY) != host.id()
                    && status.leaderOf(Role.SEQUENCER) != host.id();
        });
        fault.workload().awaitService();
        fault.holders().awaitWrites();
    }

    private static long number(final Path segment, final int index) {
        return Long.parseLong(segment.getFileName().toString().split("[-.]")[index]);
    }
}
