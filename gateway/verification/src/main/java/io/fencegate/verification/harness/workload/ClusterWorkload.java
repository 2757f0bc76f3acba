package io.fencegate.verification.harness.workload;

import io.fencegate.client.ClientConfig;
import io.fencegate.journal.JournalHash;
import io.fencegate.journal.LogicalHash;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Coverage;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.client.Clients;
import io.fencegate.verification.harness.client.HistoryRecorder;
import io.fencegate.verification.harness.client.Operation;
import io.fencegate.verification.harness.load.WriteTracker;
import io.fencegate.verification.harness.server.Supervisor;
import io.fencegate.verification.history.History;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The clients of a replicated deployment, in {@code chaos network} and {@code chaos chart}: writers and a reader, and
 * clients that use logs, short-lived names and the proxy. One thread controls it, and its clients' threads report to it.
 */
public final class ClusterWorkload {
    /** The gateway's {@code fences.capacity}, at which short-lived names cause reclaims within seconds. */
    public static final int FENCES = 24;
    /** The operations whose success shows that both clusters serve. */
    public static final List<Operation> SERVICE = List.of(Operation.LEASE, Operation.WRITE, Operation.READ);

    /** The resource of the remote holders. */
    private static final String SHARED = "shared";
    /** The resources that have holders without a {@code WriteTracker}. */
    private static final Set<String> LOGS = Set.of(SHARED, LedgerHolder.RESOURCE);

    /** There is only one proxy to fail over to. */
    private static final Set<Case> REQUIRED = EnumSet.complementOf(EnumSet.of(Case.FAILOVER));

    private static final List<Case> PROGRESS = List.of(Case.APPEND, Case.LEDGER_BATCH, Case.DELETION);
    private static final long REST_MS = 20;
    private static final long SERVICE_LIMIT_NS = TimeUnit.MINUTES.toNanos(1);

    private final Coverage<Case> coverage = new Coverage<>(Case.class);
    private final Map<Long, Long> statesByToken = new ConcurrentHashMap<>();
    private final Map<Case, Long> marked = new EnumMap<>(Case.class);
    private final Map<String, JournalHash> destroyed = new LinkedHashMap<>();
    private final Map<String, Set<Long>> tokensLeftOut = new HashMap<>();
    private final Trims ledgerTrims = new Trims();
    private final Clients clients = new Clients();
    private final RemoteHistory history = new RemoteHistory(clients.recorder());
    private final Supervisor supervisor;
    private List<WriteTracker> trackers = List.of();
    private Trims sharedTrims;

    /** Creates a stopped workload. From now on, a client's failure ends the supervisor's waits. */
    public ClusterWorkload(final Supervisor supervisor) {
        this.supervisor = supervisor;
        supervisor.whileWaiting(clients::check);
        mark();
    }

    /** Returns all client threads. Their own {@code start} starts the writers and the reader. */
    public Clients clients() {
        return clients;
    }

    /** Starts the clients that need offsets or the proxy, which listens on loopback. */
    public void startLogClients(final ClientConfig config, final int proxyPort, final Random random) {
        final List<RemoteHolder> remote = RemoteHolder.pair(
                SHARED, history, coverage, random, new RemoteHolder.Route(List.of(proxyPort), REST_MS));
        sharedTrims = remote.get(0).trims();
        remote.forEach(holder -> holder.start(clients));
        clients.startContender(config, SHARED);
        for (final String name : List.of("standby0", "standby1")) {
            final Random own = new Random(random.nextLong());
            clients.start(name, config, client -> new LedgerHolder(name, client, this, own).run(clients::isRunning));
        }
        clients.start("names", config, client -> new ShortLivedNames(client, coverage).run(clients::isRunning));
    }

    /** Leaves a resource out of the checks, because the caller checks the writes of its only holder. */
    public void leaveOut(final String resource, final Set<Long> tokens) {
        tokensLeftOut.put(resource, tokens);
    }

    /** Waits until a lease, a write and a read that are all requested from now on succeed, and returns how long each took. */
    public Map<Operation, Long> awaitService() {
        clients.progress().mark();
        for (final Operation operation : SERVICE) {
            supervisor.await(
                    "a " + operation + " to be acknowledged",
                    SERVICE_LIMIT_NS,
                    () -> clients.progress().delaysNs().containsKey(operation));
        }
        return clients.progress().delaysNs();
    }

    /** Checks that no call made from now on succeeds for a while. */
    public void expectNoService(final long durationMs) {
        clients.progress().mark();
        supervisor.sleep(durationMs);
        final Set<Operation> acknowledged = clients.progress().delaysNs().keySet();
        if (!acknowledged.isEmpty()) {
            throw Checks.violation("acknowledged without a majority: " + acknowledged);
        }
    }

    /** Ignores all progress until now. */
    public void mark() {
        PROGRESS.forEach(each -> marked.put(each, coverage.count(each)));
    }

    /** Returns the counts, one for each kind of client, that have not risen since the mark. */
    public List<Case> stalled() {
        return PROGRESS.stream()
                .filter(each -> coverage.count(each) == marked.get(each))
                .toList();
    }

    /** Waits until no kind of client is {@link #stalled}. */
    public void awaitProgress() {
        supervisor.awaitEach("the workload", this::stalled);
    }

    /** Notes a journal that a fault is about to destroy. It must turn out to be a prefix of the final one. */
    public void beforeDestroying(final String name, final Path journal) {
        destroyed.put(name, LogicalHash.of(journal, 1, Long.MAX_VALUE));
    }

    /** Stops the clients, once they have met every case that the checks require. */
    public void finish() {
        supervisor.awaitEach("the workload", () -> coverage.missing(REQUIRED));
        trackers = clients.stop();
        clients.check();
    }

    /** Returns the calls of all clients, which have finished, together with a journal's records. */
    public History history(final Path journal) {
        return history.merge(clients.events(), HistoryRecorder.recordsOf(journal, this::isChecked));
    }

    /**
     * Checks a finished run, adds the counts to a summary, and returns the violations.
     *
     * @param calls the {@link #history(Path)} with the first journal
     * @param journals those of the stopped members, by name
     */
    public List<String> check(final History calls, final SortedMap<String, Path> journals, final ResultLine summary) {
        final Path journal = journals.get(journals.firstKey());
        final FinalCheck check = new FinalCheck(summary);
        // A remote acquire whose reply was lost may raise a fence that no client knows of, so S6 leaves it out.
        check.history(calls, clients.history(journal, name -> isChecked(name) && !name.equals(SHARED)));
        final Set<String> untracked = new HashSet<>(LOGS);
        untracked.addAll(tokensLeftOut.keySet());
        check.journals(journals, trackers, untracked);
        check.destroyedJournals(destroyed, journal);
        return Stream.concat(check.violations().stream(), compare(journal, summary).stream())
                .toList();
    }

    private boolean isChecked(final String resource) {
        return !tokensLeftOut.containsKey(resource);
    }

    /** Compares a journal with what the holders saw, adds the counts to a summary, and returns the violations. */
    private List<String> compare(final Path journal, final ResultLine summary) {
        final Set<Long> trackedTokens = new HashSet<>();
        tokensLeftOut.values().forEach(trackedTokens::addAll);
        trackers.forEach(tracker -> trackedTokens.add(tracker.grant().token()));
        final LogComparison comparison = new LogComparison(history.sent(), trackedTokens);
        comparison.read(journal);
        comparison.checkTrims(SHARED, sharedTrims);
        comparison.checkTrims(LedgerHolder.RESOURCE, ledgerTrims);
        statesByToken.forEach(comparison::checkTakeOver);
        coverage.appendTo(summary, REQUIRED).with("reclaims", comparison.reclaims());
        final List<String> violations = new ArrayList<>(comparison.violations());
        if (comparison.reclaims() == 0) {
            violations.add("no fence was reclaimed");
        }
        return violations;
    }

    void onTakenOver(final long token, final long state) {
        statesByToken.put(token, state);
        coverage.add(Case.LEDGER_TAKE_OVER);
    }

    Coverage<Case> coverage() {
        return coverage;
    }

    RemoteHistory history() {
        return history;
    }

    Trims ledgerTrims() {
        return ledgerTrims;
    }
}
