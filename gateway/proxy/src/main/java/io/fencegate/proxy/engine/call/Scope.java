package io.fencegate.proxy.engine.call;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** On whose behalf calls run: a connection, or the proxy itself. Once it is closed, they report no results. */
public class Scope {
    public Session session;

    /** The token of the lease that it has released last, or 0. */
    public long tokenReleased;

    /** The label of its writes, and of its acquires that have a request ID, or null for the proxy's own. */
    public String label;

    private final Set<Task> wokenOnClose = new HashSet<>();

    /** The calls in progress. Writes are not tracked: their writer drops them by itself. */
    private final Set<Call<?>> calls = new HashSet<>();

    private boolean isClosed;

    protected Scope(final Session session) {
        this.session = session;
    }

    /** Makes {@link #close()} abandon a call, which may be null or have ended. */
    public void track(final Call<?> call) {
        if (call != null && !call.isEnded()) {
            calls.add(call);
        }
    }

    /** An idle connection must not keep its last call, whose buffers may be large. */
    void onEnded(final Call<?> call) {
        calls.remove(call);
    }

    /** Wakes a task when this scope closes, or at once if it is closed. */
    public void wakeOnClose(final Task task) {
        if (isClosed) {
            task.wake();
        } else {
            wokenOnClose.add(task);
        }
    }

    public void cancelWakeOnClose(final Task task) {
        wokenOnClose.remove(task);
    }

    public boolean isClosed() {
        return isClosed;
    }

    protected void close() {
        isClosed = true;
        wokenOnClose.forEach(Task::wake);
        List.copyOf(calls).forEach(Call::abandon);
    }
}
