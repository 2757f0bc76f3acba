package io.fencegate.proxy.engine;

import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.core.lease.command.LeaseLimits;
import io.fencegate.proxy.backend.Failure;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * One principal's acquires with a request ID that are running, or may be in a queue of the sequencer. Each has at most
 * one call. A waiter that makes none for a while has gone, and its wait is cancelled.
 */
final class OpenRequests {
    /** As long as the sequencer keeps a lease for a waiter that does not collect it. */
    private static final long ABSENCE_NS = TimeUnit.MILLISECONDS.toNanos(LeaseLimits.PUSHED_RUN_MAX_MS);

    private final Map<RequestKey, RepeatableAcquireCall> running = new HashMap<>();
    private final Map<RequestKey, Absence> absent = new HashMap<>();
    private final Session session;

    /** A place in a queue, between two calls. */
    private final class Absence extends Task {
        private final RequestKey key;

        Absence(final RequestKey key) {
            super(session.context);
            this.key = key;
        }

        /** A lease is not released, because another proxy may have reported it. */
        @Override
        void work(final long nowNs) {
            if (absent.remove(key, this)) {
                new CommandCall<Void>(
                                session.background,
                                CommandKind.CANCEL_WAIT,
                                key.name(),
                                key.expiries(),
                                response -> null,
                                new Callbacks<>(none -> {}, failure -> {}))
                        .start();
            }
        }
    }

    OpenRequests(final Session session) {
        this.session = session;
    }

    /** Forgets a request, and ends its call with a failure. */
    void remove(final RequestKey key, final Failure reason) {
        final RepeatableAcquireCall call = running.get(key);
        if (call != null) {
            call.fail(reason);
        }
        final Absence absence = absent.remove(key);
        if (absence != null) {
            session.context.scheduler.cancelTimer(absence);
        }
    }

    void onStarted(final RequestKey key, final RepeatableAcquireCall call) {
        running.put(key, call);
    }

    void onEnded(final RequestKey key, final boolean mayBeQueued) {
        running.remove(key);
        if (mayBeQueued) {
            final Absence absence = new Absence(key);
            absent.put(key, absence);
            absence.wakeBy(session.context.nowNs() + ABSENCE_NS);
        }
    }

    boolean hasAbsentWaiters() {
        return !absent.isEmpty();
    }
}
