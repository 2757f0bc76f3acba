package io.fencegate.client.connection;

import io.fencegate.client.connection.Participants.Participant;
import io.fencegate.client.connection.engine.callback.Callbacks;
import io.fencegate.client.connection.engine.jvm.Heap;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.error.LockLostException;
import io.fencegate.client.link.DaemonThreads;
import io.fencegate.client.link.OutOfMemory;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A participant in a {@link LeaderElection}. Any thread or callback may call its methods. */
public final class Candidate implements AutoCloseable {
    private static final long RETRY_MS = 1_000;

    private final FencedLock lock;
    private final ClientLoop loop;
    private final LeaderListener listener;
    private final Participants participants;
    private final Participant participant;
    private volatile Round round;
    private volatile boolean isClosed;

    Candidate(
            final FencedLock lock,
            final ClientLoop loop,
            final LeaderListener listener,
            final Participants participants) {
        this.lock = lock;
        this.loop = loop;
        this.listener = listener;
        this.participants = participants;
        this.participant =
                new Participant(DaemonThreads.create("fencegate-candidate-" + lock.name(), this::run), this::stop);
    }

    /** {@return whether this candidate is the leader, by this process's clock} */
    public boolean isLeader() {
        final Round current = round;
        return current != null
                && current.held != null
                && !current.ended.isDone()
                && current.held.tenure().isHeld();
    }

    /** Steps down, if this is the leader, and queues again. It does not wait for the callbacks or the release. */
    public void resign() {
        final Round current = round;
        if (current != null && current.held != null) {
            current.end();
        }
    }

    /** Leaves the election. The lease is released once the callbacks return; this waits up to 3 s for that. */
    @Override
    public void close() {
        Participants.stop(List.of(participant));
    }

    /**
     * Leaves the election without waiting. The lease is kept and renewed until the callbacks return.
     *
     * @return a future that completes after the last callback and the release; a callback must not wait for it
     */
    public CompletableFuture<Void> closeAsync() {
        stop();
        return participant.stopped().copy();
    }

    void start() {
        participants.add(participant);
        participant.thread().setDaemon(false);
        participant.thread().start();
    }

    private void stop() {
        isClosed = true;
        final Round current = round;
        if (current != null) {
            current.end();
            if (current.held != null && participants.isClosing() && Thread.currentThread() == participant.thread()) {
                // A callback that closes its own connection expects the lease to be gone when that call returns.
                current.held.tenure().setOutlivesClose(false);
            }
        }
    }

    private boolean isRunning() {
        return !isClosed && !loop.isClosed();
    }

    private void run() {
        try {
            boolean hasFailed = false;
            while (true) {
                try {
                    if (round != null) {
                        round.stepDown();
                    }
                    // The round is published before the flag is read, so stop() cannot miss both.
                    round = new Round();
                    if (!isRunning()) {
                        return;
                    }
                    hasFailed = !round.run(hasFailed ? RETRY_MS : 0);
                } catch (final Error error) {
                    if (!OutOfMemory.isCauseOf(error)) {
                        throw error;
                    }
                    Heap.pause();
                }
            }
        } finally {
            participants.remove(participant);
        }
    }

    /** One wait for leadership and the tenure that follows it. */
    private final class Round {
        private final Interrupter interrupter = new Interrupter();
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private volatile HeldLock held;
        private Throwable failure;
        private boolean isRevoked;

        void end() {
            ended.complete(null);
            interrupter.fire();
        }

        /** Returns false after a failure. */
        boolean run(final long delayMs) {
            try {
                Thread.sleep(delayMs);
                held = lock.acquire();
                held.tenure().setOutlivesClose(true);
                held.tenure().onEnded(this::end);
                listener.onElected(held);
                ended.join();
                return true;
            } catch (final InterruptedException | LockLostException revoked) {
                failure = ended.isDone() ? null : revoked;
                return failure == null;
            } catch (final Throwable thrown) {
                failure = thrown;
                ended.complete(null);
                if (isRunning()) {
                    Callbacks.report("The candidate for " + lock.name() + " failed and will try again", failure);
                }
                return false;
            }
        }

        /** May be repeated after a full heap has interrupted it. */
        void stepDown() {
            ended.complete(null);
            interrupter.disarm();
            if (held != null && !isRevoked) {
                final LockLostException loss =
                        held.tenure().isLostByClose() ? null : held.tenure().loss();
                final RevocationReason reason = loss != null ? RevocationReason.LOST : reasonWithoutLoss();
                final Throwable cause = reason == RevocationReason.FAILED ? failure : loss;
                Callbacks.runGuarded(() -> listener.onRevoked(reason, cause));
                isRevoked = true;
            }
            // Includes holds that the callbacks left open: the next round needs a new token.
            while (lock.holdCount() > 0) {
                try {
                    lock.unlock();
                } catch (final RuntimeException unseen) {
                    Callbacks.report("A write of the leader of " + lock.name() + " has failed", unseen);
                }
            }
        }

        private RevocationReason reasonWithoutLoss() {
            if (!isRunning()) {
                return RevocationReason.CLOSED;
            }
            return failure == null ? RevocationReason.RESIGNED : RevocationReason.FAILED;
        }
    }
}
