package io.fencegate.client.link;

/** Creates the library's background threads. Thread-safe. */
public final class DaemonThreads {
    private DaemonThreads() {}

    /** Returns an unstarted daemon that logs its failure. The application's default handler might halt the JVM. */
    public static Thread create(final String name, final Runnable task) {
        final Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler(
                (dead, failure) -> ClientLogger.log(System.Logger.Level.WARNING, "A Fencegate thread failed", failure));
        return thread;
    }
}
