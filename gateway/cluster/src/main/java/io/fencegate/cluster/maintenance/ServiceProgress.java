package io.fencegate.cluster.maintenance;

import io.fencegate.cluster.login.SessionPrincipal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Shows that a service is running and how far it has applied the log. The service thread writes, any thread reads. */
public final class ServiceProgress {
    private final Map<Long, SessionPrincipal> principals = new ConcurrentHashMap<>();
    private final AtomicLong dutyCycles = new AtomicLong();
    private final AtomicLong positionApplied = new AtomicLong();
    private final AtomicLong messages = new AtomicLong();

    /** Records a duty cycle and the log position at its end. */
    public void onDutyCycle(final long position) {
        positionApplied.lazySet(position);
        dutyCycles.lazySet(dutyCycles.get() + 1);
    }

    /** Records the log position after an entry. */
    public void onApplied(final long position) {
        positionApplied.lazySet(position);
    }

    /** Counts a log entry with a session's message. */
    public void onMessage() {
        messages.lazySet(messages.get() + 1);
    }

    /** {@return the number of such entries so far} */
    public long messages() {
        return messages.get();
    }

    /** {@return the number of duty cycles so far} */
    public long dutyCycles() {
        return dutyCycles.get();
    }

    /** {@return the log position up to which the service has applied entries} */
    public long positionApplied() {
        return positionApplied.get();
    }

    /** Returns the principal of each open session, by its ID. Only the service thread changes the map. */
    public Map<Long, SessionPrincipal> principals() {
        return principals;
    }
}
