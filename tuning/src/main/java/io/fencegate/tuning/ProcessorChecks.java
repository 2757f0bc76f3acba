package io.fencegate.tuning;

import io.fencegate.tuning.cpu.ControlGroup;
import io.fencegate.tuning.cpu.CorePlan;
import io.fencegate.tuning.cpu.CpuList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks the processors: a core for each spinning thread, the CPU quota, the frequency governor and the clock source.
 */
final class ProcessorChecks {
    private static final String SYSTEM = "/sys/devices/system/";

    private static final Set<String> NEVER_SLEEPS = Set.of("spin", "noop");
    private static final Set<String> FAST_CLOCKS =
            Set.of("tsc", "kvm-clock", "hyperv_clocksource_tsc_page", "arch_sys_counter");

    private final HostInfo host;
    private final String profileName;
    private final Map<String, String> settings;

    ProcessorChecks(final HostInfo host, final Profile profile) {
        this.host = host;
        profileName = profile.name();
        settings = profile.values();
    }

    Finding cores(final int eventLoops, final boolean areMembers) {
        if ("pinned".equals(settings.get("threads.mode"))) {
            return plannedCores(eventLoops, areMembers);
        }
        final int spinning = spinningThreads();
        final Set<Integer> pinned = CpuList.parse(settings.getOrDefault("threads.cores", ""));
        pinned.addAll(CpuList.parse(settings.getOrDefault("driver.cores", "")));
        final Set<Integer> online = host.text(SYSTEM + "cpu/online")
                .<Set<Integer>>map(CpuList::parse)
                .orElse(pinned);
        final Set<Integer> isolated = host.text(SYSTEM + "cpu/isolated")
                .<Set<Integer>>map(CpuList::parse)
                .orElse(Set.of());
        final int cores = host.processors() + uncountedCores(pinned, isolated);
        final Health health;
        if (cores < spinning || !online.containsAll(pinned)) {
            health = Health.FAIL;
        } else if (cores < Math.max(2, spinning + 1) || !isolated.containsAll(pinned)) {
            health = Health.WARN;
        } else {
            health = Health.OK;
        }
        final String fix;
        if (cores <= spinning || !online.containsAll(pinned)) {
            fix = "start the server with --profile laptop";
        } else if (cores < 2) {
            fix = "give this machine or container a second core";
        } else {
            final String isolate = pinned.stream().map(String::valueOf).collect(Collectors.joining(","));
            fix = "grubby --update-kernel=ALL --args='isolcpus=" + isolate + " nohz_full=" + isolate + "'; reboot";
        }
        return Finding.of(
                "cores",
                health,
                "cores=" + cores + " spinning=" + spinning + " pinned=" + pinned + " isolated=" + isolated,
                "a spinning thread that shares its core blocks other threads for a whole time slice,"
                        + " raising latency from microseconds to milliseconds",
                fix);
    }

    private Finding plannedCores(final int eventLoops, final boolean areMembers) {
        final String why = "the event loop needs a core to itself; whatever else runs there delays every request";
        try {
            final CorePlan plan = CorePlan.of(
                    host::text, eventLoops, List.copyOf(CpuList.parse(settings.getOrDefault("threads.cores", ""))));
            final List<String> warnings = areMembers ? plan.memberWarnings() : plan.warnings();
            return Finding.of(
                    "cores",
                    warnings.isEmpty() ? Health.OK : Health.WARN,
                    "eventLoop=" + CpuList.join(plan.eventLoopIds()) + " others=" + CpuList.format(plan.others())
                            + " isolated=" + plan.isIsolated(),
                    warnings.isEmpty() ? why : String.join("; ", warnings),
                    areMembers ? "fencegate plan --profile " + profileName + " --members HOSTS" : "fencegate plan");
        } catch (final IllegalArgumentException unusable) {
            return Finding.of(
                    "cores", Health.FAIL, unusable.getMessage(), why, "start the server with --profile laptop");
        }
    }

    Finding cpuQuota() {
        final OptionalDouble quota = new ControlGroup(host::text).quota();
        final boolean spins = spinningThreads() > 0 || "spin".equals(settings.get("sequencer.idle"));
        return Finding.of(
                "cpu-quota",
                quota.isPresent() && spins ? Health.WARN : Health.OK,
                "quota=" + (quota.isPresent() ? String.format(Locale.ROOT, "%.2f cores", quota.getAsDouble()) : "none"),
                "a spinning thread uses up the cgroup's CPU quota, and the kernel then stops the whole process until"
                        + " the next period, typically for tens of milliseconds",
                "remove the quota (systemd CPUQuota=, docker --cpus) and limit the cores instead (AllowedCPUs=,"
                        + " --cpuset-cpus)");
    }

    /**
     * Counts the pinned, isolated cores outside this process's affinity mask, which the JVM's processor count omits.
     */
    private int uncountedCores(final Set<Integer> pinned, final Set<Integer> isolated) {
        final Set<Integer> uncounted = new TreeSet<>(pinned);
        uncounted.retainAll(isolated);
        uncounted.removeAll(host.text("/proc/self/status")
                .<Set<Integer>>flatMap(CpuList::allowedIn)
                .orElse(pinned));
        return uncounted.size();
    }

    /** Counts the spinning threads among the gateway's event loop and the driver's conductor, sender and receiver. */
    private int spinningThreads() {
        int threads = NEVER_SLEEPS.contains(settings.get("threads.idle")) ? 1 : 0;
        if ("DEDICATED".equals(settings.get("aeron.threading.mode"))) {
            for (final String agent : new String[] {"conductor", "sender", "receiver"}) {
                threads += NEVER_SLEEPS.contains(settings.get("aeron." + agent + ".idle.strategy")) ? 1 : 0;
            }
        }
        return threads;
    }

    Finding governor() {
        final Optional<String> governor = host.text(SYSTEM + "cpu/cpu0/cpufreq/scaling_governor");
        final boolean sleeps = Set.of("backoff", "wake").contains(settings.getOrDefault("threads.idle", ""));
        final boolean fits = governor.isEmpty() || sleeps || governor.get().equals("performance");
        return Finding.of(
                "governor",
                fits ? Health.OK : Health.WARN,
                "governor=" + governor.orElse("none (a virtual machine)"),
                "a core in power-saving mode handles the first write after an idle period" + " much more slowly",
                "cpupower frequency-set -g performance");
    }

    Finding clockSource() {
        final String directory = SYSTEM + "clocksource/clocksource0/";
        final String current = host.text(directory + "current_clocksource").orElse("unknown");
        final String available = host.text(directory + "available_clocksource").orElse("");
        final boolean fast = FAST_CLOCKS.contains(current);
        return Finding.of(
                "clock-source",
                fast ? Health.OK : Health.WARN,
                "clocksource=" + current + " available=" + available.replace(' ', ','),
                "the media driver, journal and event loop read the clock in every duty cycle;"
                        + " with a slow clock source each read is a system call of about a microsecond",
                available.contains("tsc")
                        ? "echo tsc > " + directory + "current_clocksource"
                        : "boot with clocksource=tsc tsc=reliable");
    }
}
