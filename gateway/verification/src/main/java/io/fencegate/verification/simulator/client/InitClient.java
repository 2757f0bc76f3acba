package io.fencegate.verification.simulator.client;

import io.fencegate.client.session.Jitter;
import io.fencegate.client.session.RequestIds;
import io.fencegate.client.session.engine.LeaseEngine;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.RegistryAction;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.sequencer.Egress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Sends the registry requests of a host that runs {@code fencegate init}, one at a time. Its journals compete with those
 * of other hosts, and no simulated gateway serves them.
 *
 * <p>One thread.
 */
public final class InitClient extends Actor {
    private static final long TURN_NS = 100_000_000L;
    private static final int REPEAT_PERCENT = 40;
    private static final int FLOOR_MAX = 2;
    private static final List<RegistryAction> ACTIONS =
            List.of(RegistryAction.CREATE, RegistryAction.CREATE, RegistryAction.DECLARE, RegistryAction.ADOPT);
    private static final List<Partition> PARTITIONS = List.of(
            new Partition(0, 1),
            new Partition(0, 2),
            new Partition(1, 2),
            new Partition(2, 3),
            new Partition(1, 4),
            new Partition(3, 4));

    private final RegistryChecker checker;
    private final SeededRandom random;
    private final long clientId;
    private final LeaseEngine engine;
    private final SequencerPort sequencer;
    private final List<JournalChange> requests = new ArrayList<>();
    private final Queue<JournalChange> pending = new ArrayDeque<>();
    private LeaseCommand command;
    private RegistryChecker.Call call;

    /** Creates an idle client. All clients of a run share one checker. */
    public InitClient(
            final String name, final ClientContext context, final RegistryChecker checker, final SeededRandom random) {
        super(name, context.scheduler());
        this.checker = checker;
        this.random = random;
        clientId = random.bits() | 1;
        final Jitter jitter = random::jitter;
        engine = new LeaseEngine(clientId, context.times(), new RequestIds(random.bits()), jitter, clockNs());
        sequencer =
                new SequencerPort(this, context.nodes(), context.network(), engine.session(), context.times(), jitter);
    }

    /** Registers a new journal, or an earlier one again: with the same request, or as one that exists by now. */
    public void init() {
        if (!requests.isEmpty() && random.once(REPEAT_PERCENT)) {
            final JournalChange earlier = random.pick(requests);
            pending.add(random.once(50) ? earlier : new JournalChange(RegistryAction.ADOPT, earlier.journal()));
        } else {
            final RegistryAction action = random.pick(ACTIONS);
            final long floor = action == RegistryAction.CREATE ? 0 : random.between(0, FLOOR_MAX);
            final JournalChange request = new JournalChange(
                    action, new JournalEntry(random.pick(PARTITIONS), random.bits(), floor, 0, name()));
            requests.add(request);
            pending.add(request);
        }
        wake(0);
    }

    /** Repeats the first request of each journal. */
    public void repeatAll() {
        pending.addAll(requests);
        wake(0);
    }

    @Override
    protected void onStart() {
        // It connects when it has a request.
    }

    @Override
    protected void onKilled() {
        throw new IllegalStateException("an init client is never killed: name=" + name());
    }

    @Override
    protected void turn() {
        final long realNs = clockNs();
        for (Object message = take(); message != null; message = take()) {
            sequencer.onEgress((Egress) message, realNs);
        }
        if (command == null && pending.isEmpty()) {
            return;
        }
        sequencer.poll(realNs);
        engine.work(realNs);
        if (command != null && command.isDone()) {
            // There is no page after a timeout, or below the registry's feature level.
            if (command.answer().journals() != null) {
                checker.onResponse(call, command.answer().journals());
            }
            command = null;
        }
        if (command == null && !pending.isEmpty()) {
            call = checker.onRequest(pending.element());
            command = LeaseCommand.changeJournals(clientId, engine.requestIds().next(), pending.remove());
            engine.start(command, realNs);
        }
        engine.send(sequencer);
        wake(TURN_NS);
    }
}
