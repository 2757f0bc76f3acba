package io.fencegate.assembly.embedded;

import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Keeps the fatal errors of one embedded deployment, where a server process would halt. It ignores events.
 *
 * <p>Thread-safe.
 */
public final class ServerFailures implements AssemblyListener {
    private final AtomicReference<IllegalStateException> first = new AtomicReference<>();
    private volatile IllegalStateException recent;

    /** Returns the first failure, or null if there was none. */
    public IllegalStateException first() {
        return first.get();
    }

    /** Throws a failure since the last {@link #forgetRecent}, which ends a wait for the failed server. */
    public void throwRecent() {
        if (recent != null) {
            throw new IllegalStateException(recent.getMessage(), recent.getCause());
        }
    }

    public void forgetRecent() {
        recent = null;
    }

    @Override
    public void onEvent(final Event event) {}

    @Override
    public void onBackgroundEvent(final Event event) {}

    @Override
    public void onFatalFailure(final FailureKind kind, final String where, final Throwable cause) {
        final IllegalStateException failure =
                new IllegalStateException("An embedded server has failed: " + where, cause);
        first.compareAndSet(null, failure);
        recent = failure;
    }
}
