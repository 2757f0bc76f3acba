package io.fencegate.verification.simulator.checkin;

import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.Jitter;
import io.fencegate.client.session.RequestIds;
import io.fencegate.client.session.engine.LeaseEngine;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.core.checkin.FloorEvidence;
import io.fencegate.core.checkin.FloorPlan;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.lease.command.CheckInMac;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.RegistryAction;
import io.fencegate.core.registry.Standing;
import io.fencegate.verification.simulator.client.SequencerPort;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.sequencer.Egress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/** A site's client of the sequencer, which makes one call at a time. A kill ends the call without a result. One thread. */
final class RegistryClient extends Actor {
    private static final long TURN_NS = 100_000_000L;

    private final SiteContext context;
    private final SeededRandom random;
    private final Sealer sealer;
    private long clientId;
    private LeaseEngine engine;
    private SequencerPort sequencer;
    private LeaseCommand command;
    private Consumer<Standing> continuation;

    RegistryClient(final String name, final SiteContext context, final SeededRandom random) {
        super(name, context.scheduler());
        this.context = context;
        this.random = random;
        sealer = Sealer.of(context.settings().gateway().keys().read());
    }

    /** Passes on the response, or null after a timeout or a refused command. */
    void checkIn(final CheckIn request, final Consumer<Standing> then) {
        call(LeaseCommand.checkIn(clientId, engine.requestIds().next(), request, CheckInMac.of(sealer, request)), then);
    }

    /** Gets a new token floor, and passes it on with the response to the first look. No backup has a record of it. */
    void takeFloor(
            final JournalEntry journal,
            final long surviving,
            final long floorStored,
            final ObjLongConsumer<Standing> then) {
        checkIn(CheckIn.look(journal), standing -> {
            if (standing == null) {
                retry(() -> takeFloor(journal, surviving, floorStored, then));
                return;
            }
            final FloorEvidence evidence = new FloorEvidence(surviving, floorStored, 0, 0, wallClockMs());
            final FloorPlan plan = FloorPlan.of(standing, evidence, sealer.hasKey(), random.bits());
            checkIn(CheckIn.floor(journal, plan.raise()), issued -> {
                if (issued == null) {
                    retry(() -> takeFloor(journal, surviving, floorStored, then));
                } else {
                    final long floor = plan.bound() != 0 ? plan.bound() : Math.max(issued.token(), plan.below() + 2);
                    context.checker().tickets().onFloor(standing, floor);
                    then.accept(standing, floor);
                }
            });
        });
    }

    /** Continues whatever the result is. */
    void adopt(final JournalEntry journal, final Runnable then) {
        final JournalChange change = new JournalChange(RegistryAction.ADOPT, journal);
        call(LeaseCommand.changeJournals(clientId, engine.requestIds().next(), change), ignored -> then.run());
    }

    /** Continues a little later, unless the process has ended. */
    void retry(final Runnable then) {
        later(TURN_NS, then);
    }

    long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(clockNs());
    }

    private void call(final LeaseCommand next, final Consumer<Standing> then) {
        command = next;
        continuation = then;
        engine.start(command, clockNs());
        wake(0);
    }

    @Override
    protected void onStart() {
        final CallTimes times = context.settings().times();
        final Jitter jitter = random::jitter;
        clientId = random.bits() | 1;
        engine = new LeaseEngine(clientId, times, new RequestIds(random.bits()), jitter, clockNs());
        sequencer = new SequencerPort(this, context.nodes().get(), context.network(), engine.session(), times, jitter);
    }

    @Override
    protected void onKilled() {
        command = null;
    }

    @Override
    protected void turn() {
        final long realNs = clockNs();
        for (Object message = take(); message != null; message = take()) {
            sequencer.onEgress((Egress) message, realNs);
        }
        sequencer.poll(realNs);
        engine.work(realNs);
        engine.send(sequencer);
        wake(TURN_NS);
        if (command != null && command.isDone()) {
            final Standing standing = command.answer().standing();
            command = null;
            continuation.accept(standing);
        }
    }
}
