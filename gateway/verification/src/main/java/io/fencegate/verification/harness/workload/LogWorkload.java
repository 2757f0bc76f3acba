package io.fencegate.verification.harness.workload;

import io.fencegate.client.ClientConfig;
import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.harness.ResultLine;
import io.fencegate.verification.harness.client.Clients;
import io.fencegate.verification.harness.client.HistoryRecorder;
import io.fencegate.verification.harness.load.WriteLedger;
import io.fencegate.verification.harness.workload.Coverage.Case;
import io.fencegate.verification.history.History;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The clients of {@code chaos network} that use logs, short-lived names and the proxy. One thread controls it, and its
 * clients' threads report to it.
 */
public final class LogWorkload {
    /** The gateway's {@code fences.capacity}, at which short-lived names cause reclaims within seconds. */
    public static final int FENCES = 24;
    /** The resource of the remote holders. */
    public static final String SHARED = "shared";
    /** The resources that have holders without a {@code WriteLedger}. */
    public static final Set<String> LOGS = Set.of(SHARED, LedgerHolder.RESOURCE);

    /** There is only one proxy to fail over to. */
    private static final Set<Case> REQUIRED = EnumSet.complementOf(EnumSet.of(Case.FAILOVER));

    private static final List<Case> PROGRESS = List.of(Case.APPEND, Case.LEDGER_BATCH, Case.DELETION);
    private static final long REST_MS = 20;

    private final Coverage coverage = new Coverage();
    private final Map<Long, Long> statesByToken = new ConcurrentHashMap<>();
    private final Map<Case, Long> marked = new EnumMap<>(Case.class);
    private final Trims ledgerTrims = new Trims();
    private final Clients clients;
    private final RemoteHistory history;
    private Trims sharedTrims;

    /** Creates a stopped workload, whose threads will belong to the clients. */
    public LogWorkload(final Clients clients) {
        this.clients = clients;
        history = new RemoteHistory(clients.recorder());
        mark();
    }

    /** Starts the threads. The proxy listens on loopback. */
    public void start(final ClientConfig config, final int proxyPort, final Random random) {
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

    /** Returns the cases that a run must include, and that this one has not yet. */
    public List<Case> missing() {
        return coverage.missing(REQUIRED);
    }

    /** Returns the calls of all clients, which have stopped, together with the journal's records. */
    public History history(final Path journal) {
        return history.merge(
                clients.history(null, name -> true).events(),
                HistoryRecorder.history(List.of(), Durability.DISK, journal, name -> true)
                        .events());
    }

    /** Compares a journal with what the holders saw, adds the counts to a summary, and returns the violations. */
    public List<String> compare(final Path journal, final List<WriteLedger> ledgers, final ResultLine summary) {
        final LogComparison comparison = new LogComparison(
                history.sent(),
                ledgers.stream().map(ledger -> ledger.grant().token()).collect(Collectors.toSet()));
        comparison.read(journal);
        comparison.checkTrims(SHARED, sharedTrims);
        comparison.checkTrims(LedgerHolder.RESOURCE, ledgerTrims);
        statesByToken.forEach(comparison::checkTakeOver);
        REQUIRED.forEach(each -> summary.with(each.toString(), coverage.count(each)));
        summary.with("reclaims", comparison.reclaims());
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

    Coverage coverage() {
        return coverage;
    }

    RemoteHistory history() {
        return history;
    }

    Trims ledgerTrims() {
        return ledgerTrims;
    }
}
