package io.fencegate.client.error;

import io.fencegate.codecs.text.NameText;

/**
 * The unchecked base class of the client's failures. Messages are for people and may change; programs should use the
 * exception's type and accessors.
 */
public abstract class FencegateException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The values in the message. */
    private final String details;

    private transient int timesDescribed;

    FencegateException(final String message, final Throwable cause) {
        super(NameText.printable(message), cause);
        this.details = getMessage();
    }

    FencegateException(final Explanation explanation, final String details, final Throwable cause) {
        super(NameText.printable(explanation.message(details)), cause);
        this.details = NameText.printable(details);
    }

    /**
     * Returns the values in the message, for callers that supply their own explanation.
     *
     * @return the {@code name=value} pairs, or the whole message if they are not kept separately
     */
    public String details() {
        return details;
    }

    /**
     * For the library's own use: the JDK describes an exception when it passes it from one future to another.
     *
     * @return how often {@link #toString()} was called
     * @hidden
     */
    public final synchronized int timesDescribed() {
        return timesDescribed;
    }

    @Override
    public synchronized String toString() {
        timesDescribed++;
        return super.toString();
    }
}
