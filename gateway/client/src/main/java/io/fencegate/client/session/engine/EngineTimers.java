package io.fencegate.client.session.engine;

import io.fencegate.client.session.PatientClock;

/** Decides how long a {@link LeaseEngine} may go without a duty cycle, if a response ends that time. */
public final class EngineTimers {
    private EngineTimers() {}

    /** Returns the time until a machine's next timer. With commands in flight it is short enough to count in full. */
    public static long quietNs(final LeaseEngine engine, final long realNs) {
        final long quietNs = engine.scheduler().quietNs(realNs);
        return engine.session().size() == 0 ? quietNs : Math.min(quietNs, PatientClock.STEP_MAX_NS);
    }
}
