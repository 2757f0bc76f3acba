package io.fencegate.benchmarks.logs;

import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.peers.load.RecordCheck;
import io.fencegate.benchmarks.peers.server.FencegateServer;
import io.fencegate.benchmarks.run.ProgramOutput;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Transport;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLog;
import io.fencegate.client.connection.ReplicatedLog;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.harness.Spread;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;

/**
 * The disk space of the whole journal directory while holders append and take snapshots, against the retention limit
 * plus the live payload. Each log is written half as often as the one before, so the slow ones outlive their segments.
 */
public final class DiskUseBenchmark extends LogBenchmark {
    private static final int LOGS = 8;
    private static final int BATCH_RECORDS = 1_000;
    private static final int BATCHES_PER_SECOND = 200;
    private static final int SNAPSHOT_RECORDS = 50_000;

    /** As with a limit of 1 GiB and the default segment length. */
    private static final int SEGMENTS_PER_LIMIT = 32;

    private static final double MIB = 1 << 20;

    private final int secondsChosen;

    /** With 0 seconds, the effort decides the duration. */
    public DiskUseBenchmark(final int secondsChosen) {
        this.secondsChosen = secondsChosen;
    }

    @Override
    List<Measure> measure(final Run run, final Testbed testbed) throws Exception {
        final int seconds = secondsChosen > 0 ? secondsChosen : run.byEffort(1, 30, 3_600);
        final int limitMib = run.byEffort(4, 256, 1_024);
        final FencegateServer server = startServer(
                testbed,
                Settings.JOURNAL_RETAIN_LENGTH.name() + "=" + limitMib + "m",
                Settings.JOURNAL_SEGMENT_LENGTH.name() + "=" + Math.max(1, limitMib / SEGMENTS_PER_LIMIT) + "m");
        final Path journal = DataDirectory.journal(server.directory());
        final FencegateConnection gate = testbed.connect(server, Transport.IPC);
        final List<Holder> holders = new ArrayList<>();
        for (int i = 0; i < LOGS; i++) {
            final ReplicatedLog log = testbed.add(gate.log("ledger-" + i, new CountingState()));
            holders.add(new Holder(log.name(), log.takeOver()));
        }
        final List<Sample> samples = new ArrayList<>();
        final long startNs = System.nanoTime();
        while (samples.size() < seconds && !run.isStopped()) {
            run.reportProgress("second " + (samples.size() + 1) + " of " + seconds);
            writeSecond(holders, startNs, samples.size());
            final long live =
                    gate.list("").stream().mapToLong(ResourceInfo::bytes).sum();
            samples.add(new Sample(diskUseMib(journal), live / MIB));
        }
        final String what = "disk use after " + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs)
                + " s of snapshots and trims, limit " + limitMib + " MiB";
        if (samples.isEmpty()) {
            return List.of(Measure.skipped("", what, Goal.reported(), "stopped before the first sample"));
        }
        for (final Holder holder : holders) {
            holder.checkRecovery(gate);
        }
        final Measure row = row(what, samples.subList(samples.size() * 3 / 4, samples.size()), limitMib);
        final double writtenMib =
                (double) samples.size() * BATCHES_PER_SECOND * BATCH_RECORDS * RecordCheck.LENGTH / MIB;
        if (samples.size() < seconds || writtenMib * 3 / 4 < limitMib) {
            return List.of(row.partial("stopped early, or too short to fill the limit: seconds=" + samples.size()));
        }
        return List.of(row);
    }

    private static void writeSecond(final List<Holder> holders, final long startNs, final long second)
            throws InterruptedException {
        for (long batch = second * BATCHES_PER_SECOND + 1; batch <= (second + 1) * BATCHES_PER_SECOND; batch++) {
            TimeUnit.NANOSECONDS.sleep(
                    startNs + batch * (TimeUnit.SECONDS.toNanos(1) / BATCHES_PER_SECOND) - System.nanoTime());
            holders.get(Math.min(Long.numberOfTrailingZeros(batch), LOGS - 1)).append();
        }
    }

    private static Measure row(final String what, final List<Sample> samples, final int limitMib) {
        return Measure.value(
                        "",
                        what,
                        Goal.atMost(1.2),
                        new Figure(
                                "ratio",
                                Spread.of(samples, sample -> sample.usedMib / (limitMib + sample.liveMib)),
                                ""),
                        new Figure("journal directory", Spread.of(samples, Sample::usedMib), "MiB"),
                        new Figure("live payload", Spread.of(samples, Sample::liveMib), "MiB"))
                .withNote("one sample a second, over the last quarter of the run");
    }

    /** The exit code is ignored, because du reports a file that retention removes meanwhile as an error. */
    private static double diskUseMib(final Path directory) throws IOException {
        final ProcessBuilder du =
                new ProcessBuilder("du", "-sk", directory.toString()).redirectError(ProcessBuilder.Redirect.DISCARD);
        final String output = ProgramOutput.of(du).text();
        if (output.isEmpty()) {
            throw new IOException("du printed no size: directory=" + directory);
        }
        return Long.parseLong(output.split("\\s")[0]) / 1024.0;
    }

    private record Sample(double usedMib, double liveMib) {}

    /** The writer of one log. */
    private static final class Holder {
        private final String name;
        private final HeldLog held;
        private long records;

        Holder(final String name, final HeldLog held) {
            this.name = name;
            this.held = held;
        }

        void append() {
            held.append(LongStream.range(records, records + BATCH_RECORDS)
                    .mapToObj(RecordCheck::payload)
                    .toList());
            records += BATCH_RECORDS;
            if (records % SNAPSHOT_RECORDS == 0) {
                held.snapshotAndTrim();
            }
        }

        /** A new standby must reach the holder's state from what retention has left. */
        void checkRecovery(final FencegateConnection gate) throws InterruptedException {
            final CountingState state = new CountingState();
            try (ReplicatedLog standby = gate.log(name, state)) {
                standby.catchUp();
                state.require(standby, records);
            }
        }
    }
}
