package io.fencegate.client.lease;

import io.fencegate.client.link.CallTimer;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.sequencer.SequencerLink;
import io.fencegate.client.session.engine.LeaseEngine;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.client.session.lease.LeaseSession;
import io.fencegate.core.grant.Grant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.LangUtil;

/**
 * The polling API's layer on the {@link LeaseEngine}. It limits the number of handles, runs watches, defers the
 * exceptions of listeners, and cleans up when the client closes.
 *
 * <p>Used on the client's thread.
 */
final class LeaseHandles implements AutoCloseable {
    /** The limit on pending acquires, and that on pending releases. */
    static final int PENDING_MAX = 256;

    static final int HEALS_MAX = 64;
    static final int KEEPERS_MAX = 1024;
    static final int WATCHES_MAX = 64;

    /** The handles that count towards the limits. Those that are over are removed when one is added. */
    private final List<LeaseTask> handles = new ArrayList<>();

    private final List<LeaseWatch> watches = new ArrayList<>();
    private final SequencerLink link;
    private final AbandonedAcquires abandoned;
    private final LeaseWaits waits;
    private final ClientThread thread;
    private final Consumer<Grant> renewed;
    private Throwable thrown;
    private boolean hasAcquired;

    LeaseHandles(
            final SequencerLink link,
            final LeaseCalls.Place context,
            final CallTimer timer,
            final boolean isSoleHolder) {
        this.link = link;
        this.abandoned = new AbandonedAcquires(isSoleHolder);
        this.waits = new LeaseWaits(this, timer);
        this.thread = context.thread();
        this.renewed = context.renewed();
    }

    /** Runs one duty cycle, and then throws what a listener has thrown. */
    int poll() {
        if (!link.isActive()) {
            return 0;
        }
        int workCount = link.receive();
        for (int i = watches.size() - 1; i >= 0; i--) {
            workCount += watches.get(i).deliver();
            if (watches.get(i).isOver()) {
                watches.remove(i);
            }
        }
        abandoned.work();
        workCount += link.flush();
        if (thrown != null) {
            final Throwable first = thrown;
            thrown = null;
            LangUtil.rethrowUnchecked(first);
        }
        return workCount;
    }

    /** Polls within a blocking call. A listener's exception must not hide its result, and then waits for the next poll. */
    int pollFor(final BooleanSupplier hasResult) {
        try {
            return poll();
        } catch (final RuntimeException | Error ex) {
            if (!hasResult.getAsBoolean()) {
                throw ex;
            }
            thrown = ex;
            return 1;
        }
    }

    /** Calls a listener of the application, and keeps its exception for the end of the duty cycle. */
    void callListener(final Runnable callback) {
        try {
            callback.run();
        } catch (final RuntimeException | Error ex) {
            if (thrown == null) {
                thrown = ex;
            } else if (thrown != ex) {
                thrown.addSuppressed(ex);
            }
        }
    }

    /** Sends a command and blocks for its response. */
    LeaseResponse call(final LeaseCommand command) {
        thread.enterAlone();
        try {
            engine().start(command, System.nanoTime());
            waits.command(command);
            return command.answer();
        } finally {
            thread.exit(true);
        }
    }

    /** Polls the client until something ends that has a timeout of its own. */
    void await(final BooleanSupplier isOver) {
        thread.enterAlone();
        try {
            waits.uninterruptibly(isOver);
        } finally {
            thread.exit(true);
        }
    }

    boolean hasRoom(final Class<? extends LeaseTask> kind, final int limit) {
        handles.removeIf(LeaseTask::isOver);
        int count = 0;
        for (int i = 0; i < handles.size(); i++) {
            count += kind.isInstance(handles.get(i)) ? 1 : 0;
        }
        return count < limit;
    }

    void checkRoom(final Class<? extends LeaseTask> kind, final int limit) {
        if (!hasRoom(kind, limit)) {
            throw new IllegalStateException("Too many operations are in progress: kind=" + kind.getSimpleName()
                    + " limit=" + limit + ". Poll the client until some complete, or close some.");
        }
    }

    <T extends LeaseTask> T add(final T handle) {
        handles.removeIf(LeaseTask::isOver);
        handles.add(handle);
        if (handle instanceof LeaseWatch watch) {
            watches.add(watch);
        }
        return handle;
    }

    PendingRelease offerRelease(final Grant grant) {
        checkRoom(PendingRelease.class, PENDING_MAX);
        engine().session().checkRoom(grant.resource());
        return add(new PendingRelease(this, grant));
    }

    /** Whether the client has acquired under its client ID. Otherwise that ID may just be a ticket's. */
    boolean hasAcquired() {
        return hasAcquired;
    }

    /** Notes that an acquire starts, and returns whether another caller may receive the same grant. */
    boolean onAcquire(final String resource) {
        hasAcquired = true;
        abandoned.onAcquire(resource);
        boolean isShared = false;
        for (final LeaseTask handle : handles) {
            if (handle instanceof PendingLease other && other.isAwaited(resource)) {
                other.share();
                isShared = true;
            } else if (handle instanceof PendingHeal heal
                    && !heal.isOver()
                    && heal.resource().equals(resource)) {
                isShared = true;
            }
        }
        return isShared;
    }

    /** Passes a renewed grant to its writer, which opens with the new seal from now on. */
    void onRenewed(final Grant grant) {
        renewed.accept(grant);
    }

    long nextRequestId() {
        return engine().requestIds().next();
    }

    LeaseEngine engine() {
        return link.engine();
    }

    SequencerLink link() {
        return link;
    }

    LeaseWaits waits() {
        return waits;
    }

    AbandonedAcquires abandoned() {
        return abandoned;
    }

    ClientThread thread() {
        return thread;
    }

    @Override
    public void close() {
        try {
            if (link.isActive()) {
                finishReleases();
            }
        } finally {
            handles.clear();
            link.close();
        }
    }

    /** Drops everything else first, so that closing acquires nothing and calls no listener. */
    private void finishReleases() {
        final LeaseSession session = engine().session();
        engine().startClosing();
        watches.clear();
        for (final LeaseCommand command : session.commands()) {
            link.cancelOnce(command);
            final boolean isCleanUp = command.kind() == CommandKind.RELEASE
                    || command.kind() == CommandKind.CANCEL_WAIT
                    || abandoned.concerns(command.resource());
            if (!isCleanUp) {
                session.forget(command);
            }
        }
        thrown = null;
        waits.beforeClose(() -> abandoned.isEmpty() && !session.isReleasing());
    }
}
