package io.fencegate.benchmarks.latency;

import io.fencegate.benchmarks.driver.LoadDriver;
import io.fencegate.benchmarks.driver.Pace;
import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.latency.system.IdleSessions;
import io.fencegate.benchmarks.local.InProcessDriver;
import io.fencegate.benchmarks.local.InProcessGateway;
import io.fencegate.benchmarks.local.SystemConfig;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Measure.Names;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.harness.Paired;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.storage.session.SessionLimits;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/**
 * P13: the closed-loop round trip of a 64-byte IPC write beside 1,000 idle sessions, in turns with the same write
 * alone. Each of the two gateways has its own media driver and journal.
 *
 * <p>The sessions are the client library's, and both sides must confirm that they all still exist at the end. They are
 * silent meanwhile, so the gateway's session timeouts are raised to an hour. The driver's work for their streams is
 * part of the ratio. To bound memory, both gateways have sparse term buffers, and the warm-up passes through the
 * writer's.
 */
public final class SessionsBenchmark implements Benchmark {
    private static final int SESSIONS = 1_000;
    private static final int SESSIONS_SMOKE = 20;
    private static final int WARMUPS = 2;
    private static final long BLOCK_MAX_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long TIMEOUT_NS = TimeUnit.HOURS.toNanos(1);
    private static final Goal GOAL = Goal.atMost(1.1);
    private static final Names NAMES = new Names("beside sessions", "alone");

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final int count = run.byEffort(SESSIONS_SMOKE, SESSIONS, SESSIONS);
        final Goal goal = run.byEffort(Goal.reported(), GOAL, GOAL);
        final SessionLimits defaults = SessionLimits.DEFAULT;
        final SessionLimits limits = new SessionLimits(
                Math.max(defaults.sessionsMax(), count + 1),
                defaults.responsesPendingMax(),
                TIMEOUT_NS,
                TIMEOUT_NS,
                defaults.refusalsPerSecond());
        try (Scratch scratch = run.scratch();
                InProcessDriver driver = InProcessDriver.sparse(Transport.IPC);
                InProcessDriver other = InProcessDriver.sparse(Transport.IPC)) {
            final SystemConfig many = SystemConfig.of(
                            driver,
                            scratch.directory().resolve("many"),
                            RoundTripBenchmark.MESSAGE_LENGTH,
                            run.idling())
                    .withSessions(limits);
            final SystemConfig one = SystemConfig.of(
                            other, scratch.directory().resolve("one"), RoundTripBenchmark.MESSAGE_LENGTH, run.idling())
                    .withSessions(limits);
            try (InProcessGateway alone = InProcessGateway.withOwnSessions(one);
                    InProcessGateway beside = InProcessGateway.withOwnSessions(many)) {
                return measure(run, beside, alone, driver, count, goal);
            }
        }
    }

    private static List<Measure> measure(
            final Run run,
            final InProcessGateway beside,
            final InProcessGateway alone,
            final InProcessDriver driver,
            final int count,
            final Goal goal)
            throws Exception {
        run.reportProgress("beginning sessions");
        beside.resume();
        try (IdleSessions sessions = new IdleSessions(beside, driver, count, run::isStopped)) {
            final boolean isStopped = run.isStopped();
            beside.pause();
            if (!isStopped) {
                check(sessions, beside, count);
            }
            final LoadDriver besideDriver = run.idling().driver(beside, Pace.BACK_TO_BACK, () -> false);
            final LoadDriver aloneDriver = run.idling().driver(alone, Pace.BACK_TO_BACK, () -> false);
            final int messages = run.byEffort(2_000, 60_000, 100_000);
            run.reportProgress("sessions=" + count);
            final Paired<Histogram> pairs = run.rounds(WARMUPS, run.byEffort(2, 12, 20))
                    .compare(
                            () -> besideDriver.block(messages, BLOCK_MAX_NS).histogram(),
                            () -> aloneDriver.block(messages, BLOCK_MAX_NS).histogram());
            if (!pairs.isEmpty()) {
                check(sessions, beside, count);
                run.save("sessions-" + count, new Names("beside", "alone"), pairs, block -> block);
            }
            return List.of(
                    row(pairs, count, 50, goal).withNote("idle=" + run.idling() + " sessions=" + count),
                    row(pairs, count, 99, Goal.reported()));
        }
    }

    /** Both sides say that they are all there. */
    private static void check(final IdleSessions sessions, final InProcessGateway gateway, final int count) {
        final int alive = sessions.alive();
        final long known = gateway.counter(GatewayCounter.SESSIONS);
        if (alive != count || known != count + 1L) {
            throw new WrongResponseException("sessions were lost: wanted=" + count + " alive=" + alive
                    + " knownToGateway=" + known + " (including the writer's)");
        }
    }

    private static Measure row(
            final Paired<Histogram> pairs, final int count, final double percentile, final Goal goal) {
        final String text = percentile == 50 ? "p50" : "p99";
        return Measure.ratio(
                "P13",
                "write round trip, IPC, 64 B, closed loop, beside idle sessions=" + count + ": " + text,
                goal,
                pairs,
                block -> block.getValueAtPercentile(percentile),
                NAMES,
                "ns");
    }
}
