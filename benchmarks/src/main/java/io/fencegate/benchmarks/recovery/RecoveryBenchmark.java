package io.fencegate.benchmarks.recovery;

import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.run.Benchmark;
import io.fencegate.benchmarks.run.Rounds;
import io.fencegate.benchmarks.run.Run;
import io.fencegate.benchmarks.run.Scratch;
import io.fencegate.harness.Paired;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * P9: the records per second that recovery and an audit read and verify, against {@link TailerBaseline}. All read the
 * same files from the page cache on one thread, and open them again in each block, which is counted. All must count the
 * same records and end with the same CRC, which covers every earlier record.
 *
 * <p>The baseline walks Chronicle's documents and computes each record's CRC. Recovery reads the frames of the mapped
 * file itself. It also reads the fence log, checks each record's link, position, token and sequence, and builds a fence
 * table. An audit checks checksum, link and position, and calls a listener. Either may beat the baseline, because its
 * reader is cheaper than Chronicle's.
 *
 * <p>Not measured: a cold disk, many generations, and the rest of a start (see {@link RestartBenchmark}).
 */
public final class RecoveryBenchmark implements Benchmark {
    private static final double GOAL = 0.7;
    private static final int RESOURCES = 500;

    @Override
    public List<Measure> run(final Run run) throws Exception {
        final long writes = run.byEffort(20_000, 1_000_000, 5_000_000);
        final String what = String.format(
                "replay of %,d records of %d B, checksums verified: records a second",
                writes, FilledJournal.PAYLOAD_LENGTH);
        try (Scratch scratch = run.scratch()) {
            run.reportProgress(String.format("writing a journal of %,d records", writes));
            final FilledJournal journal =
                    FilledJournal.fill(scratch.directory().resolve("journal"), RESOURCES, writes, run.stopped());
            if (journal == null) {
                return List.of(Measure.skipped("P9", what, Goal.atLeast(GOAL), Run.NOT_STARTED));
            }
            final TailerBaseline tailer = new TailerBaseline(journal.directory());
            final ProductReplay product = new ProductReplay(journal);
            final int crc = tailer.replay().crc();
            final Callable<Replay> baseline = () -> tailer.replay().checked("floor", journal, crc);
            final Rounds rounds = run.rounds(run.byEffort(0, 2, 1), run.byEffort(2, 10, 10));
            run.reportProgress("recovery beside a raw tailer");
            final Paired<Replay> recovered =
                    rounds.compare(() -> product.recover().checked("recovery", journal, crc), baseline);
            run.reportProgress("audit beside a raw tailer");
            final Paired<Replay> read = rounds.compare(() -> product.read().checked("audit", journal, crc), baseline);
            return List.of(
                    row("P9", what, Goal.atLeast(GOAL), recovered, "recovery"),
                    row("", what + ", as an audit reads them", Goal.reported(), read, "audit"));
        }
    }

    private static Measure row(
            final String id, final String what, final Goal goal, final Paired<Replay> pairs, final String subject) {
        return Measure.ratio(
                        id,
                        what,
                        goal,
                        pairs,
                        Replay::recordsPerSecond,
                        new Measure.Names(subject, "tailer"),
                        "records/s")
                .withNote("from the page cache, warm for both");
    }
}
