package io.fencegate.verification.harness.workload;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.LeaseKeeper;
import io.fencegate.client.lease.LeaseListener;
import io.fencegate.client.lease.PendingLease;
import io.fencegate.client.lease.WatchListener;
import io.fencegate.client.session.lease.LeaseEvent;
import io.fencegate.client.session.lease.LeaseLoss;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.client.Clients;
import io.fencegate.verification.harness.server.Supervisor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Checks what the client library resumes by itself after a fault. Client A keeps a long and a short lease, waits for a
 * third that B holds, with C queued after it, and watches all of them. B keeps acquiring new names, so that there are
 * always events to watch. The three run on one thread of their own.
 */
public final class QueuedHolder implements WatchListener, LeaseListener {
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final Duration KEPT_TTL = Duration.ofMinutes(1);
    private static final Duration SHORT_TTL = Duration.ofSeconds(3);
    private static final long PULSE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(4);

    private final String prefix = "queued-" + UUID.randomUUID() + "/";
    private final Set<Long> watchedTokens = new HashSet<>();
    private final Map<String, Long> firstTokens = new HashMap<>();
    private final List<Long> pulseTokens = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final Clients clients;
    private final boolean outlastsShortLease;
    private List<FencegateClient> all;
    private PendingLease pulse;
    private long pulseNs;
    private long revision;
    private long tokenRenewed;
    private boolean isWatching;
    private boolean hasGap;
    private volatile boolean isFaultOver;
    private volatile String awaited = "the clients to connect";
    private volatile Phase phase = Phase.PREPARING;

    private enum Phase {
        PREPARING,
        PREPARED,
        CHECKED
    }

    /** Creates one for a single fault. If that outlasts the short lease, A must report it as lost. */
    public QueuedHolder(final Clients clients, final boolean outlastsShortLease) {
        this.clients = clients;
        this.outlastsShortLease = outlastsShortLease;
    }

    /** Prepares the clients, runs the fault, and waits for their checks. */
    public void around(final Supervisor supervisor, final ClientConfig config, final Runnable fault) {
        clients.start("queued", () -> {
            try (FencegateClient a = FencegateClient.connect(config);
                    FencegateClient b = FencegateClient.connect(config);
                    FencegateClient c = FencegateClient.connect(config)) {
                all = List.of(a, b, c);
                run(a, b, c);
            }
            phase = Phase.CHECKED;
        });
        supervisor.awaitEach("the queued holder", () -> phase == Phase.PREPARED ? List.of() : List.of(awaited));
        fault.run();
        isFaultOver = true;
        supervisor.awaitEach("the queued holder", () -> phase == Phase.CHECKED ? List.of() : List.of(awaited));
    }

    private void run(final FencegateClient a, final FencegateClient b, final FencegateClient c) {
        a.watch(prefix, this);
        pollUntil("start of the watch", () -> isWatching);
        final Lease ofB = b.acquire(prefix + "queue", LONG, Duration.ZERO);
        final PendingLease ofA = enqueue(a);
        final PendingLease ofC = enqueue(c);
        final Lease lease = a.acquire(prefix + "kept", KEPT_TTL, Duration.ZERO);
        final LeaseKeeper kept = a.keep(lease, this);
        final LeaseKeeper brief = a.keep(a.acquire(prefix + "short", SHORT_TTL, Duration.ZERO), this);
        phase = Phase.PREPARED;

        pollUntil("end of the fault", () -> isFaultOver);
        final int pulses = pulseTokens.size() + 1;
        tokenRenewed = 0;
        pollUntil(
                "event at the watch",
                () -> pulseTokens.size() > pulses && watchedTokens.contains(pulseTokens.getLast()));
        pollUntil("report of the lost lease", () -> !outlastsShortLease || brief.loss() != null);
        pollUntil("renewal", () -> tokenRenewed != 0 || kept.loss() != null);
        Checks.require(
                kept.loss() == null && tokenRenewed == lease.token(), () -> "a kept lease was lost: " + kept.loss());

        Checks.require(!ofA.isDone() && !ofC.isDone(), () -> "a wait has ended while its lease was held");
        b.release(ofB.grant());
        pollUntil("grant to the first waiter", () -> ofA.isDone() || ofC.isDone());
        Checks.require(!ofC.isDone(), () -> "a waiter has lost its place in the queue");
        final List<Long> granted = List.copyOf(pulseTokens);
        a.release(ofA.lease().grant());
        pollUntil(
                "grant to the second waiter",
                () -> ofC.isDone() && watchedTokens.contains(ofC.lease().token()));
        Checks.require(hasGap || watchedTokens.containsAll(granted), () -> "a watch has missed events without a gap");
    }

    private PendingLease enqueue(final FencegateClient client) {
        final PendingLease pending = client.offerAcquire(prefix + "queue", LONG, LONG);
        pollUntil("place in the queue", () -> pending.place() > 0);
        return pending;
    }

    private void pollUntil(final String what, final BooleanSupplier condition) {
        awaited = what;
        while (!condition.getAsBoolean()) {
            Checks.require(clients.isRunning() && problems.isEmpty(), () -> "before the " + what + ": " + problems);
            if (all.stream().mapToInt(FencegateClient::poll).sum() == 0) {
                LockSupport.parkNanos(IDLE_NS);
            }
            pulse();
        }
    }

    private void pulse() {
        if (pulse != null && pulse.isDone()) {
            try {
                pulseTokens.add(pulse.lease().token());
            } catch (final NotReachableException outage) {
                // Its event is not required.
            }
            pulse = null;
        }
        if (pulse == null && isWatching && System.nanoTime() - pulseNs > PULSE_NS) {
            pulseNs = System.nanoTime();
            pulse = all.get(1).offerAcquire(prefix + pulseNs, SHORT_TTL, Duration.ZERO);
        }
    }

    @Override
    public void onWatching(final long from) {
        isWatching = true;
    }

    @Override
    public void onEvent(final LeaseEvent event) {
        if (event.revision() <= revision) {
            problems.add("a watch has reported an event twice or out of order: " + event);
        }
        final long tokenFirst = firstTokens.computeIfAbsent(event.resource(), name -> event.token());
        if (event.token() != tokenFirst
                && (event.resource().endsWith("kept") || event.resource().endsWith("short"))) {
            problems.add("the library has acquired a lease again by itself: " + event);
        }
        revision = event.revision();
        watchedTokens.add(event.token());
    }

    @Override
    public void onGap() {
        hasGap = true;
    }

    @Override
    public void onRefused(final LeaseVerdict verdict) {
        problems.add("a watch was refused: verdict=" + verdict);
    }

    @Override
    public void onRenewed(final Lease lease) {
        tokenRenewed = lease.grant().resource().endsWith("kept") ? lease.token() : tokenRenewed;
    }

    @Override
    public void onDanger(final Lease lease, final long remainingNs) {
        // Expected during a fault.
    }

    @Override
    public void onUnconfirmed(final Lease lease) {
        // Expected during a fault.
    }

    @Override
    public void onLost(final LeaseLoss loss) {
        // The keeper has the loss.
    }
}
