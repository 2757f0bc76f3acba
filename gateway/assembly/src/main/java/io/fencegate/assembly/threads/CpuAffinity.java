package io.fencegate.assembly.threads;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.BitSet;
import java.util.Optional;

/** Reads and sets the cores on which a thread may run. Thread-safe. */
final class CpuAffinity {
    /** The thread id that stands for the caller. */
    static final int CURRENT_THREAD = 0;

    /** Linux supports at most 8,192 CPUs. */
    private static final int MASK_WORDS = 8192 / Long.SIZE;

    private static final Optional<MethodHandle> GET = function("sched_getaffinity");
    private static final Optional<MethodHandle> SET = function("sched_setaffinity");

    private CpuAffinity() {}

    /** Returns the calling thread's cores, or none on a system without thread affinity. */
    static BitSet get() {
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment mask = arena.allocate(JAVA_LONG, MASK_WORDS);
            return call(GET, CURRENT_THREAD, mask) ? BitSet.valueOf(mask.toArray(JAVA_LONG)) : new BitSet();
        }
    }

    /** Returns false if the kernel refuses, or the system has no thread affinity. */
    static boolean trySet(final int threadId, final BitSet cores) {
        try (Arena arena = Arena.ofConfined()) {
            return call(SET, threadId, arena.allocateFrom(JAVA_LONG, cores.toLongArray()));
        }
    }

    private static boolean call(final Optional<MethodHandle> function, final int threadId, final MemorySegment mask) {
        try {
            return function.isPresent() && (int) function.get().invokeExact(threadId, mask.byteSize(), mask) == 0;
        } catch (final Error error) {
            throw error;
        } catch (final Throwable impossible) {
            throw new IllegalStateException("cannot call the C library for a thread's affinity", impossible);
        }
    }

    @SuppressWarnings("restricted")
    private static Optional<MethodHandle> function(final String name) {
        final Linker linker = Linker.nativeLinker();
        final FunctionDescriptor signature = FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS);
        return linker.defaultLookup().find(name).map(address -> linker.downcallHandle(address, signature));
    }
}
