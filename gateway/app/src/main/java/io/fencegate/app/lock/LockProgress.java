package io.fencegate.app.lock;

import io.fencegate.app.output.Progress;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.connection.engine.acquire.CommandListener;
import io.fencegate.client.error.DeniedException;
import java.util.concurrent.TimeUnit;

/** Shows how the acquire of one name proceeds, and keeps what explains its failure. Called on the connection's threads. */
final class LockProgress implements CommandListener {
    private final Terminal terminal;
    private final Progress progress;
    private final String awaited;
    private volatile int position;
    private volatile boolean isGranted;
    private volatile DeniedException denial;

    LockProgress(final Terminal terminal, final Progress progress, final String awaited) {
        this.terminal = terminal;
        this.progress = progress;
        this.awaited = awaited;
    }

    @Override
    public void onQueued(final String name, final int newPosition) {
        if (name.equals(awaited)) {
            final String message =
                    "waiting for the lease on resource=" + name + ", position " + newPosition + " in the queue";
            if (position == 0) {
                progress.beginPhase(message);
            } else if (position != newPosition) {
                progress.update(message);
            }
            position = newPosition;
            isGranted = false;
        }
    }

    @Override
    public void onDenied(final DeniedException latest) {
        denial = latest;
        isGranted = false;
    }

    @Override
    public void onGranted(final String name) {
        if (name.equals(awaited)) {
            isGranted = true;
            progress.update("waiting for the gateway to fence earlier holders: resource=" + name);
        }
    }

    @Override
    public void onDanger(final String name, final long remainingNs) {
        // Blocking on the terminal would delay the renewal.
        terminal.printNoticeAsync("the lease may expire soon: resource=" + name + " remainingMs="
                + TimeUnit.NANOSECONDS.toMillis(remainingNs)
                + "; the sequencer has not confirmed the renewal, retrying");
    }

    boolean hasQueued() {
        return position > 0;
    }

    /** Returns whether the latest response was a grant, so that only the fence is missing. */
    boolean isGranted() {
        return isGranted;
    }

    /** Returns the latest denial, or null. */
    DeniedException denial() {
        return denial;
    }
}
