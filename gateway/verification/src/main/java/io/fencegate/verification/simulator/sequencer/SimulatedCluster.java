package io.fencegate.verification.simulator.sequencer;

import io.fencegate.core.grant.TokenClock;
import io.fencegate.sequencer.bootstrap.BootstrapTracker;
import io.fencegate.sequencer.service.Retirement;
import io.fencegate.sequencer.service.RollbackEvidence;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.Network;
import io.fencegate.verification.simulator.environment.Scheduler;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.environment.Stream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The sequencer as the run sees it: nodes, who leads, and the log that a majority has. Consensus itself is not
 * simulated but assumed, with what it may do at worst: an entry that was under way when its leader fell may be in the log
 * or not, and, where a majority lost power, acknowledged entries at the log's end may be gone.
 *
 * <p>A resize retires the log, and begins another one from its final state. Nodes that are not members only redirect.
 *
 * <p>One thread.
 */
public final class SimulatedCluster {
    private static final long TICK_NS = 100_000_000L;
    private static final long PROOF_POLL_NS = 1_000_000_000L;
    private static final int NOBODY = -1;

    private final Scheduler scheduler;
    private final Network network;
    private final ClusterSettings settings;
    private final SeededRandom random;
    private final FaultCounters counters;
    private final History history;
    private final Auditor auditor;
    private final ProofChecker proofs;
    private final ResizeTracker resizes;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<LogEntry> log = new ArrayList<>();
    private final List<LogEntry> underWay = new ArrayList<>();
    private final Map<Route, Map<Integer, Stream>> streams = new HashMap<>();
    private List<LogEntry> savedLog = List.of();
    private long grantDelayMs;
    private long sessions;
    private long term = NOBODY;
    private long life = 1;
    private int leader = NOBODY;
    private long leaderlessSinceNs;
    private int entriesAtElection;
    private boolean respondsToAll;
    private int entriesKept = Integer.MAX_VALUE;
    private Consumer<byte[]> eavesdropper = message -> {};
    private Runnable proofListener = () -> {};

    /**
     * A sequencer whose nodes are started.
     *
     * @param scheduler of the run
     * @param network of the run
     * @param settings of the sequencer
     * @param random of elections and refusals
     * @param counters of what went wrong
     * @param history that grants and terms are written into
     */
    public SimulatedCluster(
            final Scheduler scheduler,
            final Network network,
            final ClusterSettings settings,
            final SeededRandom random,
            final FaultCounters counters,
            final History history) {
        this.scheduler = scheduler;
        this.network = network;
        this.settings = settings;
        this.random = random;
        this.counters = counters;
        this.history = history;
        this.auditor =
                new Auditor(history, scheduler, counters, settings.limits().answersKeptMs());
        proofs = new ProofChecker(counters);
        resizes = new ResizeTracker(settings.nodes());
        for (int i = 0; i < settings.addresses(); i++) {
            nodes.add(new SimulatedNode(this, scheduler, settings, i));
        }
        write(event(EventKind.LIFE_BEGAN).position(life));
        nodes.forEach(SimulatedNode::start);
        tick();
    }

    /** The nodes. @return as actors of the run */
    public List<Actor> nodes() {
        return List.copyOf(nodes);
    }

    long term() {
        return term;
    }

    ResizeTracker resizes() {
        return resizes;
    }

    private List<SimulatedNode> members() {
        return nodes.subList(0, resizes.members());
    }

    // ---- consensus, as it is assumed ----------------------------------------------------------------------------

    private void tick() {
        if (leader != NOBODY && !isMajorityBehind(nodes.get(leader))) {
            leader = NOBODY;
            leaderlessSinceNs = scheduler.nowNs();
        }
        if (leader == NOBODY
                && scheduler.nowNs() - leaderlessSinceNs
                        >= settings.electionNs() / 2 + random.between(0, settings.electionNs() / 2)) {
            elect();
        }
        if (leader != NOBODY) {
            continueIfRetired(nodes.get(leader));
        }
        scheduler.after(TICK_NS, this::tick);
    }

    private boolean isMajorityBehind(final SimulatedNode node) {
        if (!node.isRunning()) {
            return false;
        }
        int reachable = 0;
        for (final SimulatedNode other : members()) {
            final boolean isReachable =
                    other == node || other.isRunning() && network.isOpen(node, other) && network.isOpen(other, node);
            reachable += isReachable ? 1 : 0;
        }
        return reachable > resizes.members() / 2;
    }

    private void elect() {
        final List<SimulatedNode> candidates =
                members().stream().filter(this::isMajorityBehind).toList();
        if (candidates.isEmpty()) {
            return;
        }
        final SimulatedNode elected = random.pick(candidates);
        // What was under way at the leader before may have reached a majority: any beginning of it.
        final int adopted = random.below(underWay.size() + 1);
        append(underWay.subList(0, adopted));
        underWay.clear();
        loseSuffix();
        term += random.once(80) ? 1 : random.between(1, 5);
        leader = elected.index();
        if (term > 0) {
            counters.count(FaultKind.TERM_CHANGED);
            countInClockRange(FaultKind.TERM_CHANGED_IN_CLOCK_RANGE);
        }
        log.add(new LogEntry(LogEntry.Kind.TERM, term, elected.clockMs(), leader, null, null));
        auditor.begin(log, term, elected.clockMs());
        write(event(EventKind.TERM_BEGAN).token(term));
        entriesAtElection = log.size();
        elected.applyUpTo(log.size());
        for (final NodeSession session : elected.sessions()) {
            send(
                    session.route(),
                    new Egress(Egress.Kind.NEW_LEADER, session.route().connection(), session.id(), leader, null));
        }
    }

    private void loseSuffix() {
        final int kept = entriesKept;
        entriesKept = Integer.MAX_VALUE;
        if (kept >= log.size()) {
            return;
        }
        log.subList(kept, log.size()).clear();
        resizes.forgetAfter(kept);
        proofs.onLost(kept);
        counters.count(FaultKind.SUFFIX_LOST);
        countInClockRange(FaultKind.SUFFIX_LOST_IN_CLOCK_RANGE);
        write(event(EventKind.SUFFIX_LOST)
                .word(auditor.forgetAfter(kept) ? EventKind.FLOOR_RAISED.name() : "FLOOR_KEPT"));
        for (final SimulatedNode node : nodes) {
            node.forgetAfter(kept);
            rebuild(node);
        }
    }

    private void countInClockRange(final FaultKind fault) {
        if (auditor.tokenHighest() >= TokenClock.START) {
            counters.count(fault);
        }
    }

    private static void rebuild(final SimulatedNode node) {
        if (node.isUp()) {
            node.kill();
            node.start();
        }
    }

    boolean leads(final SimulatedNode node) {
        return node.index() == leader && isMajorityBehind(node);
    }

    boolean isElected(final SimulatedNode node) {
        return node.index() == leader;
    }

    boolean follows(final SimulatedNode node) {
        return leader != NOBODY
                && node.index() != leader
                && node.index() < resizes.members()
                && network.isOpen(nodes.get(leader), node)
                && nodes.get(leader).isRunning();
    }

    /** The log that a majority has. @return its entries, counted */
    public int size() {
        return log.size();
    }

    LogEntry entry(final int index) {
        return log.get(index);
    }

    void propose(final SimulatedNode node, final LogEntry entry) {
        if (!leads(node)) {
            return;
        }
        underWay.add(entry);
        final SimulatedNode other = nodes.get((node.index() + 1) % resizes.members());
        final long delayNs = resizes.members() == 1 ? 0 : network.delayNs(node, other) + network.delayNs(other, node);
        scheduler.after(delayNs, () -> commit(node, entry));
    }

    /** Entries become the log's in the order in which they were proposed: what comes first takes those before it along. */
    private void commit(final SimulatedNode node, final LogEntry entry) {
        final int index = underWay.indexOf(entry);
        if (index < 0 || entry.term() != term || !leads(node)) {
            return;
        }
        append(underWay.subList(0, index + 1));
        underWay.subList(0, index + 1).clear();
        node.applyUpTo(log.size());
    }

    private void append(final List<LogEntry> entries) {
        for (final LogEntry entry : entries) {
            log.add(entry);
            if (entry.founds()) {
                auditor.onFounded(log, entry);
            }
        }
    }

    // ---- resizes ------------------------------------------------------------------------------------------------

    /** Has the leaders propose a resize, until one is decided. The next log begins a while after that. */
    public void resize(final int members, final long pauseNs) {
        resizes.request(members, pauseNs);
    }

    private void continueIfRetired(final SimulatedNode node) {
        node.retirement().request(resizes.wanted());
        final Retirement.Outcome outcome = node.retirement().outcome();
        if (outcome == null || !resizes.isDue(outcome.plan(), scheduler.nowNs())) {
            return;
        }
        members().stream().filter(Actor::isUp).forEach(member -> requireOutcome(member, outcome));
        node.sessions().forEach(session -> onClosed(node, session));
        final int before = resizes.members();
        term = resizes.begin(outcome.plan(), outcome.state());
        counters.count(resizes.members() == before ? FaultKind.SEQUENCER_MOVED : FaultKind.SEQUENCER_RESIZED);
        log.clear();
        underWay.clear();
        auditor.onContinued();
        proofs.onContinued();
        countInClockRange(FaultKind.RESIZED_IN_CLOCK_RANGE);
        changeTerm();
        for (final SimulatedNode each : nodes) {
            each.forgetAfter(0);
            rebuild(each);
        }
    }

    /** Any node may be the leader that hands out the final state, also after a restart. */
    private void requireOutcome(final SimulatedNode node, final Retirement.Outcome expected) {
        node.applyUpTo(log.size());
        final Retirement.Outcome own = node.retirement().outcome();
        if (own == null || own.plan() != expected.plan() || !Arrays.equals(own.state(), expected.state())) {
            throw new IllegalStateException("two retired nodes have different final states: node=" + node.index());
        }
    }

    // ---- clients --------------------------------------------------------------------------------------------------

    void onIngress(final SimulatedNode node, final Ingress ingress) {
        final Route route = ingress.route();
        if (!leads(node)) {
            // Who only believes that it leads says nothing.
            if (node.index() != leader) {
                send(node, route, new Egress(Egress.Kind.REDIRECTED, route.connection(), 0, leader, null));
            }
            return;
        }
        final long clockMs = node.clockMs();
        if (ingress.kind() == Ingress.Kind.CONNECT) {
            propose(node, new LogEntry(LogEntry.Kind.OPEN, term, clockMs, ++sessions, null, route));
        } else if (!node.onHeard(ingress.session())) {
            send(node, route, new Egress(Egress.Kind.CLOSED, route.connection(), ingress.session(), leader, null));
        } else if (ingress.kind() == Ingress.Kind.COMMAND) {
            propose(
                    node,
                    new LogEntry(LogEntry.Kind.MESSAGE, term, clockMs, ingress.session(), ingress.message(), null));
        }
    }

    void onDelivered(final int position, final LogEntry entry, final int restored) {
        if (!resizes.isIgnored(position)) {
            auditor.onDelivered(position, entry, restored);
        }
    }

    void onCommand(final int position, final byte[] command, final int restored, final RollbackEvidence evidence) {
        proofs.onCommand(position, command, restored, evidence);
        if (evidence != null && proofs.isRolledBack()) {
            final long lifeProven = life;
            scheduler.after(PROOF_POLL_NS, () -> {
                if (life == lifeProven) {
                    proofListener.run();
                }
            });
        }
    }

    void onApplied(final SimulatedNode node, final int position, final LogEntry entry) {
        auditor.onApplied(position, entry);
        if (node.retirement().outcome() != null) {
            resizes.onRetired(position, entry.term(), scheduler.nowNs());
        }
        if (node.index() == leader
                && entry.kind() == LogEntry.Kind.OPEN
                && entry.route().client() != null) {
            final long connection = entry.route().connection();
            send(entry.route(), new Egress(Egress.Kind.CONNECTED, connection, entry.number(), leader, null));
        }
    }

    void onClosed(final SimulatedNode node, final NodeSession session) {
        if (node.index() == leader) {
            final long connection = session.route().connection();
            send(session.route(), new Egress(Egress.Kind.CLOSED, connection, session.id(), leader, null));
        }
    }

    boolean onEgress(final SimulatedNode node, final NodeSession session, final byte[] message) {
        auditor.onEgress(node.applied(), log.get(node.applied() - 1), message);
        proofs.onEgress(node.applied(), message);
        if (node.index() != leader || isResponseLost(node) || session.route().client() == null) {
            return true;
        }
        if (random.once(settings.egressRefusedPercent())) {
            counters.count(FaultKind.EGRESS_REFUSED);
            return false;
        }
        eavesdropper.accept(message);
        final long connection = session.route().connection();
        send(session.route(), new Egress(Egress.Kind.ANSWER, connection, session.id(), leader, message));
        return true;
    }

    /** Makes the leader respond to every entry of a commit, for a run that has only the faults of its script. */
    public void respondToAll() {
        respondsToAll = true;
    }

    /**
     * A new leader does not respond to the entries that it replays. Runs without check-ins also lose the responses to all
     * but the last entry of one commit. Aeron does not: only a client that repeats every command tolerates that.
     */
    private boolean isResponseLost(final SimulatedNode node) {
        return node.applied() < (settings.hasCheckIns() || respondsToAll ? entriesAtElection : log.size());
    }

    private void send(final Route route, final Egress egress) {
        if (route.client() != null) {
            send(nodes.get(leader), route, egress);
        }
    }

    private void send(final SimulatedNode node, final Route route, final Egress egress) {
        streams.computeIfAbsent(route, key -> new HashMap<>())
                .computeIfAbsent(node.index(), key -> network.stream(node, route.client()))
                .send(egress);
    }

    /** Somebody hears what clients are told, before they do. @param listener of encoded messages */
    public void eavesdrop(final Consumer<byte[]> listener) {
        eavesdropper = listener;
    }

    /** Sets what happens when the nodes' processes notice a proof of their rollback, a second after it was logged. */
    public void onRollbackProven(final Runnable listener) {
        proofListener = listener;
    }

    // ---- faults ---------------------------------------------------------------------------------------------------

    /** A node's process is killed; somebody starts it again. @param index of the node @param downNs until then */
    public void killNode(final int index, final long downNs) {
        final SimulatedNode node = nodes.get(index);
        if (node.isUp()) {
            counters.count(FaultKind.NODE_KILLED);
            node.kill();
            if (index == leader) {
                // However soon it is back, it does not lead until it is elected.
                changeTerm();
            }
            scheduler.after(downNs, () -> {
                node.start();
                counters.count(FaultKind.NODE_REBUILT);
            });
        }
    }

    /** A node's clock jumps. @param index of the node @param byMs how far */
    public void shiftClock(final int index, final long byMs) {
        counters.count(byMs > 0 ? FaultKind.CLOCK_AHEAD : FaultKind.CLOCK_BACK);
        nodes.get(index).shiftClock(byMs);
    }

    /** The leader gives up, or is given up: another term begins. */
    public void changeTerm() {
        leader = NOBODY;
        leaderlessSinceNs = scheduler.nowNs();
    }

    /** A majority loses power: the next leader lacks acknowledged entries. @param entries at the log's end */
    public void loseSuffix(final int entries) {
        entriesKept = Math.max(0, Math.min(entriesKept, log.size() - entries));
        underWay.clear();
        changeTerm();
    }

    /** Everything is lost, and the sequencer begins anew. */
    public void forgetAll() {
        counters.count(FaultKind.AMNESIA);
        restartWith(List.of());
    }

    /** Starts all nodes without a log, and with {@code sequencer.grant.delay}. */
    public void rebuildWithDelay(final long delayMs) {
        counters.count(FaultKind.GRANTS_DELAYED);
        grantDelayMs = delayMs;
        forgetAll();
    }

    /** Starts all nodes without a log, as {@code server restore} does. An operator's raise ends the restore. */
    public void restore() {
        grantDelayMs = BootstrapTracker.RESTORING;
        forgetAll();
    }

    /** Call it after a restore or rebuild beside current directories. A proof is then false, until the next loss. */
    public void expectNoProof() {
        proofs.onRecovered();
    }

    /** {@return whether a node has applied the end of the restore} */
    public boolean isRestored() {
        return members().stream().anyMatch(SimulatedNode::isRestored);
    }

    long grantDelayMs() {
        return grantDelayMs;
    }

    /** Takes a snapshot of every node's volume. */
    public void saveVolumes() {
        savedLog = List.copyOf(log);
        proofs.onSaved(log.size(), auditor.tokenHighest());
    }

    /** Puts every node's volume back to its last snapshot, if there is one. Terms and tokens may then repeat. */
    public void rollBack() {
        if (!savedLog.isEmpty()) {
            counters.count(FaultKind.SEQUENCER_ROLLED_BACK);
            restartWith(savedLog);
            proofs.onRolledBack();
        }
    }

    /** To the checkers this is a new sequencer, whose first grants are those of the entries. */
    private void restartWith(final List<LogEntry> entries) {
        life++;
        resizes.forgetAll();
        log.clear();
        log.addAll(entries);
        underWay.clear();
        term = entries.isEmpty() ? NOBODY : entries.get(entries.size() - 1).term();
        entriesKept = Integer.MAX_VALUE;
        write(event(EventKind.LIFE_BEGAN).position(life));
        auditor.onNewLife();
        proofs.onReplaced();
        changeTerm();
        for (final SimulatedNode node : nodes) {
            node.forgetAfter(0);
            rebuild(node);
        }
    }

    /** The nodes keep their state and may forget the log before it. */
    public void takeSnapshot() {
        if (leader != NOBODY) {
            final SimulatedNode node = nodes.get(leader);
            propose(node, LogEntry.of(LogEntry.Kind.SNAPSHOT, term, node.clockMs(), 0));
        }
    }

    /** Every node lives and hears the others. */
    public void heal() {
        nodes.forEach(SimulatedNode::start);
    }

    /** The first lease that lasted too short or too long. @return a sentence, or null if none did */
    public String mistimed() {
        return auditor.times().violation();
    }

    /**
     * Presents all the log's tickets to every node, so call it last.
     *
     * @return a description of the run's first false or missing proof of a rollback, or null
     */
    public String checkProofs() {
        for (final SimulatedNode node : members()) {
            if (node.isUp()) {
                node.applyUpTo(log.size());
                proofs.presentAll(node);
            }
        }
        return proofs.violation();
    }

    /**
     * Whether all nodes have come to the same state by the same log.
     *
     * @return false if two differ: the service is not deterministic
     */
    public boolean isAgreed() {
        List<byte[]> first = null;
        for (final SimulatedNode node : members()) {
            if (node.isUp()) {
                node.applyUpTo(log.size());
                final List<byte[]> records = node.takeSnapshot().records();
                first = first == null ? records : first;
                if (!Objects.deepEquals(first.toArray(), records.toArray())) {
                    return false;
                }
            }
        }
        return true;
    }

    private EventBuilder event(final EventKind kind) {
        return Event.at(scheduler.nowNs(), "sequencer", kind);
    }

    private void write(final EventBuilder event) {
        history.add(event);
    }
}
