package io.fencegate.verification.harness.workload;

import io.fencegate.client.ClientConfig;
import io.fencegate.verification.checker.Properties;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Coverage;
import io.fencegate.verification.harness.FinalCheck;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.client.Clients;
import io.fencegate.verification.harness.client.Operation;
import io.fencegate.verification.harness.client.Progress;
import io.fencegate.verification.harness.server.Supervisor;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.history.JournalEvents;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The clients of every cluster under test: writers and readers, and clients that use logs, short-lived names, many
 * leases and the proxies. One thread controls it, and its clients' threads report to it.
 */
public final class ClusterWorkload {
    /** The gateway's {@code fences.capacity}, at which short-lived names cause reclaims within seconds. */
    public static final int FENCES = 24;

    /** The operations whose success shows that the sequencer and the gateway serve. */
    private static final List<Operation> SERVICE = List.of(Operation.LEASE, Operation.WRITE, Operation.READ);

    /** The resource of the remote holders. */
    private static final String SHARED = "shared";

    /** A failover needs a fault that hits an append. */
    private static final Set<Case> REQUIRED = EnumSet.complementOf(EnumSet.of(Case.FAILOVER));

    private static final List<Case> PROGRESS = List.of(Case.APPEND, Case.LEDGER_BATCH, Case.DELETION, Case.LEASE_ROUND);
    private static final long SERVICE_LIMIT_NS = TimeUnit.MINUTES.toNanos(1);

    private final Coverage<Case> coverage = new Coverage<>(Case.class);
    private final Clients clients = new Clients();
    private final RemoteHistory history = new RemoteHistory(clients.recorder());
    private final LeaseFlood leases = new LeaseFlood(coverage);
    private final Progress progress = clients.recorder().progress();
    private final Supervisor supervisor;
    private List<RemoteHolder> remote = List.of();

    /** Creates a stopped workload. From now on, a client's failure ends the supervisor's waits. */
    public ClusterWorkload(final Supervisor supervisor) {
        this.supervisor = supervisor;
        supervisor.whileWaiting(clients::check);
    }

    /** Starts all clients. The port leads to the proxies from loopback. */
    public void start(final ClientConfig config, final int proxyPort, final Random random) {
        clients.start(config);
        leases.start(clients, config);
        awaitService();
        remote = RemoteHolder.pair(SHARED, history, coverage, random, proxyPort);
        remote.forEach(holder -> holder.start(clients));
        clients.startContender(config, SHARED);
        for (final String name : List.of("standby0", "standby1")) {
            final Random own = new Random(random.nextLong());
            clients.start(name, config, client -> new LedgerHolder(name, client, this, own).run(clients::isRunning));
        }
        clients.start("names", config, client -> new ShortLivedNames(client, coverage).run(clients::isRunning));
    }

    /** Returns all client threads. */
    public Clients clients() {
        return clients;
    }

    /** Returns the client that holds many leases. */
    public LeaseFlood leases() {
        return leases;
    }

    /** Returns the counts of what the clients have met. */
    public Coverage<Case> coverage() {
        return coverage;
    }

    /** Returns the recorder for clients that learn no positions. */
    public RemoteHistory history() {
        return history;
    }

    /** Runs a fault while a remote holder appends without a break, so that it hits an append. */
    public void whileAppending(final Runnable fault) {
        remote.forEach(holder -> holder.keepAppending(true));
        supervisor.await(
                "a remote holder to append", () -> remote.stream().anyMatch(RemoteHolder::isAppendingSteadily));
        fault.run();
        remote.forEach(holder -> holder.keepAppending(false));
    }

    /** Waits until a lease, a write and a read that are all requested from now on succeed, and returns how long each took. */
    public Map<Operation, Long> awaitService() {
        progress.mark();
        for (final Operation operation : SERVICE) {
            supervisor.await(
                    "a " + operation + " to be acknowledged",
                    SERVICE_LIMIT_NS,
                    () -> progress.delaysNs().containsKey(operation));
        }
        return progress.delaysNs();
    }

    /** Checks that no call made from now on succeeds for a while. */
    public void expectNoService(final long durationMs) {
        progress.mark();
        supervisor.sleep(durationMs);
        final Set<Operation> acknowledged = progress.delaysNs().keySet();
        Checks.require(acknowledged.isEmpty(), () -> "acknowledged without a majority: " + acknowledged);
    }

    /** Waits until each kind of client has made progress from now on. */
    public void awaitProgress() {
        final Map<Case, Long> marked = PROGRESS.stream().collect(Collectors.toMap(each -> each, coverage::count));
        supervisor.awaitEach(
                "the workload",
                () -> PROGRESS.stream()
                        .filter(each -> coverage.count(each) == marked.get(each))
                        .toList());
    }

    /** Stops the clients, once they have met every case that the checks require. */
    public void finish() {
        supervisor.awaitEach("the workload", () -> coverage.missing(REQUIRED));
        clients.stop();
        clients.check();
    }

    /** Checks the calls of the finished clients against a stopped member's journal, and returns that history. */
    public History check(final Path journal, final FinalCheck check, final ResultLine summary) {
        final List<Event> records = JournalEvents.of(journal);
        final History calls = history.merge(records);
        check.add(calls, Properties.checkComplete(calls, history::hasKnownGrants));
        check.requireChecked(FinalCheck.LOGS);
        final long reclaims = records.stream()
                .filter(event -> event.kind() == EventKind.FENCE_RECLAIMED)
                .count();
        if (reclaims == 0) {
            check.add("no fence was reclaimed");
        }
        coverage.appendTo(summary, EnumSet.allOf(Case.class)).with("reclaims", reclaims);
        return calls;
    }
}
