package io.fencegate.client.error;

/** Thrown when a semaphore has another number of permits than the caller gave. The caller holds no permit. */
public final class PermitsMismatchException extends FencegateException {
    private static final long serialVersionUID = 1L;

    /** The semaphore's number of permits. */
    private final int permits;

    /**
     * Creates the exception.
     *
     * @param semaphore the semaphore's name
     * @param permits its number of permits
     * @param requested the caller's number
     */
    public PermitsMismatchException(final String semaphore, final int permits, final int requested) {
        super(
                new Explanation(
                        "The semaphore has another number of permits",
                        "Use that number, or change it for all callers with changePermits or fencegate permits."),
                "semaphore=" + semaphore + " permits=" + permits + " requested=" + requested,
                null);
        this.permits = permits;
    }

    /** {@return the semaphore's number of permits} */
    public int permits() {
        return permits;
    }
}
