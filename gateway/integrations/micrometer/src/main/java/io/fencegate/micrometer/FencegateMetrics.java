package io.fencegate.micrometer;

import io.fencegate.client.connection.ConnectionObserver;
import io.fencegate.client.connection.ConnectionState;
import io.fencegate.client.connection.FencegateConnection;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/** The {@code fencegate.client.*} meters of one connection. None is tagged with a lock's name. Thread-safe. */
public final class FencegateMetrics implements MeterBinder, AutoCloseable {
    private static final String PREFIX = "fencegate.client.";

    private final Map<MeterRegistry, Binding> bindings = new IdentityHashMap<>();
    private final FencegateConnection connection;
    private final Tags tags;

    /**
     * Creates meters without common tags.
     *
     * @param connection the connection to measure
     */
    public FencegateMetrics(final FencegateConnection connection) {
        this(connection, Tags.empty());
    }

    /**
     * Creates meters with common tags.
     *
     * @param connection the connection to measure
     * @param tags added to every meter; connections that share a registry need different ones
     */
    public FencegateMetrics(final FencegateConnection connection, final Iterable<Tag> tags) {
        this.connection = Objects.requireNonNull(connection, "connection");
        this.tags = Tags.of(tags);
    }

    /** Registers the meters, unless they are bound to this registry already. */
    @Override
    public synchronized void bindTo(final MeterRegistry registry) {
        if (!bindings.containsKey(registry)) {
            final Binding binding = new Binding(registry);
            bindings.put(registry, binding);
            connection.addObserver(binding);
        }
    }

    /** Removes the meters from their registries. It does not close the connection. */
    @Override
    public synchronized void close() {
        bindings.forEach((registry, binding) -> {
            connection.removeObserver(binding);
            binding.meters.forEach(registry::remove);
        });
        bindings.clear();
    }

    /** The meters in one registry. */
    private final class Binding implements ConnectionObserver {
        private final List<Meter> meters = new ArrayList<>();
        private final Map<AcquireOutcome, Timer> acquires = new EnumMap<>(AcquireOutcome.class);
        private final MeterRegistry registry;
        private final Timer acceptedWrites;
        private final Timer failedWrites;
        private final Counter losses;
        private final Counter reconnects;

        Binding(final MeterRegistry registry) {
            this.registry = registry;
            for (final AcquireOutcome outcome : AcquireOutcome.values()) {
                acquires.put(
                        outcome,
                        timer(
                                "acquire",
                                "Time to acquire a lock",
                                outcome.name().toLowerCase(Locale.ROOT)));
            }
            acceptedWrites = timer("write", "Time until a write has its result", "accepted");
            failedWrites = timer("write", "Time until a write has its result", "failed");
            losses = counter("locks.lost", "Locks that were lost while held");
            reconnects = counter("reconnects", "Outages that have ended");
            gauge("locks.held", "Locks that are held", FencegateConnection::heldLocks);
            gauge(
                    "follower.lag",
                    "Records that the slowest follower has yet to handle",
                    FencegateConnection::followerLag);
            gauge(
                    "connected",
                    "1 while the servers are reachable",
                    gate -> gate.state() == ConnectionState.CONNECTED ? 1 : 0);
        }

        private Timer timer(final String name, final String description, final String outcome) {
            return added(Timer.builder(PREFIX + name)
                    .description(description)
                    .tags(tags)
                    .tag("outcome", outcome)
                    .register(registry));
        }

        private Counter counter(final String name, final String description) {
            return added(Counter.builder(PREFIX + name)
                    .description(description)
                    .tags(tags)
                    .register(registry));
        }

        private void gauge(
                final String name, final String description, final ToDoubleFunction<FencegateConnection> value) {
            added(Gauge.builder(PREFIX + name, connection, value)
                    .description(description)
                    .tags(tags)
                    .register(registry));
        }

        private <M extends Meter> M added(final M meter) {
            meters.add(meter);
            return meter;
        }

        @Override
        public void onAcquire(final String name, final AcquireOutcome outcome, final long durationNs) {
            acquires.get(outcome).record(durationNs, TimeUnit.NANOSECONDS);
        }

        @Override
        public void onWrite(final String name, final boolean isAccepted, final long durationNs) {
            (isAccepted ? acceptedWrites : failedWrites).record(durationNs, TimeUnit.NANOSECONDS);
        }

        @Override
        public void onLockLost(final String name) {
            losses.increment();
        }

        @Override
        public void onReconnected() {
            reconnects.increment();
        }
    }
}
