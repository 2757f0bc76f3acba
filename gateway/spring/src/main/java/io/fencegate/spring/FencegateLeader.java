package io.fencegate.spring;

import io.fencegate.client.connection.Candidate;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.LeaderElection;
import io.fencegate.client.connection.LeaderListener;
import io.fencegate.client.connection.RevocationReason;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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

    /** {@return whether this instance is the leader, by its own clock} */
    public boolean isLeader() {
        return held().isPresent();
    }

    /** {@return the lock for fenced writes, which the caller does not close; empty unless this instance is the leader} */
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

    @Override
    public synchronized void stop() {
        if (candidate != null) {
            candidate.close();
            candidate = null;
        }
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

    private final class Publisher implements LeaderListener {
        private final CompletableFuture<Void> stored = new CompletableFuture<>();
        private HeldLock own;

        @Override
        public void onElected(final HeldLock lock) {
            // A listener may resign, which needs start() to have stored the candidate.
            stored.join();
            own = lock;
            held.set(lock);
            events.publishEvent(new LeaderElectedEvent(FencegateLeader.this, lock));
        }

        @Override
        public void onRevoked(final RevocationReason reason, final Throwable cause) {
            held.compareAndSet(own, null);
            events.publishEvent(new LeaderRevokedEvent(FencegateLeader.this, reason, cause));
        }
    }
}
