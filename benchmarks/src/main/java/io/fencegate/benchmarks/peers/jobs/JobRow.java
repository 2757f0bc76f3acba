package io.fencegate.benchmarks.peers.jobs;

import io.fencegate.benchmarks.driver.Block;
import io.fencegate.benchmarks.measure.Figure;
import io.fencegate.benchmarks.measure.Goal;
import io.fencegate.benchmarks.measure.Measure;
import io.fencegate.benchmarks.measure.Outcome;
import io.fencegate.benchmarks.peers.Metric;
import io.fencegate.benchmarks.peers.client.MeasuredSystem.Sample;
import io.fencegate.benchmarks.testbed.Testbed;
import io.fencegate.harness.Paired;
import io.fencegate.harness.Spread;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One figure of a job: Fencegate's divided by a peer's. Immutable.
 *
 * @param job that was measured
 * @param target the figure and its goal
 * @param profile of Fencegate's server
 * @param ours one result for each start, at least one
 * @param peer the same
 */
record JobRow(Job job, Job.Target target, String profile, List<JobRun.Result> ours, List<JobRun.Result> peer) {
    /** Returns the row, which is judged if it has all rounds of all starts. */
    Measure measure(final int starts, final int rounds) {
        final JobRun.Result first = peer.get(0);
        final Metric metric = target.metric();
        final Goal goal = profile.equals(Testbed.DEFAULT_PROFILE) ? target.goal() : target.spinningGoal();
        final Measure pooled = Measure.ratio(
                "",
                job.title() + "; " + profile + " " + target.transport().name() + " " + metric.title() + " against "
                        + first.name(),
                goal,
                new Paired<>(blocks(ours), blocks(peer), starts * rounds),
                metric::of,
                new Measure.Names(ours.get(0).name(), first.name()),
                metric.unit());
        if (pooled.outcome() == Outcome.PARTIAL) {
            return pooled;
        }
        return (job.variant() == Job.Variant.WORST_START ? worstStart(pooled) : pooled)
                .withNote(note(ours))
                .withNote(note(peer));
    }

    private Measure worstStart(final Measure pooled) {
        final Spread starts = Spread.of(
                IntStream.range(0, ours.size()).mapToDouble(this::ratioOf).toArray());
        return Measure.value(
                "",
                pooled.what() + ", worst of starts=" + ours.size(),
                pooled.goal(),
                new Figure("ratio", starts.max(), ""),
                new Figure("ratio of each start", starts, ""),
                pooled.figures().get(1),
                pooled.figures().get(2));
    }

    private double ratioOf(final int start) {
        final List<Block> own = blocks(List.of(ours.get(start)));
        return new Paired<>(own, blocks(List.of(peer.get(start))), own.size())
                .ratio(target.metric()::of)
                .median();
    }

    private static String note(final List<JobRun.Result> starts) {
        final List<String> warmUps =
                starts.stream().map(start -> start.warmUp().toString()).toList();
        final String system = (starts.get(0).name() + " " + starts.get(0).version()).strip();
        return Sample.cpuNote(system, samples(starts)) + "; warm-up " + String.join(", ", warmUps);
    }

    private static List<Sample> samples(final List<JobRun.Result> starts) {
        return starts.stream().flatMap(start -> start.samples().stream()).toList();
    }

    private static List<Block> blocks(final List<JobRun.Result> starts) {
        return samples(starts).stream().map(Sample::block).toList();
    }
}
