package io.fencegate.client.lease;

import io.fencegate.client.link.CallTimer;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseCommand;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Waits within blocking calls to the sequencer, and decides what an interrupt does to each. The interrupt flag is always
 * preserved. Every command has its own deadline, which bounds these waits.
 *
 * <p>The client's thread.
 */
final class LeaseWaits {
    private static final int CLOSE_ATTEMPTS = 3;
    private static final long CLOSE_ATTEMPT_MAX_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long INTERRUPT_GRACE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final LeaseEngine engine;
    private final CallTimer timer;

    LeaseWaits(final LeaseEngine engine, final CallTimer timer) {
        this.engine = engine;
        this.timer = timer;
    }

    /** Waits for a response. A release is completed despite an interrupt, since it usually runs in a finally block. */
    void command(final LeaseCommand command) {
        if (command.kind() == CommandKind.RELEASE) {
            uninterruptibly(command::isDone);
        } else if (!interruptibly(command::isDone)) {
            engine.session().forget(command);
            throw engine.unreachable(command);
        }
        if (command.isTimedOut()) {
            throw engine.unreachable(command);
        }
    }

    /** Waits for a lease. After an interrupt it waits briefly for the outcome, since the client may not be polled again. */
    Lease acquire(final PendingLease pending) {
        final long tokenHighestBefore = engine.abandoned().tokenHighest();
        final long graceNs = Math.min(INTERRUPT_GRACE_MAX_NS, engine.times().attemptTimeoutNs() / 2);
        boolean isDelivered = false;
        try {
            isDelivered = interruptibly(pending::isDone);
            if (!isDelivered) {
                pending.cancel();
                uninterruptibly(pending::isDone, graceNs);
                isDelivered = pending.isGrantedInFull();
            }
        } finally {
            if (!isDelivered) {
                pending.abandon(tokenHighestBefore);
            }
        }
        if (isDelivered) {
            return pending.lease();
        }
        if (pending.isDone()) {
            uninterruptibly(engine.abandoned()::isEmpty, graceNs);
        }
        throw engine.unreachable(pending.session().acquire());
    }

    void heal(final PendingHeal heal) {
        try {
            if (!interruptibly(heal::isOver) && !heal.isCommitted()) {
                throw engine.unreachable(heal.command());
            }
            uninterruptibly(heal::isOver);
        } finally {
            if (!heal.isOver()) {
                // Nobody would receive the lease.
                engine.remove(heal);
                engine.session().forget(heal.command());
            }
        }
    }

    void beforeClose(final BooleanSupplier isSettled) {
        uninterruptibly(
                isSettled,
                CLOSE_ATTEMPTS * Math.min(CLOSE_ATTEMPT_MAX_NS, engine.times().attemptTimeoutNs()));
    }

    private void uninterruptibly(final BooleanSupplier isOver, final long timeoutNs) {
        final long deadlineNs = timer.nowNs() + timeoutNs;
        uninterruptibly(() -> isOver.getAsBoolean() || timer.nowNs() - deadlineNs >= 0);
    }

    /** The flag is cleared meanwhile: Aeron cannot map a file on an interrupted thread, and so could not reconnect. */
    private void uninterruptibly(final BooleanSupplier isOver) {
        boolean wasInterrupted = false;
        try {
            do {
                wasInterrupted |= Thread.interrupted();
            } while (!interruptibly(isOver));
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Polls the client until something is over. Returns false if the thread was interrupted before. */
    private boolean interruptibly(final BooleanSupplier isOver) {
        timer.begin(engine.times().callTimeoutNs());
        while (!isOver.getAsBoolean()) {
            final int workCount = engine.pollFor(isOver);
            if (isOver.getAsBoolean()) {
                return true;
            }
            if (Thread.currentThread().isInterrupted()) {
                return false;
            }
            timer.idle(workCount);
        }
        return true;
    }
}
