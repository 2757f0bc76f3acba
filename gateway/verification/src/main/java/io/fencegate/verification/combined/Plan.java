package io.fencegate.verification.combined;

import io.fencegate.assembly.config.Settings;
import io.fencegate.verification.checker.model.PartitionModel;
import io.fencegate.verification.harness.Faults;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * The settings and steps of one round. Both partitions begin with a single gateway. The first keeps it, and the second
 * is replicated from its first import on.
 *
 * @param settings the settings of all gateways
 * @param proxied the partition whose load goes through its proxy
 * @param entries the steps in order
 */
record Plan(Map<String, String> settings, int proxied, List<Entry> entries) {
    /** The capacity of the fence table: the resources that have records, and one for each other lock in use. */
    static final int FENCES = PartitionModel.RESOURCES + PartitionModel.PERMITS + 11;

    private static final int SINGLE = 0;
    private static final int REPLICATED = 1;

    /** The steps that have found faults on a replicated gateway, and the ones that these depend on. */
    private static final List<Step> SHORT_REPLICATED = List.of(
            Step.RETAIN,
            Step.KILL,
            Step.RESTART_ON_FULL_DISK,
            Step.BACKUP_STOPPED,
            Step.RESURRECT,
            Step.ROLL_BACK_MEMBER,
            Step.REBUILD_SEQUENCER);

    private static final List<Step> SHORT_SINGLE = List.of(
            Step.CHECKPOINT,
            Step.QUIET_SPELL,
            Step.STOP,
            Step.KILL,
            Step.FILL_DISK,
            Step.TIME_OUT_ON_FULL_DISK,
            Step.BACKUP_ACROSS_RETENTION,
            Step.RESTORE,
            Step.ROLL_BACK,
            Step.SPLIT,
            Step.STALL_SEQUENCER,
            Step.RESTART_PROXY);

    private static final List<Step> SHORT_BOTH =
            List.of(Step.SHORT_LIVED_CLIENTS, Step.RETAIN_LEASE, Step.ROTATE_SECRET, Step.SLOW_DISK);

    /** A step, and the partition that it happens to. */
    record Entry(int partition, Step step) {
        @Override
        public String toString() {
            return step + " of partition " + partition;
        }
    }

    /** Returns a short round, in which every feature meets the others. */
    static Plan brief(final Random random) {
        final List<Entry> entries = new ArrayList<>();
        SHORT_SINGLE.forEach(step -> entries.add(new Entry(SINGLE, step)));
        SHORT_REPLICATED.forEach(step -> entries.add(new Entry(REPLICATED, step)));
        Collections.shuffle(entries, random);
        entries.add(0, new Entry(REPLICATED, Step.IMPORT));
        // First, so that the other steps meet the token floor that it leaves.
        entries.add(0, new Entry(SINGLE, Step.LOSE_WITNESS));
        // Last, so that they meet restored gateways and a rebuilt sequencer.
        for (final Step step : SHORT_BOTH) {
            entries.add(new Entry(SINGLE, step));
            entries.add(new Entry(REPLICATED, step));
        }
        return new Plan(smallLimits(), REPLICATED, entries);
    }

    /** Returns a round whose settings and steps are drawn at random. */
    static Plan draw(final int count, final Random random) {
        final Map<String, String> settings = smallLimits();
        settings.put(Settings.JOURNAL_DURABILITY.name(), random.nextBoolean() ? "process" : "disk");
        if (random.nextInt(3) == 0) {
            settings.put(Settings.JOURNAL_RETAIN_LENGTH.name(), "6m");
        }
        final List<Step> weighted = Faults.pool(List.of(Step.values()), Step::weight);
        final List<Entry> entries = new ArrayList<>();
        while (entries.size() < count - 1) {
            final Step step = weighted.get(random.nextInt(weighted.size()));
            entries.add(new Entry(step == Step.IMPORT || random.nextInt(5) < 3 ? REPLICATED : SINGLE, step));
        }
        entries.add(random.nextInt(1 + count / 5), new Entry(REPLICATED, Step.IMPORT));
        return new Plan(settings, random.nextInt(PartitionModel.COUNT), entries);
    }

    /** Returns the plan with only some kinds of step. The imports stay, because they make a partition replicated. */
    Plan only(final List<Step> steps) {
        return new Plan(
                settings,
                proxied,
                entries.stream()
                        .filter(entry -> entry.step == Step.IMPORT || steps.contains(entry.step))
                        .toList());
    }

    /** With the defaults, a light load would never fill a segment, the fence table or the Raft log. */
    private static Map<String, String> smallLimits() {
        return new TreeMap<>(Map.of(
                Settings.JOURNAL_SEGMENT_LENGTH.name(), "1m",
                Settings.FENCES_CAPACITY.name(), Integer.toString(FENCES),
                Settings.GATEWAY_SNAPSHOT_LENGTH.name(), "1m",
                Settings.GATEWAY_LOG_BUDGET.name(), "2m",
                Settings.GATEWAY_WARM_UP.name(), "0",
                Settings.CLUSTER_LEADER_TIMEOUT.name(), "2s"));
    }
}
