package io.fencegate.client.link;

import java.lang.System.Logger.Level;

/** Writes to the logger {@code io.fencegate.client}, and never throws. Thread-safe. */
public final class ClientLogger {
    /** Not set by a static initializer, whose failure would make this class unusable for good. */
    private static volatile System.Logger logger;

    private static volatile boolean hasLogged;

    private ClientLogger() {}

    /** Initializes the JDK's logging, which a full heap would prevent for good. */
    public static void prepare() {
        if (logger == null) {
            Level.values();
            logger = System.getLogger("io.fencegate.client");
        }
    }

    /** Replaces the JDK's logger, in a program that has a log of its own. */
    public static void redirect(final System.Logger target) {
        logger = target;
    }

    /** Logs a warning without a failure. */
    public static void warn(final String message) {
        log(Level.WARNING, message, null);
    }

    /**
     * Logs a message and its failure, which may be null. It is dropped if it would be the first and the heap is full: the
     * JDK's classes for dates and text could then become unusable, for the application too.
     */
    public static void log(final Level level, final String message, final Throwable failure) {
        try {
            if (logger == null && OutOfMemory.hasRoom()) {
                prepare();
            }
            if (logger != null && logger.isLoggable(level) && (hasLogged || OutOfMemory.hasRoom())) {
                logger.log(level, message, failure);
                hasLogged = true;
            }
        } catch (final Throwable ignored) {
            // A log handler is user code, and nothing else could receive its failure.
        }
    }
}
