package io.fencegate.client.connection;

import io.fencegate.client.connection.engine.Callbacks;
import io.fencegate.client.connection.engine.ClientLoop;
import io.fencegate.client.error.LockLostException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A participant in a {@link LeaderElection}. Any thread or callback may call its methods. */
public final class Candidate implements AutoCloseable {
    private static final long CLOSE_TIMEOUT_S = 3;
    private static final long RETRY_MS = 1_000;

    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final FencedLock lock;
    private final ClientLoop loop;
    private final LeaderListener listener;
    private final Set<Candidate> candidates;
    private final Thread thread;
    private volatile Round round;
    private volatile boolean isClosed;

    Candidate(
            final FencedLock lock,
            final ClientLoop loop,
            final LeaderListener listener,
            final Set<Candidate> candidates) {
        this.lock = lock;
        this.loop = loop;
        this.listener = listener;
        this.candidates = candidates;
        this.thread = new Thread(this::run, "fencegate-candidate-" + lock.name());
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
        closeAll(List.of(this));
    }

    static void closeAll(final List<Candidate> all) {
        all.forEach(Candidate::stop);
        final CompletableFuture<?>[] others = all.stream()
                .filter(candidate -> candidate.thread != Thread.currentThread())
                .map(candidate -> candidate.stopped)
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(others)
                .completeOnTimeout(null, CLOSE_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
    }

    void start() {
        candidates.add(this);
        thread.setDaemon(false);
        thread.start();
    }

    private void stop() {
        isClosed = true;
        final Round current = round;
        if (current != null) {
            current.end();
        }
    }

    private boolean isRunning() {
        return !isClosed && !loop.isClosed();
    }

    private void run() {
        try {
            long delayMs = 0;
            // The round is published before the flag is read, so stop() cannot miss both.
            for (round = new Round(); isRunning(); round = new Round()) {
                delayMs = round.run(delayMs) ? 0 : RETRY_MS;
            }
        } finally {
            candidates.remove(this);
            stopped.complete(null);
        }
    }

    /** One wait for leadership and the tenure that follows it. */
    private final class Round {
        private final Interrupter interrupter = new Interrupter();
        private final CompletableFuture<Void> ended = new CompletableFuture<>();
        private volatile HeldLock held;

        void end() {
            ended.complete(null);
            interrupter.fire();
        }

        /** Returns false after a failure. */
        boolean run(final long delayMs) {
            try {
                Thread.sleep(delayMs);
                held = lock.acquire();
                held.tenure().onEnded(this::end);
                listener.onElected(held);
                ended.join();
                return true;
            } catch (final InterruptedException | LockLostException revoked) {
                return ended.isDone();
            } catch (final Throwable failure) {
                if (isRunning()) {
                    Callbacks.report("The candidate for " + lock.name() + " failed and will try again", failure);
                }
                return false;
            } finally {
                stepDown();
            }
        }

        private void stepDown() {
            ended.complete(null);
            interrupter.disarm();
            if (held != null) {
                Callbacks.runGuarded(listener::onRevoked);
                // Includes holds that the callbacks left open: the next round needs a new token.
                while (lock.holdCount() > 0) {
                    lock.unlock();
                }
            }
        }
    }
}
