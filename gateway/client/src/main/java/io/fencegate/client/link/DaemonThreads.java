package io.fencegate.client.link;

/** Creates the library's background threads. Thread-safe. */
public final class DaemonThreads {
    private DaemonThreads() {}

    /** Returns an unstarted daemon that logs its failure. The application's default handler might halt the JVM. */
    public static Thread create(final String name, final Runnable task) {
        final Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        // The handler may run when the heap is too full to initialize that class.
        final System.Logger.Level level = System.Logger.Level.WARNING;
        thread.setUncaughtExceptionHandler(
                (dead, failure) -> ClientLogger.log(level, "A Fencegate thread failed", failure));
        return thread;
    }
}
