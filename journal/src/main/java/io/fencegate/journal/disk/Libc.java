package io.fencegate.journal.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout.PathElement;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.nio.charset.Charset;
import java.nio.file.Path;

/**
 * The calls on files and mappings that the JDK lacks, for 64-bit Linux. A function that the system's C library does not
 * have returns -1.
 *
 * <p>Thread-safe. {@link #madvise} and {@link #msync} do not allocate.
 */
public final class Libc {
    /** The encoding in which the JDK passes paths to the system. */
    private static final Charset PATH_CHARSET = Charset.forName(System.getProperty("sun.jnu.encoding"));

    private static final MethodHandle OPEN =
            function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), Linker.Option.firstVariadicArg(2));
    private static final MethodHandle CLOSE = function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle IOCTL = function(
            "ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), Linker.Option.firstVariadicArg(2));
    private static final MethodHandle FALLOCATE =
            function("fallocate", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG));
    private static final MethodHandle POSIX_FALLOCATE =
            function("posix_fallocate", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG));

    private static final FunctionDescriptor ON_RANGE = FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
    private static final MethodHandle MSYNC = function("msync", ON_RANGE);
    private static final MethodHandle MADVISE = function("madvise", ON_RANGE);

    /** Linked at the first failure. */
    private static final class Errno {
        static final MethodHandle MADVISE = function("madvise", ON_RANGE, Linker.Option.captureCallState("errno"));
        static final long OFFSET = Linker.Option.captureStateLayout().byteOffset(PathElement.groupElement("errno"));
    }

    private Libc() {}

    /** Calls {@code madvise(2)}, and returns 0 on success. */
    public static int madvise(final long address, final long length, final int advice) {
        try {
            return (int) MADVISE.invokeExact(address, length, advice);
        } catch (final Throwable failure) {
            throw unchecked(failure);
        }
    }

    /**
     * Repeats a {@link #madvise} that has failed, and returns 0 or the error number. Only the linker can read that before
     * the JVM overwrites it, and a call for which it does so allocates.
     */
    public static int madviseError(final long address, final long length, final int advice) {
        try (Arena arena = Arena.ofConfined()) {
            final MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
            final int result = (int) Errno.MADVISE.invokeExact(state, address, length, advice);
            return result == 0 ? 0 : state.get(JAVA_INT, Errno.OFFSET);
        } catch (final Throwable failure) {
            throw unchecked(failure);
        }
    }

    /** Calls {@code msync(2)}, and returns 0 on success. */
    public static int msync(final long address, final long length, final int flags) {
        try {
            return (int) MSYNC.invokeExact(address, length, flags);
        } catch (final Throwable failure) {
            throw unchecked(failure);
        }
    }

    /** Opens an existing file, and returns its descriptor or -1. */
    static int open(final Path file, final int flags) {
        try (Arena arena = Arena.ofConfined()) {
            final byte[] path = (file + "\0").getBytes(PATH_CHARSET);
            return (int) OPEN.invokeExact(arena.allocateFrom(JAVA_BYTE, path), flags);
        } catch (final Throwable failure) {
            throw unchecked(failure);
        }
    }

    static int close(final int descriptor) {
        try {
            return (int) CLOSE.invokeExact(descriptor);
        } catch (final Throwable failure) {
            throw unchecked(failure);
        }
    }

    /** Returns 0 on success, like the next two methods. */
    static int ioctl(final int descriptor, final long request, final MemorySegment argument) {
        try {
            return (int) IOCTL.invokeExact(descriptor, request, argument);
        } catch (final Throwable failure) {
            throw unchecked(failure);
        }
    }

    static int fallocate(final int descriptor, final int mode, final long offset, final long length) {
        try {
            return (int) FALLOCATE.invokeExact(descriptor, mode, offset, length);
        } catch (final Throwable failure) {
            throw unchecked(failure);
        }
    }

    /** Allocates a range. Where the file system cannot do that, glibc writes to each block. */
    static int posixFallocate(final int descriptor, final long offset, final long length) {
        try {
            return (int) POSIX_FALLOCATE.invokeExact(descriptor, offset, length);
        } catch (final Throwable failure) {
            throw unchecked(failure);
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(
            final String name, final FunctionDescriptor signature, final Linker.Option... options) {
        final Linker linker = Linker.nativeLinker();
        final MemorySegment address = linker.defaultLookup().find(name).orElse(null);
        if (address == null) {
            return MethodHandles.dropArguments(
                    MethodHandles.constant(int.class, -1),
                    0,
                    signature.toMethodType().parameterList());
        }
        return linker.downcallHandle(address, signature, options);
    }

    /** A downcall throws no checked exception. */
    private static RuntimeException unchecked(final Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        return (RuntimeException) failure;
    }
}
