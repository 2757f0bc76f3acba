package io.fencegate.benchmarks.run;

/** A clean-up that runs when it is closed, or else when the JVM exits. It must tolerate running twice. */
public final class ShutdownHook implements AutoCloseable {
    private final Runnable cleanUp;
    private final Thread thread;

    public ShutdownHook(final Runnable cleanUp) {
        this.cleanUp = cleanUp;
        thread = new Thread(cleanUp, "clean-up");
        Runtime.getRuntime().addShutdownHook(thread);
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(thread);
        } catch (final IllegalStateException exiting) {
            // The hook has already started.
        }
        cleanUp.run();
    }
}
