package io.fencegate.verification.crash;

import io.fencegate.app.cli.CommandException;
import io.fencegate.client.WriterConfig;
import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.Faults;
import io.fencegate.verification.harness.FinalCheck;
import io.fencegate.verification.harness.JournalDirectories;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.client.Payload;
import io.fencegate.verification.harness.deployment.GatewayHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Crashes one gateway after another under load, and checks each journal against the responses. Not thread-safe. */
public final class CrashRounds {
    /** The crashes of one journal before it is checked. Each start replays it, and its history must fit the heap. */
    private static final int ROUNDS_PER_JOURNAL = 5;

    private static final int KILLS_BEFORE_MAX = 3;
    private static final WriterConfig WRITER = WriterConfig.DEFAULT.withRoom(4 << 20, 2_048);

    private final FinalCheck check = new FinalCheck();
    private final GatewayHost host;
    private final Durability durability;
    private final Runnable crash;
    private final boolean cutsPower;
    private final Random random;
    private long startNs = TimeUnit.MILLISECONDS.toNanos(500);
    private long pendingMost;
    private int crashes;
    private int crashesInStart;

    /**
     * Starts nothing yet.
     *
     * @param durability that of the host's gateways
     * @param crash ends the current gateway
     * @param cutsPower whether that also loses what is not synced
     * @param seed determines when
     */
    public CrashRounds(
            final GatewayHost host,
            final Durability durability,
            final Runnable crash,
            final boolean cutsPower,
            final long seed) {
        this.host = host;
        this.durability = durability;
        this.crash = crash;
        this.cutsPower = cutsPower;
        random = new Random(seed);
    }

    /** Crashes gateways until a check fails, adds the counts to a summary, and returns the violations. */
    public List<String> run(final int rounds, final JournalDirectories journals, final ResultLine summary) {
        while (crashes < rounds && check.violations().isEmpty()) {
            final Path journal = journals.next();
            try (PipelinedLoad load = new PipelinedLoad(host, WRITER, new Payload(0))) {
                if (cutsPower && durability == Durability.PROCESS) {
                    loseWrites(journal, load);
                } else {
                    keepWrites(journal, load, Math.min(ROUNDS_PER_JOURNAL, rounds - crashes));
                }
                load.check(journal, durability, check);
            } catch (final CommandException failed) {
                check.add(failed.getMessage());
            }
        }
        check.appendTo(summary.with("durability", Faults.nameOf(durability))
                .with("crashes", crashes)
                .with("crashesInStart", crashesInStart)
                .with("pendingMost", pendingMost));
        return check.violations();
    }

    private void keepWrites(final Path journal, final PipelinedLoad load, final int rounds) {
        for (int round = 0; round < rounds; round++) {
            runToCrashPoint(journal, load);
            crash(load);
        }
        host.begin(journal);
        load.settle();
    }

    /** After some kills, one crash may lose acknowledged writes. The holders are not polled again. */
    private void loseWrites(final Path journal, final PipelinedLoad load) {
        for (int kills = random.nextInt(KILLS_BEFORE_MAX); kills > 0; kills--) {
            runToCrashPoint(journal, load);
            host.kill();
        }
        runToCrashPoint(journal, load);
        crash(load);
        host.begin(journal);
        Await.until("the gateway to be ready", host::isReady);
        host.end();
    }

    private void crash(final PipelinedLoad load) {
        crashes++;
        crashesInStart += host.isReady() ? 0 : 1;
        pendingMost = Math.max(pendingMost, load.sum(writer -> writer.isOver() ? 0 : writer.pending()));
        crash.run();
        if (cutsPower) {
            load.onPowerLost();
        }
    }

    private void runToCrashPoint(final Path journal, final PipelinedLoad load) {
        final CrashPoint point = CrashPoint.next(random);
        host.begin(journal);
        if (point.duringStart()) {
            writeFor(load, (long) (startNs * point.share()));
        } else {
            startNs = load.await("the gateway to be ready", () -> true);
            for (int turn = point.takeOvers(); turn >= 0; turn--) {
                load.awaitWrites(point.writes() / (point.takeOvers() + 1) + 1);
                if (turn > 0) {
                    load.takeOver(random.nextInt(PipelinedLoad.RESOURCES));
                }
            }
            writeFor(load, point.delayNs());
        }
        // If it is ready by now, it has created the journal.
        host.isReady();
    }

    private static void writeFor(final PipelinedLoad load, final long durationNs) {
        final long fromNs = System.nanoTime();
        while (System.nanoTime() - fromNs < durationNs) {
            Await.idle(load.write());
        }
    }
}
