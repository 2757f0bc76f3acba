package io.fencegate.client.lease;

import io.fencegate.client.link.CallTimer;
import io.fencegate.client.session.engine.LeaseMachine;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseCommand;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Waits within blocking calls to the sequencer, and decides what an interrupt does to each. The interrupt flag is
 * always preserved. Every command has its own deadline, which bounds these waits.
 *
 * <p>Used on the client's thread.
 */
final class LeaseWaits {
    private static final int CLOSE_ATTEMPTS = 3;
    private static final long CLOSE_ATTEMPT_MAX_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long INTERRUPT_GRACE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final LeaseHandles handles;
    private final CallTimer timer;

    LeaseWaits(final LeaseHandles handles, final CallTimer timer) {
        this.handles = handles;
        this.timer = timer;
    }

    /** Waits for a response. A release is completed despite an interrupt, since it usually runs in a finally block. */
    void command(final LeaseCommand command) {
        if (command.kind() == CommandKind.RELEASE) {
            uninterruptibly(command::isDone);
        } else if (!interruptibly(command::isDone)) {
            handles.engine().session().forget(command);
            throw handles.link().unreachable(command);
        }
        if (command.isTimedOut()) {
            throw handles.link().unreachable(command);
        }
    }

    /** Waits for a lease. After an interrupt it waits briefly for the outcome, since the client may not be polled again. */
    Lease acquire(final PendingLease pending) {
        final long graceNs =
                Math.min(INTERRUPT_GRACE_MAX_NS, handles.engine().times().attemptTimeoutNs() / 2);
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
                pending.abandon();
            }
        }
        if (isDelivered) {
            return pending.lease();
        }
        final boolean isTimedOut = pending.machine().state() == LeaseMachine.State.TIMED_OUT;
        if (pending.isDone()) {
            uninterruptibly(handles.abandoned()::isEmpty, graceNs);
        }
        throw handles.link().unreachable(CommandKind.ACQUIRE, pending.resource(), isTimedOut);
    }

    void heal(final PendingHeal heal) {
        try {
            if (!interruptibly(heal::isOver) && !heal.isCommitted()) {
                throw handles.link().unreachable(heal.step(), heal.resource(), false);
            }
            uninterruptibly(heal::isOver);
        } finally {
            if (!heal.isOver()) {
                // Nobody would receive the lease.
                heal.stop();
            }
        }
    }

    void beforeClose(final BooleanSupplier isSettled) {
        uninterruptibly(
                isSettled,
                CLOSE_ATTEMPTS
                        * Math.min(
                                CLOSE_ATTEMPT_MAX_NS, handles.engine().times().attemptTimeoutNs()));
    }

    private void uninterruptibly(final BooleanSupplier isOver, final long timeoutNs) {
        final long deadlineNs = timer.nowNs() + timeoutNs;
        uninterruptibly(() -> isOver.getAsBoolean() || timer.nowNs() - deadlineNs >= 0);
    }

    /** The flag is cleared meanwhile: Aeron cannot map a file on an interrupted thread, and so could not reconnect. */
    void uninterruptibly(final BooleanSupplier isOver) {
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

    /** Polls the client until a condition holds. Returns false if the thread is interrupted first. */
    private boolean interruptibly(final BooleanSupplier isOver) {
        timer.begin(handles.engine().times().callTimeoutNs());
        while (!isOver.getAsBoolean()) {
            final int workCount = handles.pollFor(isOver);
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
