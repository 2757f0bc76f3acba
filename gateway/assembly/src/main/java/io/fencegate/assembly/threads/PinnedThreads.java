package io.fencegate.assembly.threads;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.Setting;
import io.fencegate.cluster.config.ClusterThread;
import io.fencegate.cluster.config.IdlePolicy;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;

/**
 * Assigns the cores that a setting lists to a server's threads, in order.
 *
 * <p>Used by the main thread. Each new thread pins itself before its agent starts.
 */
public final class PinnedThreads {
    private final String settingText;
    private final List<String> names;
    private final List<Integer> cores;
    private final Map<String, String> spinning;

    /** The affinity of threads without a core. They would otherwise inherit that of a pinned creator. */
    private final BitSet unpinnedAffinity;

    private PinnedThreads(
            final String settingText,
            final List<String> names,
            final List<Integer> cores,
            final Map<String, String> spinning) {
        this.settingText = settingText;
        this.names = names;
        this.cores = cores;
        this.spinning = spinning;
        unpinnedAffinity = cores.isEmpty() ? new BitSet() : CpuAffinity.get();
    }

    /**
     * Assigns the cores and validates the result.
     *
     * @param setting the setting that lists the cores
     * @param names the threads, in the order in which they get cores
     * @param spinning the threads that busy-spin, each with the {@code name=value} setting that makes it spin
     * @throws ConfigurationException if a core is unavailable or has no thread, or a spinning thread lacks its own core
     */
    public static PinnedThreads of(
            final Configuration configuration,
            final Setting<List<Integer>> setting,
            final List<String> names,
            final Map<String, String> spinning,
            final Processors processors) {
        final List<Integer> cores = configuration.get(setting);
        final String settingText = setting.name() + "=" + configuration.text(setting);
        if (cores.size() > names.size()) {
            throw new ConfigurationException(
                    "more cores are listed than there are threads: " + settingText + " threads=" + names);
        }
        for (final int core : cores) {
            if (!processors.isPinnable().test(core)) {
                throw new ConfigurationException("the core is not available to this process: core=" + core + " "
                        + settingText + "; choose other cores, or disable pinning with " + setting.name() + "=");
            }
        }
        final PinnedThreads threads = new PinnedThreads(settingText, names, cores, spinning);
        spinning.forEach((name, reason) -> {
            if (names.indexOf(name) >= cores.size()) {
                throw new ConfigurationException("a spinning thread needs its own core: thread=" + name + " " + reason
                        + " " + settingText + "; list its core in " + setting.name() + " (" + String.join(", ", names)
                        + "), or set " + reason.substring(0, reason.indexOf('=')) + "=backoff");
            }
        });
        requireApart(threads, threads);
        return threads;
    }

    /** Like {@link #of}, for the threads of a sequencer node or gateway member, which share one idle setting. */
    public static PinnedThreads ofRaftNode(
            final Configuration configuration, final Setting<List<Integer>> cores, final Setting<IdlePolicy> idle) {
        final Map<String, String> spinning = new LinkedHashMap<>();
        if (configuration.get(idle) == IdlePolicy.SPIN) {
            EnumSet.range(ClusterThread.DRIVER, ClusterThread.SERVICE)
                    .forEach(thread -> spinning.put(thread.label(), idle.name() + "=spin"));
        }
        return of(configuration, cores, ClusterThread.LABELS, spinning, Processors.ofMachine());
    }

    /**
     * Checks that no spinning thread shares its core. Both arguments may be the same object.
     *
     * @throws ConfigurationException naming the two threads
     */
    static void requireApart(final PinnedThreads some, final PinnedThreads others) {
        for (int i = 0; i < some.cores.size(); i++) {
            for (int j = 0; j < others.cores.size(); j++) {
                final String one = some.names.get(i);
                final String other = others.names.get(j);
                final boolean isSame = some == others && i == j;
                final boolean spins = some.spinning.containsKey(one) || others.spinning.containsKey(other);
                if (!isSame && spins && some.cores.get(i).equals(others.cores.get(j))) {
                    throw new ConfigurationException("a spinning thread cannot share its core: core="
                            + some.cores.get(i) + " threads=" + one + "," + other + " " + some.settingText
                            + (some == others ? "" : " " + others.settingText));
                }
            }
        }
    }

    /** Returns whether no thread is pinned. */
    boolean isEmpty() {
        return cores.isEmpty();
    }

    /** Returns the factory for the named thread, which runs on its core or, without one, anywhere. */
    public ThreadFactory named(final String name) {
        return isEmpty()
                ? Thread::new
                : task -> new Thread(() -> {
                    pin(name);
                    task.run();
                });
    }

    /** Returns a factory whose threads look up their core by the name that they have when they start. */
    ThreadFactory byName() {
        return isEmpty()
                ? Thread::new
                : task -> new Thread(() -> {
                    pin(Thread.currentThread().getName());
                    task.run();
                });
    }

    /** Returns the affinity mask of one core. */
    static BitSet mask(final int core) {
        final BitSet mask = new BitSet();
        mask.set(core);
        return mask;
    }

    private void pin(final String name) {
        final int index = names.indexOf(name);
        final BitSet mask = index >= 0 && index < cores.size() ? mask(cores.get(index)) : unpinnedAffinity;
        if (!CpuAffinity.trySet(CpuAffinity.CURRENT_THREAD, mask)) {
            throw new IllegalStateException("the kernel refuses a thread's cores: thread=" + name + " cores=" + mask);
        }
    }
}
