package io.fencegate.spring;

import io.fencegate.client.connection.Candidate;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.LeaderElection;
import io.fencegate.client.connection.LeaderListener;
import io.fencegate.client.connection.RevocationReason;
import io.fencegate.client.unload.Delays;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/**
 * Takes part in an election while the application runs, and publishes {@link LeaderElectedEvent} and
 * {@link LeaderRevokedEvent} in turn. The property {@code fencegate.election} creates one; declare a bean for each further
 * election. Thread-safe.
 */
public final class FencegateLeader implements SmartLifecycle {
    private final AtomicReference<HeldLock> held = new AtomicReference<>();
    private final LeaderElection election;
    private final String name;
    private final ApplicationEventPublisher events;
    private volatile Candidate candidate;
    private volatile Thread listenerThread;

    /** Completes when the listeners of every closed candidate have returned. */
    private CompletableFuture<Void> stopped = CompletableFuture.completedFuture(null);

    /** When Spring began to wait for that, if it has. */
    private OptionalLong awaitedSinceNs = OptionalLong.empty();

    /**
     * Creates a participant, which joins the election when Spring starts it.
     *
     * @param gate the connection, whose TTL is how long a dead leader delays its successor
     * @param name the name of the lock that the leader holds
     * @param events where to publish
     * @throws IllegalArgumentException if the name is invalid
     */
    public FencegateLeader(final FencegateConnection gate, final String name, final ApplicationEventPublisher events) {
        this.election = gate.election(name);
        this.name = name;
        this.events = Objects.requireNonNull(events, "events");
    }

    /** {@return the name of the election} */
    public String name() {
        return name;
    }

    /** {@return whether this instance is the leader, by its own clock, and has not been asked to resign or stop} */
    public boolean isLeader() {
        final Candidate current = candidate;
        return current != null && current.isLeader() && held().isPresent();
    }

    /**
     * Returns the lock for fenced writes, which the caller does not close. A leader that steps down has it until its
     * listeners of {@link LeaderElectedEvent} return.
     *
     * @return the lock, or empty if this instance does not hold it
     */
    public Optional<HeldLock> held() {
        return Optional.ofNullable(held.get()).filter(HeldLock::isHeld);
    }

    /** Steps down, if this instance is the leader, and queues again. */
    public void resign() {
        final Candidate current = candidate;
        if (current != null) {
            current.resign();
        }
    }

    @Override
    public synchronized void start() {
        if (candidate == null) {
            final Publisher publisher = new Publisher();
            candidate = election.join(publisher);
            publisher.stored.complete(null);
        }
    }

    /** Leaves the election, and waits up to 3 s for the listeners and the release. */
    @Override
    public void stop() {
        final Candidate left = leave();
        if (left != null) {
            left.close();
        }
    }

    /** Leaves the election, and calls back after the listeners and the release. The lease is kept until then. */
    @Override
    public synchronized void stop(final Runnable callback) {
        leave();
        awaitedSinceNs = OptionalLong.of(System.nanoTime());
        stopped().thenRun(callback);
    }

    private synchronized Candidate leave() {
        final Candidate left = candidate;
        if (left != null) {
            candidate = null;
            stopped = CompletableFuture.allOf(stopped, left.closeAsync());
            awaitedSinceNs = OptionalLong.empty();
        }
        return left;
    }

    /** A listener that closes the context cannot wait for itself. */
    private CompletableFuture<Void> stopped() {
        return Thread.currentThread() == listenerThread ? CompletableFuture.completedFuture(null) : stopped;
    }

    /** Completes when the listeners have returned, or Spring's wait for them has lasted for its timeout. */
    synchronized CompletableFuture<Void> stopped(final Duration timeout) {
        final CompletableFuture<Void> result = stopped().copy();
        awaitedSinceNs.ifPresent(sinceNs -> Delays.onTimeout(
                result,
                TimeUnit.NANOSECONDS.convert(timeout) - (System.nanoTime() - sinceNs),
                () -> result.complete(null)));
        return result;
    }

    @Override
    public boolean isRunning() {
        return candidate != null;
    }

    /** {@return a phase below that of schedulers and executors, so that their jobs end before the leader resigns} */
    @Override
    public int getPhase() {
        return ExecutorConfigurationSupport.DEFAULT_PHASE - 1;
    }

    @Override
    public String toString() {
        return "FencegateLeader[" + name + "]";
    }

    private final class Publisher implements LeaderListener {
        private final CompletableFuture<Void> stored = new CompletableFuture<>();
        private HeldLock own;

        @Override
        public void onElected(final HeldLock lock) throws InterruptedException {
            // A listener may resign, which needs start() to have stored the candidate.
            stored.join();
            own = lock;
            held.set(lock);
            listenerThread = Thread.currentThread();
            try {
                events.publishEvent(new LeaderElectedEvent(FencegateLeader.this, lock));
            } catch (final UndeclaredThrowableException wrapped) {
                // Spring wraps a listener's checked exception, but this one is the normal end of a leader's work.
                if (wrapped.getCause() instanceof InterruptedException interrupted) {
                    throw interrupted;
                }
                throw wrapped;
            }
        }

        @Override
        public void onRevoked(final RevocationReason reason, final Throwable cause) {
            held.compareAndSet(own, null);
            events.publishEvent(new LeaderRevokedEvent(FencegateLeader.this, reason, cause));
        }
    }
}
