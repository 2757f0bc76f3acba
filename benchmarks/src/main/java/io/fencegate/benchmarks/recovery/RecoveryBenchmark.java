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
 * Records replayed a second by the product, every checksum verified, beside Chronicle's own tailer that computes the same
 * checksums over the same bytes. Both read the same files in turns, on one thread, from the page cache, which the journal
 * still fills when it has just been written; each opens them anew for each block, and that is counted. Both must count
 * the same records and come to the same CRC, which covers all records before it.
 *
 * <p>Not alike: the floor walks Chronicle's documents and computes one CRC for each record. Recovery reads the frames in
 * the mapped file itself, computes the same CRC, and besides reads the fence log, checks link, position, token and
 * sequence of each record, and fills a fence table, whose making is counted. An audit reads as recovery does, checks
 * checksum, link and position, and hands each record to a listener. So either may be faster than the floor where its
 * reader is cheaper than Chronicle's.
 *
 * <p>Left out: a cold disk, journals of many generations, and what a start does besides (see {@link RestartBenchmark}).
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
