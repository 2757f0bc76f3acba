package io.fencegate.verification.simulator;

import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.TokenClock;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Fault;
import io.fencegate.verification.history.History;
import io.fencegate.verification.history.JournalEvents;
import io.fencegate.verification.simulator.checkin.CheckInChecker;
import io.fencegate.verification.simulator.checkin.SiteContext;
import io.fencegate.verification.simulator.client.ClientContext;
import io.fencegate.verification.simulator.client.InitClient;
import io.fencegate.verification.simulator.client.Intruder;
import io.fencegate.verification.simulator.client.KeyOperator;
import io.fencegate.verification.simulator.client.LogTask;
import io.fencegate.verification.simulator.client.RegistryChecker;
import io.fencegate.verification.simulator.client.SimulatedClient;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.KeyFile;
import io.fencegate.verification.simulator.environment.Network;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.gateway.GatewaySettings;
import io.fencegate.verification.simulator.gateway.SimulatedGateway;
import io.fencegate.verification.simulator.plan.Plan;
import io.fencegate.verification.simulator.plan.RunSettings;
import io.fencegate.verification.simulator.plan.Stimulus;
import io.fencegate.verification.simulator.plan.StimulusKind;
import io.fencegate.verification.simulator.replica.ReplicaCluster;
import io.fencegate.verification.simulator.replica.SimulatedMember;
import io.fencegate.verification.simulator.sequencer.ClusterSettings;
import io.fencegate.verification.simulator.sequencer.SimulatedCluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * One simulation run. It executes a plan, ends all faults, lets every client make one more request, and reads the
 * journal. The seed determines all of it. One thread.
 */
public final class Simulation {
    /** How long a run continues after all faults have ended. */
    public static final long HEALED_NS = 28_000_000_000L;

    private static final long WRITE_TIMEOUT_NS = 8_000_000_000L;
    private static final long PROBE_NS = 6_000_000_000L;
    private static final long KEYS_LOOKED_FOR_NS = 1_000_000_000L;
    private static final long PROBE_WAIT_MS = 12_000;
    private static final long BURST_INTERVAL_NS = 15_000_000L;
    /** Scales the amount of a take-over to an absence of up to 2 s. */
    private static final long TAKE_OVER_UNIT_NS = 2_000;

    private static final long HOLDERS_CHECKED_NS = 8_000_000_000L;
    private static final int TAKE_OVER_WRITES = 2;
    private static final int INIT_CLIENTS = 3;
    private static final long SETTLE_STEP_NS = 1_030_000_000L;
    private static final int SETTLE_STEPS_MAX = 60;
    private static final long RESTORE_STEP_NS = 500_000_000L;

    private final Plan plan;
    private final RunSettings settings;
    private final SeededRandom random;
    private final SeededRandom releaseDelays;
    private final Scheduler scheduler = new Scheduler();
    private final FaultCounters counters = new FaultCounters();
    private final Findings findings = new Findings();
    private final History history;
    private final Network network;
    private final Deployment gateway;
    private final SimulatedCluster cluster;
    private final ClientContext clientContext;
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final Intruder intruder;
    private final KeyOperator operator;
    private final RegistryChecker registry = new RegistryChecker(counters);
    private final List<InitClient> inits = new ArrayList<>();
    private int processes;
    private boolean isHealed;

    private Simulation(final Plan plan) {
        this.plan = plan;
        settings = plan.settings();
        random = new SeededRandom(plan.seed()).of("world");
        releaseDelays = random.of("release delays");
        final boolean isReplayed = plan.has(StimulusKind.REPLAY);
        history = new History(settings.header(isReplayed));
        network = new Network(scheduler, settings.network(), random.of("network"), counters);
        final KeyFile keys = new KeyFile(settings.gateway().keys().read());
        gateway = deploy(settings.gateway().with(keys::live));
        final ClusterSettings ofCluster = settings.cluster().with(keys::all).withResizes(plan.has(StimulusKind.RESIZE));
        cluster = new SimulatedCluster(scheduler, network, ofCluster, random.of("cluster"), counters, history);
        clientContext = new ClientContext(
                scheduler,
                network,
                cluster.nodes(),
                gateway.processes(),
                history,
                counters,
                settings.times(),
                WRITE_TIMEOUT_NS,
                settings.gateway().sessions().responsesPendingMax(),
                plan.hasLogs(),
                settings.cluster().hasCheckIns(),
                plan.measuresLinks());
        intruder = new Intruder(clientContext, random.of("stranger"));
        operator = new KeyOperator(clientContext, keys, this::onKeysChanged, random.of("operator"));
        if (plan.has(StimulusKind.INIT)) {
            for (int i = 0; i < INIT_CLIENTS; i++) {
                inits.add(new InitClient("init" + i, clientContext, registry, random.of("init" + i)));
            }
        }
    }

    private Deployment deploy(final GatewaySettings ofGateway) {
        final SeededRandom own = random.of("gateway");
        final SiteContext sites = new SiteContext(
                scheduler,
                network,
                this::nodes,
                settings,
                Partition.WHOLE,
                new CheckInChecker(scheduler, counters, findings),
                counters,
                history);
        if (settings.replicas().isReplicated()) {
            final ReplicaCluster members =
                    new ReplicaCluster(scheduler, network, settings.replicas(), ofGateway, own, counters, history);
            if (plan.has(StimulusKind.UPGRADE_MEMBERS)) {
                members.members().forEach(SimulatedMember::startUnnumbered);
            }
            final ReplicatedDeployment replicated =
                    new ReplicatedDeployment(members, scheduler, random, counters, history);
            return settings.cluster().hasCheckIns()
                    ? new MemberRollbackDeployment(replicated, sites, random.of("sites"))
                    : replicated;
        }
        if (settings.cluster().hasCheckIns()) {
            return new RollbackDeployment(sites, own);
        }
        final SimulatedGateway single = new SimulatedGateway(scheduler, ofGateway, own, counters, history);
        return new SingleDeployment(single, scheduler, random, counters, history);
    }

    /** Executes a plan, which may be a shrunk one, and returns what was recorded. */
    public static Outcome run(final Plan plan) {
        final Simulation simulation = new Simulation(plan);
        try {
            return simulation.run();
        } finally {
            // Its table is outside the heap.
            simulation.gateway.processes().forEach(Actor::kill);
        }
    }

    private Outcome run() {
        try {
            live();
        } catch (final RuntimeException escaped) {
            return new Outcome(
                    plan, history, counters, scheduler.nowNs(), "an exception escaped: " + escaped, findings);
        }
        String broken = brokenState();
        if (gateway.failure() == null && gateway.unsettled() == null) {
            try {
                readJournal();
            } catch (final JournalCorruptException corrupt) {
                broken = "nobody can read the journal to its end: " + corrupt.getMessage();
            }
        }
        return new Outcome(plan, history, counters, scheduler.nowNs(), broken, findings);
    }

    private void live() {
        gateway.start();
        intruder.start();
        operator.start();
        inits.forEach(Actor::start);
        cluster.eavesdrop(intruder::overhear);
        cluster.onRollbackProven(this::stopAtProof);
        for (int i = 0; i < settings.clients(); i++) {
            clients.add(newClient());
        }
        for (final Stimulus stimulus : plan.stimuli()) {
            scheduler.at(stimulus.atNs(), () -> carryOut(stimulus));
        }
        scheduler.runUntil(plan.endNs());
        heal();
        scheduler.runUntil(plan.endNs() + PROBE_NS);
        probe();
        scheduler.runUntil(plan.endNs() + HEALED_NS);
        for (int step = 0; step < SETTLE_STEPS_MAX && gateway.unsettled() != null; step++) {
            // A member notices that its journal's tail has diverged only when the log reaches the tail's end.
            intruder.writeWithoutOpen();
            scheduler.runUntil(scheduler.nowNs() + SETTLE_STEP_NS);
        }
    }

    private SimulatedClient newClient() {
        final String name = String.valueOf((char) ('A' + processes % 26)) + (processes < 26 ? "" : processes / 26);
        final SeededRandom ofClient = random.of("client" + processes);
        processes++;
        final SimulatedClient client =
                new SimulatedClient(name, clientContext, ofClient, ofClient.once(settings.zombiePercent()));
        client.start();
        return client;
    }

    private void heal() {
        isHealed = true;
        network.heal();
        cluster.heal();
        cluster.nodes().forEach(Actor::resume);
        gateway.heal();
        clients.forEach(Actor::resume);
        operator.settle();
        history.add(Event.at(scheduler.nowNs(), "world", EventKind.HEALED));
    }

    /** Checks liveness after the faults: every request must get a response, and every holder must be able to write. */
    private void probe() {
        inits.forEach(InitClient::repeatAll);
        for (int i = 0; i < settings.resources(); i++) {
            final String resource = settings.resource(i);
            final SimulatedClient prober = newClient();
            clients.add(prober);
            prober.acquire(resource, settings.ttlMs(), PROBE_WAIT_MS);
            for (long second = 1; second < 20; second++) {
                scheduler.after(second * 1_000_000_000L, () -> prober.write(resource, 1));
            }
        }
        for (final SimulatedClient client : clients) {
            client.acquire(settings.resource(client.name().charAt(0)), settings.ttlMs(), 0);
        }
    }

    // ---- stimuli
    // --------------------------------------------------------------------------------------------------------

    /** In every fifth run, most releases have a delay of up to two seconds. */
    private long releaseDelayMs() {
        return plan.seed() % 5 == 2 && releaseDelays.once(70) ? releaseDelays.between(1, 2000) : 0;
    }

    private void carryOut(final Stimulus stimulus) {
        final SimulatedClient client = clients.get(stimulus.who() % clients.size());
        final String resource = settings.resource(stimulus.resource());
        final long amount = stimulus.amount();
        switch (stimulus.kind()) {
            case ACQUIRE -> client.acquire(resource, settings.ttlMs(), amount);
            case LOCK -> client.lock(resource, settings.ttlMs());
            case RELEASE -> client.release(resource, releaseDelayMs());
            case CANCEL -> client.cancel(resource);
            case WRITE -> client.write(resource, (int) amount);
            case READ -> client.read(resource);
            case REVOKE -> revoke(client, resource);
            case SHARE_TICKET -> shareTicket(stimulus, client, resource);
            case TAKE_OVER -> takeOver(resource, amount % 2 == 0, amount * TAKE_OVER_UNIT_NS);
            case REPLAY -> intruder.replay(gateway.overheard());
            case FORGE -> forge(resource, amount % 2 == 0);
            case CRASH_CLIENT -> crash(stimulus.who() % clients.size());
            case PAUSE_CLIENT -> pause(client, amount);
            case PAUSE_GATEWAY -> pause(gateway.target(stimulus), amount);
            case PAUSE_NODE -> pause(node(stimulus), amount);
            case BURST -> burst(amount);
            case KILL_NODE -> cluster.killNode(stimulus.who() % nodes().size(), amount);
            case RESIZE -> cluster.resize(1 + stimulus.who() % 3 * 2, amount);
            case CHANGE_TERM -> cluster.changeTerm();
            case LOSE_SUFFIX -> cluster.loseSuffix((int) amount);
            case AMNESIA -> cluster.forgetAll();
            case REBUILD_SEQUENCER -> rebuildSequencer();
            case RESTORE_ALL -> restoreAll(stimulus);
            case SAVE_SEQUENCER -> cluster.saveVolumes();
            case ROLL_BACK_SEQUENCER -> cluster.rollBack();
            case HAND_OVER -> handOver(client, resource);
            case SNAPSHOT -> cluster.takeSnapshot();
            case CUT, LIMP -> disturb(stimulus);
            case CUT_OFF -> cutOff(processes().get(stimulus.who() % processes().size()), amount);
            case BREAK_CONNECTION -> client.breakConnections();
            case JUMP_CLOCK -> jumpClock(stimulus, client);
            case RAISE_FLOOR -> raiseFloor(client, resource, amount);
            case RAISE_TO_CLOCK -> client.operator().raiseFloor(TokenClock.at(scheduler.wallClockMs()));
            case CHANGE_LIMIT -> changeLimit(stimulus.resource(), amount);
            case ROTATE_KEY -> operator.rotate();
            case INIT -> inits.get(stimulus.who() % inits.size()).init();
            case APPEND -> useLog(resource, LogTask.APPEND);
            case APPEND_LONG -> useLog(resource, LogTask.APPEND_LONG);
            case TRIM -> useLog(resource, LogTask.TRIM);
            case SNAPSHOT_LOG -> useLog(resource, LogTask.SNAPSHOT);
            case DELETE -> useLog(resource, LogTask.DELETE);
            case FOLLOW -> client.follow(resource);
            case READ_FROM -> client.readFromAnyOffset(resource);
            default -> gateway.inject(stimulus);
        }
    }

    private void restoreAll(final Stimulus stimulus) {
        if (!gateway.maySequencerBeLost()) {
            return;
        }
        if (settings.replicas().isReplicated()) {
            cluster.restore();
            cluster.expectNoProof();
            scheduler.after(RESTORE_STEP_NS, this::completeRestore);
        } else {
            cluster.forgetAll();
        }
        gateway.inject(stimulus);
    }

    /** The raise ends the restore once the journal is registered, and the tokens are above its floor. */
    private void completeRestore() {
        if (cluster.isRestored()) {
            return;
        }
        if (!gateway.isReplacing()) {
            clients.get(0).operator().raiseFloor(1);
        }
        scheduler.after(RESTORE_STEP_NS, this::completeRestore);
    }

    /** The operator rebuilds the stopped sequencer. In odd seeds it goes on, as with {@code durability=process}. */
    private void stopAtProof() {
        if (plan.seed() % 2 == 0 && !isHealed) {
            counters.count(FaultKind.STOPPED_AT_PROOF);
            cluster.rebuildWithDelay(settings.ttlMs() + 1);
        }
    }

    private void rebuildSequencer() {
        if (gateway.maySequencerBeLost()) {
            cluster.rebuildWithDelay(settings.ttlMs() + 1);
            cluster.expectNoProof();
            checkHolders(scheduler.nowNs() + HOLDERS_CHECKED_NS);
        }
    }

    /** The checkers of the history know only the leases of one sequencer at a time. */
    private void checkHolders(final long untilNs) {
        for (int i = 0; i < settings.resources(); i++) {
            final String resource = settings.resource(i);
            final List<String> holders = clients.stream()
                    .filter(client -> client.isConfirmed(resource))
                    .map(Actor::name)
                    .toList();
            findings.check(
                    Property.EXCLUSION,
                    holders.size() <= 1,
                    () -> "two clients hold one lease after a rebuild: resource=" + resource + " clients=" + holders);
        }
        if (scheduler.nowNs() < untilNs) {
            scheduler.after(BURST_INTERVAL_NS, () -> checkHolders(untilNs));
        }
    }

    private void handOver(final SimulatedClient successor, final String resource) {
        clients.stream().filter(client -> client != successor).forEach(client -> client.release(resource, 0));
        successor.acquire(resource, settings.ttlMs(), settings.ttlMs());
    }

    private void useLog(final String resource, final LogTask task) {
        clients.forEach(client -> client.useLog(resource, task));
    }

    private void burst(final long rounds) {
        for (final SimulatedClient client : clients) {
            for (int i = 0; i < settings.resources(); i++) {
                client.write(settings.resource(i), 1);
                client.read(settings.resource(i));
            }
        }
        if (rounds > 1) {
            scheduler.after(BURST_INTERVAL_NS, () -> burst(rounds - 1));
        }
    }

    /** A gateway looks for keys once a second. */
    private void onKeysChanged() {
        scheduler.after(random.between(0, KEYS_LOOKED_FOR_NS), gateway::lookForKeys);
    }

    private List<Actor> nodes() {
        return cluster.nodes();
    }

    private Actor node(final Stimulus stimulus) {
        return cluster.nodes().get(stimulus.who() % nodes().size());
    }

    private void revoke(final SimulatedClient operator, final String resource) {
        for (final SimulatedClient holder : clients) {
            final Grant grant = holder.grant(resource);
            if (holder != operator && grant != null) {
                operator.revoke(resource, grant.token());
                return;
            }
        }
    }

    /** Raises the floor to a known token or to one a term ahead, or tries to with a false proof. */
    private void raiseFloor(final SimulatedClient client, final String resource, final long amount) {
        long token = Token.of(1, 1);
        for (final SimulatedClient holder : clients) {
            final Grant grant = holder.grant(resource);
            token = grant == null ? token : Math.max(token, grant.token());
        }
        if (amount % 3 == 0) {
            client.operator().showFalseProof(resource, token + (1L << Token.SERIAL_BITS), amount | 1);
        } else {
            client.operator().raiseFloor(amount % 3 == 1 ? token : token + (1L << Token.SERIAL_BITS));
        }
    }

    /** One client changes all limits, because it knows them from its previous request. */
    private void changeLimit(final int which, final long amount) {
        final LeaseLimit limit = LeaseLimit.values()[which % LeaseLimit.values().length];
        clients.get(0).operator().changeLimit(limit, RunSettings.valueOf(limit, amount));
    }

    private void shareTicket(final Stimulus stimulus, final SimulatedClient from, final String resource) {
        final Grant grant = from.shareTicket(resource);
        final SimulatedClient other = clients.get((stimulus.who() + 1) % clients.size());
        if (grant != null && other != from) {
            other.useTicket(grant);
        }
    }

    /** By the time that the holder is back, its successor has used the sequences of its pending writes. */
    private void takeOver(final String resource, final boolean isCutOff, final long durationNs) {
        final SimulatedClient holder = clients.stream()
                .filter(client -> client.grant(resource) != null)
                .max(Comparator.comparingLong(client -> client.grant(resource).token()))
                .orElse(null);
        if (holder == null) {
            return;
        }
        if (isCutOff) {
            cutOff(holder, durationNs);
        } else {
            pause(holder, durationNs);
        }
        holder.write(resource, TAKE_OVER_WRITES);
        final SimulatedClient successor = newClient();
        clients.add(successor);
        successor.useTicket(holder.shareTicket(resource));
        successor.write(resource, TAKE_OVER_WRITES);
    }

    private void forge(final String resource, final boolean isAtOnce) {
        if (!settings.gateway().isSealed()) {
            return;
        }
        if (!isAtOnce) {
            intruder.lurk();
            return;
        }
        Grant known = null;
        for (final SimulatedClient client : clients) {
            known = client.grant(resource) == null ? known : client.grant(resource);
        }
        intruder.forge(resource, known);
    }

    /** The nodes' wall clocks jump both ways. The monotonic clocks of gateways and clients only jump ahead. */
    private void jumpClock(final Stimulus stimulus, final SimulatedClient client) {
        final long amountMs = stimulus.amount();
        final Actor riser = stimulus.resource() % 3 == 0 ? gateway.target(stimulus) : client;
        if (amountMs < 0 || stimulus.resource() % 2 == 0) {
            cluster.shiftClock(stimulus.who() % nodes().size(), amountMs);
        } else {
            counters.count(FaultKind.CLOCK_AHEAD);
            riser.advanceClock(amountMs * 1_000_000L);
        }
    }

    private void crash(final int index) {
        final SimulatedClient client = clients.get(index);
        counters.count(FaultKind.CLIENT_KILLED);
        client.kill();
        clients.set(index, newClient());
    }

    private void pause(final Actor actor, final long durationNs) {
        counters.count(FaultKind.PAUSED);
        history.add(Event.at(scheduler.nowNs(), actor.name(), EventKind.FAULT).word(Fault.PAUSED));
        actor.pause(durationNs);
    }

    private List<Actor> processes() {
        final List<Actor> all = new ArrayList<>(clients);
        all.addAll(gateway.processes());
        all.addAll(cluster.nodes());
        all.addAll(inits);
        all.addAll(gateway.sequencerClients());
        return all;
    }

    private void disturb(final Stimulus stimulus) {
        final List<Actor> all = processes();
        final Actor from = all.get(stimulus.who() % all.size());
        final Actor to = all.get(stimulus.resource() % all.size());
        if (from == to) {
            return;
        }
        if (stimulus.kind() == StimulusKind.CUT) {
            counters.count(FaultKind.CUT_ONE_WAY);
            network.cut(from, to, stimulus.amount());
        } else {
            counters.count(FaultKind.LIMPED);
            network.limp(from, to, stimulus.amount());
        }
    }

    private void cutOff(final Actor actor, final long durationNs) {
        counters.count(FaultKind.CUT_OFF);
        history.add(Event.at(scheduler.nowNs(), actor.name(), EventKind.FAULT).word(Fault.PARTITIONED));
        for (final Actor other : processes()) {
            if (other != actor) {
                network.cut(actor, other, durationNs);
                network.cut(other, actor, durationNs);
            }
        }
    }

    // ---- the end
    // --------------------------------------------------------------------------------------------------------

    private String brokenState() {
        if (gateway.failure() != null) {
            return gateway.failure();
        }
        final String unsettled = gateway.unsettled();
        if (unsettled != null) {
            return unsettled;
        }
        if (registry.violation() != null) {
            return registry.violation();
        }
        if (!cluster.isAgreed()) {
            return "two nodes of the sequencer came to different states by the same log";
        }
        return cluster.mistimed() != null ? cluster.mistimed() : cluster.checkProofs();
    }

    private void readJournal() {
        gateway.readJournal(JournalEvents.handler(history, "journal", scheduler.nowNs()));
        history.add(Event.at(scheduler.nowNs(), "journal", EventKind.JOURNAL_READ));
    }
}
