package io.fencegate.verification.simulator;

import static org.junit.jupiter.api.Assertions.assertNull;

import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Partition;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.simulator.checkin.SiteContext;
import io.fencegate.verification.simulator.client.ClientContext;
import io.fencegate.verification.simulator.client.SimulatedClient;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.plan.RunSettings;
import io.fencegate.verification.simulator.plan.Stimulus;
import io.fencegate.verification.simulator.plan.StimulusKind;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** One of several gateways that share a sequencer, with a client that uses its names. One thread. */
final class SimulatedPartition {
    private static final long WRITE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(8);

    private final RollbackDeployment gateway;
    private final ClientContext clients;
    private final SiteContext context;
    private final SeededRandom random;
    private final List<String> resources;
    private SimulatedClient holder;
    private String resource;
    private int holders;

    /** Starts the gateway with an empty journal. */
    SimulatedPartition(final SiteContext context, final SeededRandom random) {
        this.context = context;
        this.random = random;
        final RunSettings settings = context.settings();
        final Partition partition = context.partition();
        resources = IntStream.range(0, settings.resources())
                .mapToObj(settings::resource)
                .filter(name -> Partition.indexOf(name, partition.count()) == partition.index())
                .toList();
        gateway = new RollbackDeployment(context, random.of("gateway"));
        clients = new ClientContext(
                context.scheduler(),
                context.network(),
                context.nodes().get(),
                gateway.processes(),
                context.history(),
                context.counters(),
                settings.times(),
                WRITE_TIMEOUT_NS,
                settings.gateway().sessions().responsesPendingMax(),
                false,
                true,
                false);
        gateway.start();
    }

    /** Injects a fault into the site that serves. A cut is in both directions. */
    void inject(final StimulusKind kind, final long durationNs) {
        gateway.inject(new Stimulus(context.scheduler().nowNs(), kind, 1, 0, durationNs));
    }

    /** Replaces the client by a new one, which asks for a lease once. */
    void acquire() {
        if (holder != null) {
            holder.kill();
        }
        final String name = "client" + context.partition().index() + "-" + holders++;
        resource = random.pick(resources);
        holder = new SimulatedClient(name, clients, random.of(name), false);
        holder.start();
        holder.acquire(resource, context.settings().ttlMs(), 0);
    }

    /** Lets the client write, and returns whether the gateway has appended a record under its grant since a time. */
    boolean tryWrite(final long sinceNs) {
        holder.write(resource, 1);
        final Grant grant = holder.grant(resource);
        return grant != null
                && context.history().events().stream()
                        .anyMatch(event -> event.kind() == EventKind.APPENDED
                                && event.atNs() >= sinceNs
                                && event.token() == grant.token());
    }

    void release() {
        holder.release(resource, 0);
    }

    /** Returns whether the gateway serves, and has reported its fences. */
    boolean isSettled() {
        assertNull(gateway.failure());
        return gateway.unsettled() == null;
    }

    /** Frees the fence table, which is outside the heap. */
    void close() {
        gateway.processes().forEach(Actor::kill);
    }
}
