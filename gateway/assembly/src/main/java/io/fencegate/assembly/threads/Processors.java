package io.fencegate.assembly.threads;

import java.util.BitSet;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;

/**
 * The cores that this process can use. Isolated cores run only pinned threads, so the JVM does not count them. A
 * container may be excluded from others. Immutable.
 *
 * @param shared the number of cores on which unpinned threads run
 * @param isShared whether a core is one of those
 * @param isPinnable whether a thread can be pinned to a core
 */
public record Processors(int shared, IntPredicate isShared, IntPredicate isPinnable) {
    /** Returns this host's cores. The kernel is queried only when a core is tested. */
    public static Processors ofMachine() {
        return new Processors(Runtime.getRuntime().availableProcessors(), Processors::isShared, Processors::canPin);
    }

    /** Returns the view of another process on this host, which may use cores that this one cannot. */
    Processors forOtherProcess() {
        return new Processors(shared, isShared, core -> true);
    }

    /** Returns the number of shared cores, plus those of the given cores that only pinned threads can use. */
    int countWith(final Collection<Integer> cores) {
        return shared
                + (int) cores.stream()
                        .distinct()
                        .filter(core -> !isShared.test(core) && isPinnable.test(core))
                        .count();
    }

    private static boolean isShared(final int core) {
        final BitSet mask = CpuAffinity.get();
        // The mask is empty on systems without thread affinity.
        return mask.isEmpty() || mask.get(core);
    }

    /** Tries the core on a temporary thread, because only the kernel knows the result. */
    private static boolean canPin(final int core) {
        return CompletableFuture.supplyAsync(
                        () -> CpuAffinity.trySet(CpuAffinity.CURRENT_THREAD, PinnedThreads.mask(core)),
                        task -> new Thread(task, "try-core").start())
                .join();
    }
}
