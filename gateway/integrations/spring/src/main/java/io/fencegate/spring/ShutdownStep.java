package io.fencegate.spring;

import java.util.concurrent.CompletableFuture;
import org.springframework.context.SmartLifecycle;

/** Makes Spring wait in one phase of a stop, for up to its timeout per phase. */
abstract class ShutdownStep implements SmartLifecycle {
    private final int phase;
    private volatile boolean isRunning;

    ShutdownStep(final int phase) {
        this.phase = phase;
    }

    /** Returns what to wait for. It is called on the thread that stops the context. */
    abstract CompletableFuture<Void> ended();

    @Override
    public void start() {
        isRunning = true;
    }

    @Override
    public void stop() {
        isRunning = false;
    }

    @Override
    public void stop(final Runnable callback) {
        stop();
        ended().thenRun(callback);
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public int getPhase() {
        return phase;
    }
}
