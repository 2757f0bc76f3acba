package io.fencegate.client.connection;

import io.fencegate.client.connection.Participants.Participant;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.LossReason;
import io.fencegate.client.connection.engine.read.HolderWatch;
import io.fencegate.client.connection.engine.read.Queries;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.session.lease.LeaseState;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** An election whose leader is the holder of the lock with the same name. Thread-safe. */
public final class LeaderElection {
    private final FencedLock lock;
    private final ClientLoop loop;
    private final Queries queries;
    private final Participants participants;

    /** A running {@link #observe} call. */
    public interface Observation extends AutoCloseable {
        /** Stops observing. A callback that has started runs to its end. */
        @Override
        void close();
    }

    LeaderElection(
            final FencedLock lock, final ClientLoop loop, final Queries queries, final Participants participants) {
        this.lock = lock;
        this.loop = loop;
        this.queries = queries;
        this.participants = participants;
    }

    /**
     * Waits to be elected, runs a job once on this thread, and resigns. The job is interrupted if leadership is lost
     * or the connection closes. In the second case it keeps the lease while it stops; see
     * {@link FencegateConnection#close()}.
     *
     * @param <E> the job's checked exception
     * @param job the work
     * @throws E if the job throws it
     * @throws InterruptedException if something else interrupts this thread
     * @throws io.fencegate.client.error.LockLostException if leadership was lost before the job ended, or the job
     *     threw the {@link InterruptedException} that closing the connection caused
     * @throws io.fencegate.client.error.FencegateException if a write has failed and the job has not seen that
     */
    public <E extends Exception> void runAsLeader(final LeaderJob<E> job) throws E, InterruptedException {
        Objects.requireNonNull(job, "job");
        final Interrupter interrupter = new Interrupter();
        final Participant participant = new Participant(Thread.currentThread(), interrupter::fire);
        final HeldLock held = lock.acquire();
        final boolean didOutliveClose = held.tenure().setOutlivesClose(true);
        try (held) {
            try {
                participants.add(participant);
                held.onLost(loss -> interrupter.fire());
                run(job, held);
            } finally {
                interrupter.disarm();
            }
        } finally {
            participants.remove(participant);
            held.tenure().setOutlivesClose(didOutliveClose);
        }
    }

    private <E extends Exception> void run(final LeaderJob<E> job, final HeldLock held) throws E, InterruptedException {
        try {
            job.run(held);
        } catch (final InterruptedException interrupted) {
            held.tenure().checkNotLost();
            if (participants.isClosing()) {
                throw new LockLostException(
                        lock.name(), held.tenure().grant().token(), LossReason.CLOSED.clause(), interrupted);
            }
            throw interrupted;
        }
        held.tenure().checkNotLost();
    }

    /**
     * Joins the election in the background. After each revocation the candidate queues again, until it is closed.
     *
     * @param listener the callbacks
     * @return the candidate, whose thread keeps the JVM alive until it or the connection is closed
     */
    public Candidate join(final LeaderListener listener) {
        loop.checkOpen();
        final Candidate candidate =
                new Candidate(lock, loop, Objects.requireNonNull(listener, "listener"), participants);
        candidate.start();
        return candidate;
    }

    /**
     * Queries the sequencer for the current leader.
     *
     * @return the leader, or empty if there is none
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond in time
     */
    public Optional<Leader> leader() {
        return leaderOf(queries.describe(lock.name()));
    }

    /**
     * Reports the current leader and then each change, in order. Changes in quick succession may be merged.
     *
     * @param listener called on a background thread, with empty when there is no leader; it may block
     * @return the observation
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond in time
     */
    public Observation observe(final Consumer<Optional<Leader>> listener) {
        Objects.requireNonNull(listener, "listener");
        final HolderWatch watch = new HolderWatch(loop, queries, lock.name());
        watch.start(state -> listener.accept(leaderOf(state)));
        return watch::close;
    }

    private Optional<Leader> leaderOf(final LeaseState state) {
        return state.isHeld()
                ? Optional.of(new Leader(state.holder(), state.token(), state.identity()))
                : Optional.empty();
    }
}
