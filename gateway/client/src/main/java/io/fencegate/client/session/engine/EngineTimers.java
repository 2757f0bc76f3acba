package io.fencegate.client.session.engine;

/** Decides how long a {@link LeaseEngine} may go without a duty cycle, if a response ends that time. */
public final class EngineTimers {
    private EngineTimers() {}

    /** Returns the time until a machine's next timer. */
    public static long quietNs(final LeaseEngine engine, final long realNs) {
        return engine.scheduler().quietNs(realNs);
    }
}
