package io.fencegate.client.link;

/** Tells the errors that a full heap causes from those that would only recur. Stateless and thread-safe. */
public final class OutOfMemory {
    /** Causes can form a cycle. */
    private static final int DEPTH_MAX = 8;

    private OutOfMemory() {}

    /**
     * Returns whether a full heap has caused a failure, which may be null. The JDK wraps the error if it occurs while a
     * call site is linked or a class is initialized.
     *
     * <p>On JDK 25, a string concatenation that was linked on a full heap fails from then on, and names its cause only
     * the first time. Aeron builds the messages of its timeouts that way, and a new client works without them.
     */
    public static boolean isCauseOf(final Throwable failure) {
        if (failure instanceof BootstrapMethodError && failure.getCause() == null) {
            return true;
        }
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < DEPTH_MAX; depth++) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }
}
