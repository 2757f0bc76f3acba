package io.fencegate.client.link;

/** Recognizes a full heap, and the errors that it causes. Thread-safe. */
public final class OutOfMemory {
    /** Causes can form a cycle. */
    private static final int DEPTH_MAX = 8;

    private static final String UNUSABLE_CLASS = "Could not initialize class";

    private static final int PROBE_LENGTH = 256 << 10;

    /** Written so that the compiler keeps the allocation. */
    private static volatile byte[] probe;

    private OutOfMemory() {}

    /**
     * Returns whether a full heap has caused a failure, which may be null. The JDK wraps the error if it occurs while a
     * call site is linked or a class is initialized. A class that an earlier full heap has left unusable does not count,
     * although its error may name that cause: waiting for room would not help.
     */
    public static boolean isCauseOf(final Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < DEPTH_MAX; depth++) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
            if (cause instanceof NoClassDefFoundError && isOfUnusableClass(cause.getMessage())) {
                return false;
            }
            cause = cause.getCause();
        }
        return false;
    }

    private static boolean isOfUnusableClass(final String message) {
        return message != null && message.startsWith(UNUSABLE_CLASS);
    }

    /**
     * Returns whether a failure is that of code which an earlier full heap has left unusable for good. That is a class,
     * or on JDK 25 a string concatenation, which names its cause only the first time.
     */
    static boolean isAftermath(final Throwable failure) {
        return failure instanceof BootstrapMethodError && failure.getCause() == null
                || failure instanceof NoClassDefFoundError
                        && String.valueOf(failure.getCause()).contains(OutOfMemoryError.class.getName());
    }

    /** Returns whether there is room to initialize classes. It allocates that much to find out. */
    public static boolean hasRoom() {
        try {
            probe = new byte[PROBE_LENGTH];
            return true;
        } catch (final OutOfMemoryError stillFull) {
            return false;
        } finally {
            probe = null;
        }
    }
}
