package io.fencegate.app.lock;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/**
 * The process calls of 64-bit Linux that the JDK lacks. They do nothing on other systems.
 *
 * <p>Any thread.
 */
final class ProcessCalls {
    /** Result of {@link #exitedChild} when there is no child at all. */
    static final int NO_CHILDREN = -1;

    private static final int PR_SET_CHILD_SUBREAPER = 36;
    private static final int P_ALL = 0;
    private static final int WNOHANG = 1;
    private static final int WEXITED = 4;
    private static final int WNOWAIT = 1 << 24;
    private static final int SIGINFO_INTS = 32;
    private static final int SIGINFO_PID_INDEX = 4;
    private static final boolean IS_AVAILABLE =
            System.getProperty("os.name").equals("Linux") && ValueLayout.ADDRESS.byteSize() == Long.BYTES;

    /**
     * Calls any of the functions, because linking each signature would delay every {@code lock}. All take their integers
     * and pointers in 64-bit registers, and ignore the registers that they have no parameter for.
     */
    private static final MethodHandle CALL = IS_AVAILABLE ? link() : null;

    private ProcessCalls() {}

    /** Links the calls now, and returns whether they work. */
    static boolean load() {
        return IS_AVAILABLE;
    }

    /** Sets whether orphaned descendants become children of this process. */
    static void setSubreaper(final boolean isOn) {
        call("prctl", PR_SET_CHILD_SUBREAPER, isOn ? 1 : 0, 0, 0);
    }

    /** Leaves the process group and the terminal, so that their signals no longer reach this process. */
    static void leaveSession() {
        call("setsid", 0, 0, 0, 0);
    }

    /** Returns the id of a process's group, or -1. */
    static int groupOf(final long pid) {
        return call("getpgid", pid, 0, 0, 0);
    }

    /** Removes a child from the process table if it has exited. */
    static void reap(final long pid) {
        call("waitpid", pid, 0, WNOHANG, 0);
    }

    /** Returns the id of a child that has exited, without reaping it; 0 if all are running; or {@link #NO_CHILDREN}. */
    static int exitedChild() {
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment info = arena.allocate(JAVA_INT, SIGINFO_INTS);
            final int result = call("waitid", P_ALL, 0, info.address(), WEXITED | WNOHANG | WNOWAIT);
            return result == 0 ? info.getAtIndex(JAVA_INT, SIGINFO_PID_INDEX) : NO_CHILDREN;
        }
    }

    /** Returns the function's result, which is -1 for a failure. */
    private static int call(
            final String name, final long first, final long second, final long third, final long fourth) {
        if (!IS_AVAILABLE) {
            return -1;
        }
        final SymbolLookup libc = Linker.nativeLinker().defaultLookup();
        try {
            return (int) CALL.invokeExact(libc.findOrThrow(name), first, second, third, fourth);
        } catch (final Error error) {
            throw error;
        } catch (final Throwable impossible) {
            throw new IllegalStateException("cannot call the C library: function=" + name, impossible);
        }
    }

    /** The signature is variadic because that of {@code prctl} is. */
    @SuppressWarnings("restricted")
    private static MethodHandle link() {
        return Linker.nativeLinker()
                .downcallHandle(
                        FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                        Linker.Option.firstVariadicArg(1));
    }
}
