package io.fencegate.client.connection.address;

import io.fencegate.client.connection.engine.jvm.Heap;
import io.fencegate.client.link.ClientLogger;
import io.fencegate.client.link.HostSource;
import io.fencegate.client.link.ServerList;
import io.fencegate.client.relay.Topology;
import io.fencegate.client.unload.Delays;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Follows a cluster's host list through replacements and resizes, by reading the hosts' status ports. It starts when a
 * server is first needed. It then asks one host now and then, and more often while a server is missed.
 *
 * <p>Thread-safe. The timer and the queries run on other threads, so no method waits for a host or a name server.
 */
public final class HostTracker implements HostSource, AutoCloseable {
    /** The mean pause between two queries of a client that has its servers. */
    public static final Duration CLIENT_INTERVAL = Duration.ofSeconds(30);

    /** The same for a proxy, which has to pass a change on to its clients. */
    public static final Duration PROXY_INTERVAL = Duration.ofSeconds(2);

    private static final long QUERY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long HURRIED_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** For a resize in progress, and for an outage that lasts longer than any resize. */
    private static final long WATCHFUL_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    /** The pause grows after this many rounds, because hosts that take long to serve again need their CPU for that. */
    private static final int ROUNDS_PER_STEP = 4;

    private static final int HURRIED_ROUNDS_MAX = 60;

    /** Servers that report no cluster are asked less often. They may be upgraded. */
    private static final int NO_CLUSTER_FACTOR = 5;

    private static final long SILENCE_MAX_NS = TimeUnit.MINUTES.toNanos(2);

    private final Set<HostPort> asked = new HashSet<>();
    private final Map<HostPort, StatusReport> authenticatedReports = new ConcurrentHashMap<>();

    /** Keeps lists in order. Unlike the tracker's own lock, it is held while a media driver starts. */
    private final Object publishing = new Object();

    private final Runnable round = this::runRound;

    /** Each round schedules the next, so none may be lost to a full heap. */
    private final Runnable retriedRound = () -> Heap.retry(round);

    private final String sequencer;
    private final String gateway;
    private final long intervalNs;
    private final SpareDriver spareDriver;
    private volatile ServerList current = ServerList.CONFIGURED;
    private volatile Topology topology = Topology.UNKNOWN;
    private volatile Function<HostPort, CompletableFuture<StatusReport>> authenticated;
    private volatile boolean isMissed;
    private volatile long heardNs;
    private KnownHosts hosts;
    private Future<?> timer;
    private int hurriedRounds;
    private int unansweredRounds;
    private int turn = ThreadLocalRandom.current().nextInt();
    private boolean learnsProxies;
    private boolean isClosed;

    /** Guarded by {@link #publishing}. */
    private boolean hasLeftIpc;

    /** A media driver for an IPC client whose gateway now needs UDP. The gateway's own may stop with its host. */
    public interface SpareDriver extends AutoCloseable {
        /** Starts the driver if it does not run, and returns its directory, or null if it cannot start. */
        String launch();

        @Override
        void close();
    }

    /** Takes the configured servers, of which either may be null. The tracker closes the driver. */
    public HostTracker(
            final String sequencer, final String gateway, final Duration interval, final SpareDriver spareDriver) {
        this.sequencer = sequencer;
        this.gateway = gateway;
        this.intervalNs = interval.toNanos();
        this.spareDriver = spareDriver;
        Heap.prepareRetries();
    }

    /**
     * Makes the tracker ask every host for its proxy. Clients send their secrets to those addresses, so the tracker then
     * uses only reports from an authenticated source, and a status port only shows when to ask that again.
     *
     * @param source completes within its own timeout
     */
    public synchronized void learnProxies(final Function<HostPort, CompletableFuture<StatusReport>> source) {
        authenticated = source;
        learnsProxies = true;
    }

    @Override
    public ServerList current() {
        return current;
    }

    /** Returns the same object until it changes. It has proxies only after {@link #learnProxies}. */
    public Topology topology() {
        return topology;
    }

    /** Returns whether a cluster has reported lately, so that the addresses need no other source. */
    public boolean isFollowing() {
        return topology != Topology.UNKNOWN && System.nanoTime() - heardNs < SILENCE_MAX_NS;
    }

    @Override
    public void onMissed() {
        if (!isMissed) {
            hurry();
        }
    }

    /** In this order, the next call tries again if a full heap has interrupted this one. */
    private synchronized void hurry() {
        if (hurriedRounds == 0) {
            schedule(timer == null ? 0 : HURRIED_INTERVAL_NS);
            hurriedRounds = 1;
        }
        isMissed = true;
    }

    private void schedule(final long meanNs) {
        if (timer != null) {
            timer.cancel(false);
        }
        if (!isClosed) {
            timer = Delays.schedule(meanNs / 2 + ThreadLocalRandom.current().nextLong(meanNs + 1), retriedRound);
        }
    }

    private synchronized void runRound() {
        if (isClosed) {
            return;
        }
        if (hosts == null) {
            // An address that only Aeron can parse throws here, which leaves the client with its settings.
            hosts = new KnownHosts(sequencer, gateway);
        }
        final boolean hasRecovered = hurriedRounds > 0 && !isMissed;
        hurriedRounds = isMissed ? Math.min(hurriedRounds + 1, HURRIED_ROUNDS_MAX) : 0;
        isMissed = false;
        schedule(pauseNs());
        if (!hasRecovered || learnsProxies) {
            targets().forEach(this::ask);
            unansweredRounds = Math.min(unansweredRounds + 1, 2);
        }
    }

    private long pauseNs() {
        if (hurriedRounds > 0) {
            return hurriedPauseNs(hurriedRounds);
        }
        if (hosts.isResizing()) {
            return Math.min(intervalNs, WATCHFUL_INTERVAL_NS);
        }
        return topology == Topology.UNKNOWN ? NO_CLUSTER_FACTOR * intervalNs : intervalNs;
    }

    /** Returns the mean pause after a number of rounds in which a server has been missed. */
    static long hurriedPauseNs(final int rounds) {
        return Math.min(HURRIED_INTERVAL_NS * (1 + rounds / ROUNDS_PER_STEP), WATCHFUL_INTERVAL_NS);
    }

    /** One host in turn; all if the last did not have the list; and then also those that may have left long ago. */
    private Set<HostPort> targets() {
        final List<HostPort> listed = hosts.listed();
        final Set<HostPort> targets = new LinkedHashSet<>();
        if (listed.isEmpty() || unansweredRounds > 1) {
            targets.addAll(hosts.configured());
        }
        turn++;
        for (int index = 0; index < listed.size(); index++) {
            if (unansweredRounds > 0
                    || index == Math.floorMod(turn, listed.size())
                    || learnsProxies && !hosts.hasReported(listed.get(index))) {
                targets.add(listed.get(index));
            }
        }
        return targets;
    }

    /** A host whose name server hangs takes one thread, however long that lasts. */
    private void ask(final HostPort host) {
        if (!asked.contains(host)) {
            try {
                StatusQuery.runOnNewThread(() -> query(host));
                asked.add(host);
            } catch (final OutOfMemoryError noThread) {
                // The next round asks again.
            }
        }
    }

    private void query(final HostPort host) {
        try {
            final StatusReport report = read(host);
            synchronized (publishing) {
                publish(onReport(host, report));
            }
        } catch (final UncheckedIOException | CompletionException | IllegalArgumentException unusable) {
            // The host is down, or is no Fencegate server. The next round asks the others.
        } finally {
            synchronized (this) {
                asked.remove(host);
            }
        }
    }

    private StatusReport read(final HostPort host) {
        final StatusReport shown = StatusQuery.read(host, System.nanoTime() + QUERY_TIMEOUT_NS);
        if (authenticated == null) {
            return shown;
        }
        final StatusReport last = authenticatedReports.get(host);
        if (last == null || !KnownHosts.addressesIn(host, last).equals(KnownHosts.addressesIn(host, shown))) {
            authenticatedReports.put(host, authenticated.apply(host).join());
        }
        return authenticatedReports.get(host);
    }

    /** Returns whether the client needs the spare driver. */
    private synchronized boolean onReport(final HostPort host, final StatusReport report) {
        if (hosts.onReport(host, report)) {
            unansweredRounds = 0;
            heardNs = System.nanoTime();
        }
        if (learnsProxies && hosts.topology().version() > topology.version()) {
            hosts.listed().stream().filter(other -> !hosts.hasReported(other)).forEach(this::ask);
        }
        return hosts.hasLeftIpc();
    }

    private void publish(final boolean needsDriver) {
        if (needsDriver && !hasLeftIpc) {
            ClientLogger.warn("The client changes from IPC to UDP, which is slower, because the cluster's hosts have"
                    + " changed: gateway=" + hosts.servers().gateway());
        }
        hasLeftIpc = needsDriver;
        final String directory = needsDriver ? spareDriver.launch() : null;
        synchronized (this) {
            final ServerList known = hosts.servers();
            final ServerList list = new ServerList(known.sequencer(), known.gateway(), directory, known.resizes());
            final Topology all = hosts.topology();
            final Topology shown = learnsProxies ? all : all.withProxies(List.of());
            current = list.equals(current) ? current : list;
            topology = shown.equals(topology) ? topology : shown;
        }
    }

    /** Call it after the clients that use the tracker are closed. */
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
            if (timer != null) {
                timer.cancel(false);
            }
        }
        spareDriver.close();
    }
}
