package io.fencegate.app.lock;

import com.kenai.jffi.ArrayFlags;
import com.kenai.jffi.Function;
import com.kenai.jffi.HeapInvocationBuffer;
import com.kenai.jffi.Invoker;
import com.kenai.jffi.Library;
import com.kenai.jffi.Type;
import java.lang.ref.Reference;
import java.util.Arrays;

/**
 * The Linux process calls that the JDK lacks. They do nothing where native code cannot be loaded. Bound with jffi
 * directly, because JNR's code generation would delay every {@code lock}.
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
    private static final boolean IS_AVAILABLE = isAvailable();

    private ProcessCalls() {}

    /** Loads the native library now, and returns whether the calls work. */
    static boolean load() {
        return IS_AVAILABLE;
    }

    /** Sets whether orphaned descendants become children of this process. */
    static void setSubreaper(final boolean isOn) {
        call("prctl", PR_SET_CHILD_SUBREAPER, isOn ? 1 : 0, 0, 0, 0);
    }

    /** Leaves the process group and the terminal, so that their signals no longer reach this process. */
    static void leaveSession() {
        call("setsid");
    }

    /** Removes a child from the process table if it has exited. */
    static void reap(final long pid) {
        call("waitpid", pid, 0, WNOHANG);
    }

    /** Returns the id of a child that has exited, without reaping it; 0 if all are running; or {@link #NO_CHILDREN}. */
    static int exitedChild() {
        if (!IS_AVAILABLE) {
            return NO_CHILDREN;
        }
        final Function waitid = function("waitid", Type.SINT, Type.SINT, Type.POINTER, Type.SINT);
        final int[] info = new int[SIGINFO_INTS];
        final HeapInvocationBuffer arguments = new HeapInvocationBuffer(waitid);
        arguments.putInt(P_ALL);
        arguments.putInt(0);
        arguments.putArray(info, 0, info.length, ArrayFlags.IN | ArrayFlags.OUT);
        arguments.putInt(WEXITED | WNOHANG | WNOWAIT);
        return invoke(waitid, arguments) == 0 ? info[SIGINFO_PID_INDEX] : NO_CHILDREN;
    }

    private static void call(final String name, final long... values) {
        if (!IS_AVAILABLE) {
            return;
        }
        final Type[] types = new Type[values.length];
        Arrays.fill(types, Type.SINT64);
        final Function function = function(name, types);
        final HeapInvocationBuffer arguments = new HeapInvocationBuffer(function);
        for (final long value : values) {
            arguments.putLong(value);
        }
        invoke(function, arguments);
    }

    private static int invoke(final Function function, final HeapInvocationBuffer arguments) {
        final int result = Invoker.getInstance().invokeInt(function, arguments);
        // The call has only the address of the function's context, which a finalizer frees.
        Reference.reachabilityFence(function);
        return result;
    }

    private static Function function(final String name, final Type... parameters) {
        return new Function(Library.getDefault().getSymbolAddress(name), Type.SINT, parameters);
    }

    private static boolean isAvailable() {
        try {
            return Library.getDefault().getSymbolAddress("prctl") != 0 && Type.POINTER.size() == Long.BYTES;
        } catch (final LinkageError unloadable) {
            return false;
        }
    }
}
