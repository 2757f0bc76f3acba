package io.fencegate.client.relay;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.link.JvmFlags;
import io.fencegate.client.login.Login;
import io.fencegate.client.session.Backoff;
import io.fencegate.client.session.LinkDelay;
import io.fencegate.client.session.PatientClock;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.core.login.LoginRefusal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Keeps a client connected to one of its proxies. It moves to the next when the connection breaks or is silent, and when
 * the client has lacked a server for a while, because that proxy may be cut off.
 *
 * <p>A proxy with many clients announces a {@linkplain #loadDelayNs() load delay}. It extends the timeouts and spreads the
 * retries, because thousands of clients that start again would make a busy proxy busier.
 *
 * <p>Used on the client's thread. Only {@link #await} blocks.
 */
public final class RelayLink implements AutoCloseable {
    /** The streams of one duty cycle share one read of an empty socket. */
    private static final long REPEAT_NS = 1_000;

    private static final long STEP_TIMEOUT_FIRST_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long STEP_TIMEOUT_LONGEST_NS = TimeUnit.SECONDS.toNanos(12);
    private static final long RETRY_FIRST_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long RETRY_LONGEST_NS = TimeUnit.SECONDS.toNanos(1);

    /** Longer than an election, or than a busy proxy takes to connect. It doubles with each move that does not help. */
    private static final long OUTAGE_FIRST_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long OUTAGE_SHORTEST_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long OUTAGE_LONGEST_NS = TimeUnit.SECONDS.toNanos(40);

    /** So many searches take a few seconds, in which a load balancer would have chosen a proxy that fits. */
    private static final int MISMATCHES_MIN = 8;

    /** A load balancer that leads back to a stopping proxy so often has no other, and the stop should not be delayed. */
    static final int MOVE_ATTEMPTS_MAX = 5;

    /** A search that takes longer is joined by one among the {@linkplain KnownProxies spares}. */
    private static final long SPARE_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long OUTAGE_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Backoff backoff = new Backoff(RETRY_FIRST_NS, RETRY_LONGEST_NS, RelayLink::randomUpTo);
    private final Heartbeats heartbeats = new Heartbeats();
    private final LinkDelay delay = new LinkDelay();
    private final SleepPlan plan = new SleepPlan();
    private final SocketWait sleeper;
    private final ProxyAddresses addresses;
    private final TlsFiles tlsFiles;
    private final ProxyChoice choice;
    private final Login login;

    private BooleanSupplier isServerMissed = () -> false;
    private RelayConnection connection;
    private KnownProxies known;
    private ProxyAddresses searchOrder;
    private InetSocketAddress current;
    private List<Integer> memberCounts;
    private ProxySearch search;
    private ProxySearch spareSearch;
    private long spareDueNs;
    private boolean isSpareDue;

    /** Whether the client is back at a stopping proxy, because the search has found no other. */
    private boolean isAtStoppingProxy;

    private ProxySearch failedSearch;
    private int failedSearches;
    private int moveAttempts;
    private IOException problem;
    private ProxyHandshake.Greeting greeting;

    /** The secret with which the proxy logs the connection in at the sequencer. */
    private byte[] secret;

    /** The number of searches in a row in which all proxies had other partitions or members. */
    private volatile int mismatches;

    private long stepTimeoutNs = STEP_TIMEOUT_FIRST_NS;
    private long outageFirstNs = OUTAGE_FIRST_NS;
    private long outageMaxNs = OUTAGE_FIRST_NS;
    private long idleNs = System.nanoTime() - REPEAT_NS;
    private long reconnectNs = idleNs;
    private long connectedNs;
    private long checkedNs = idleNs;
    private long servedNs;
    private boolean wasServerMissed;
    private long pastEvents;
    private boolean isIdle;
    private boolean isReturning;
    private boolean isInCycle;
    private boolean isClosed;

    /** Creates a link that connects at its first poll. */
    public RelayLink(final ProxyAddresses addresses, final Login login) {
        this(addresses, login, null);
    }

    /** Creates a link whose client sleeps between duty cycles. The caller closes the sleeper. */
    public RelayLink(final ProxyAddresses addresses, final Login login, final SocketWait sleeper) {
        this(addresses, login, sleeper, new ProxyChoice(addresses.proxies().size(), RelayLink::randomUpTo));
    }

    RelayLink(final ProxyAddresses addresses, final Login login, final SocketWait sleeper, final ProxyChoice choice) {
        JvmFlags.check();
        heartbeats.setWaiting(sleeper == null);
        this.sleeper = sleeper;
        this.addresses = addresses;
        this.known = new KnownProxies(addresses);
        this.searchOrder = known.order();
        this.tlsFiles = new TlsFiles(addresses);
        this.login = login;
        this.choice = choice;
    }

    /** Returns a new link that knows the proxies that this one has learned. The URL's may all be gone. */
    public RelayLink successor() {
        final RelayLink next = new RelayLink(addresses, login, sleeper);
        next.known = known;
        next.updateOrder();
        return next;
    }

    /** Shortens the waits for an unusable proxy, so that a call with this timeout has time left for the next. */
    public RelayLink fitTo(final long timeoutNs) {
        final int count = addresses.proxies().size();
        // A login takes two steps.
        stepTimeoutNs = Math.min(stepTimeoutNs, count == 1 ? timeoutNs : timeoutNs / Math.max(count, 3));
        outageFirstNs = Math.max(OUTAGE_SHORTEST_NS, Math.min(timeoutNs / 2, OUTAGE_FIRST_NS));
        return this;
    }

    /**
     * Waits for the first connection, and closes the link if there is none. It tries every proxy at least once.
     *
     * @throws FencegateException after the timeout, or once every proxy has refused the client
     */
    public RelayLink await(final long timeoutNs) {
        final long startNs = System.nanoTime();
        fitTo(timeoutNs);
        for (poll(); !isConnected(); poll()) {
            final long nowNs = System.nanoTime();
            final boolean isFirstSearch = search != null && failedSearches == 0;
            final long leftNs = timeoutNs - (isFirstSearch ? search.silentNs(nowNs) : nowNs - startNs);
            if (failedSearch != null && !failedSearch.mayPass()
                    || leftNs <= 0
                    || Thread.currentThread().isInterrupted()) {
                close();
                throw failure();
            }
            if (search == null) {
                LockSupport.parkNanos(Math.min(leftNs, backoff.leftNs(nowNs)));
            } else {
                search.await(leftNs);
            }
        }
        return this;
    }

    /** Sets how the link finds out that the client needs a server with which it has no session. */
    public void watch(final BooleanSupplier isMissed) {
        isServerMissed = isMissed;
    }

    /** Sends, receives and reconnects, and returns the work count. */
    public int poll() {
        if (isClosed || isInCycle) {
            return 0;
        }
        final long nowNs = System.nanoTime();
        if (nowNs - idleNs < REPEAT_NS) {
            return 0;
        }
        final int workCount = connection == null ? 0 : connection.poll(nowNs);
        delay.decay(nowNs);
        takeHosts();
        supervise(nowNs);
        superviseSpares(nowNs);
        if (workCount == 0) {
            idleNs = System.nanoTime();
        }
        return workCount;
    }

    /** Runs a duty cycle of the client with one read and one write of the socket, and returns the work count. */
    public int cycle(final IntSupplier client) {
        plan.start();
        if (isInCycle) {
            // The enclosing call reads and writes.
            return client.getAsInt();
        }
        final int workCount = poll();
        try {
            setInCycle(true);
            return workCount + client.getAsInt();
        } finally {
            setInCycle(false);
        }
    }

    private void setInCycle(final boolean value) {
        isInCycle = value;
        if (connection != null) {
            connection.setBatching(value);
        }
    }

    /** Sends any delayed output, and makes a caller's wait watch the socket. Returns false if there is no connection. */
    boolean flushAndWatch(final SocketWait wait) {
        if (isConnected()) {
            connection.flushAndWatch(wait);
        }
        return isConnected();
    }

    public SleepPlan plan() {
        return plan;
    }

    /**
     * Prepares the sleeper after a {@link #cycle}, on the sleeper's thread, and returns how long it may sleep.
     *
     * @param quietNs the time since {@link #events()} has changed
     */
    public long prepareSleep(final long nowNs, final long quietNs) {
        isIdle = !plan.hasCaller();
        if (isConnected()) {
            plan.wakeWithin(connection.prepareSleep(nowNs));
        } else if (search == null && !isClosed) {
            reconnectNs = isIdle ? reconnectNs : nowNs;
            plan.wakeWithin(Math.max(reconnectNs - nowNs, backoff.leftNs(nowNs)));
        }
        if (connection == null && isIdle && loadDelayNs() > 0) {
            plan.dropTick();
            plan.wakeWithin(loadDelayNs());
        } else if (!isConnected() || wasServerMissed || isServerMissed.getAsBoolean()) {
            plan.onPending();
        }
        if (isSpareDue && spareSearch == null) {
            plan.wakeWithin(spareDueNs - nowNs);
        }
        return plan.end(nowNs, quietNs, loadDelayNs());
    }

    /** Returns a count that changes whenever a stream or the connection does something. */
    public long events() {
        return pastEvents + (connection == null ? 0 : connection.events);
    }

    /** Sets whether the client waits for a grant, an event or a record. It then exchanges more heartbeats. */
    public void setWaiting(final boolean isWaiting) {
        heartbeats.setWaiting(isWaiting);
    }

    /** Returns how much longer responses may take because of the proxy's load. It is 0 with few clients. */
    public long loadDelayNs() {
        return heartbeats.loadDelayNs();
    }

    /** Returns how long the network may delay one response. Thread-safe. */
    public long linkDelayNs() {
        return delay.delayNs();
    }

    /** Returns how long the network may delay a call that first has to start its sessions. Thread-safe. */
    public long exchangeDelayNs() {
        return delay.exchangeDelayNs();
    }

    /** Returns whether the client has just moved to its preferred proxy, which clients do one by one. */
    public boolean hasJustReturned(final long nowNs) {
        return isReturning && nowNs - connectedNs < RETRY_LONGEST_NS;
    }

    /** Limits the load delay to what the client's TTLs and timeouts leave room for. */
    public void limitLoadDelay(final long maxNs) {
        heartbeats.limitLoadDelay(maxNs);
    }

    private static long randomUpTo(final long bound) {
        return ThreadLocalRandom.current().nextLong(bound + 1);
    }

    private void replaceConnection(final RelayConnection replacement) {
        pastEvents = events() + 1;
        connection = replacement;
    }

    private void takeHosts() {
        if (connection != null && connection.topology != null) {
            if (connection.memberCounts.size() == memberCounts.size()) {
                memberCounts = connection.memberCounts;
            }
            known.onTopology(connection.topology);
            connection.topology = null;
            updateOrder();
        }
    }

    private void updateOrder() {
        if (searchOrder != known.order()) {
            searchOrder = known.order();
            choice.onReordered(
                    searchOrder.proxies().size(),
                    current == null ? -1 : searchOrder.proxies().indexOf(current));
        }
    }

    private void superviseSpares(final long nowNs) {
        if (spareSearch == null && isSpareDue && nowNs - spareDueNs >= 0) {
            isSpareDue = false;
            final ProxyAddresses spares = known.spares();
            if (!spares.proxies().isEmpty() && (needsProxy() || isAtStoppingProxy || isServerMissed.getAsBoolean())) {
                spareSearch = newSearch(spares, 0);
            }
        } else if (spareSearch != null && spareSearch.isDone()) {
            final ProxySearch ended = spareSearch;
            spareSearch = null;
            if (ended.refusal() != null) {
                login.secrets().onRefused(ended.secret());
            }
            if (ended.socket() == null || isConnected() && isCurrent(ended)) {
                ended.cancel();
                return;
            }
            cancelSearch();
            isReturning = false;
            if (isAtStoppingProxy) {
                moveTo(ended, nowNs);
            } else {
                onSearchEnded(ended, nowNs);
            }
        }
    }

    private void supervise(final long nowNs) {
        if (connection != null && connection.loss() != null) {
            onLost(nowNs);
        }
        if (search == null) {
            if ((needsProxy() || isOutageLong(nowNs)) && backoff.mayTry(nowNs) && nowNs - reconnectNs >= 0) {
                startSearch(searchOrder, choice.first(!needsProxy(), loadDelayNs()));
            } else if (connection != null && isIdle && choice.takeReturn(nowNs, loadDelayNs())) {
                startSearch(searchOrder.onlyFirst(), 0);
            }
        } else if (search.isDone()) {
            final ProxySearch ended = search;
            search = null;
            if (!isReturning) {
                onSearchEnded(ended, nowNs);
            } else if (ended.socket() != null && ended.greeting().isReady() && isIdle) {
                moveTo(ended, nowNs);
            } else {
                ended.cancel();
            }
        }
    }

    private boolean needsProxy() {
        return connection == null || connection.isAskedToMove;
    }

    private void onLost(final long nowNs) {
        problem = new IOException("lost the proxy: " + connection.loss().getMessage());
        replaceConnection(null);
        if (isReturning) {
            cancelSearch();
        }
        if (nowNs - connectedNs > RETRY_LONGEST_NS) {
            backoff.onSuccess();
        }
        backoff.onFailure(nowNs + randomUpTo(loadDelayNs() / 16));
        reconnectNs = nowNs + plan.reconnectDelayNs(nowNs, loadDelayNs());
    }

    private void startSearch(final ProxyAddresses proxies, final int first) {
        isReturning = proxies != searchOrder;
        search = newSearch(proxies, first);
        if (!isReturning && !isSpareDue) {
            isSpareDue = true;
            spareDueNs = System.nanoTime() + SPARE_DELAY_NS + loadDelayNs() / 2;
        }
    }

    private ProxySearch newSearch(final ProxyAddresses proxies, final int first) {
        final long nowNs = System.nanoTime();
        return new ProxySearch(proxies, login, first, memberCounts, stepTimeoutNs, loadDelayNs(), sleeper)
                .secureWith(tlsFiles)
                .allowResize(known.hasCluster())
                .start(nowNs + Math.min(plan.untilRenewalNs(nowNs), isIdle ? Heartbeats.IDLE_INTERVAL_NS : 0));
    }

    boolean isOutageLong(final long nowNs) {
        if (nowNs - checkedNs < OUTAGE_CHECK_NS) {
            return false;
        }
        // The time for which this process was not polling is no outage.
        servedNs += Math.max(0, nowNs - checkedNs - PatientClock.STEP_MAX_NS);
        checkedNs = nowNs;
        final boolean isMissed = isServerMissed.getAsBoolean();
        if (!isMissed || !wasServerMissed) {
            // In a long election all clients miss the server, and must not all connect to another proxy at once.
            servedNs = nowNs + loadDelayNs() + randomUpTo(loadDelayNs());
            outageMaxNs = Math.min(outageFirstNs + heartbeats.announcedDelayNs(), OUTAGE_FIRST_NS);
        }
        wasServerMissed = isMissed;
        return nowNs - servedNs > Math.max(outageMaxNs, outageMaxNs / 2 + exchangeDelayNs());
    }

    private void onSearchEnded(final ProxySearch ended, final long nowNs) {
        final boolean hasConnection = isConnected();
        checkedNs = nowNs;
        servedNs = nowNs + loadDelayNs();
        if (hasConnection) {
            outageMaxNs = Math.min(2 * outageMaxNs, OUTAGE_LONGEST_NS);
        }
        mismatches = ended.socket() == null && ended.areAllDifferent() && !hasConnection ? mismatches + 1 : 0;
        if (ended.socket() == null) {
            if (ended.refusal() != null) {
                login.secrets().onRefused(ended.secret());
            }
            spareDueNs = nowNs;
            stepTimeoutNs = Math.min(2 * stepTimeoutNs, STEP_TIMEOUT_LONGEST_NS);
            backoff.onFailure(nowNs + randomUpTo(loadDelayNs() / 2));
            if (!hasConnection) {
                failedSearch = ended;
                failedSearches++;
                problem = new IOException(ended.problems());
            }
        } else if (!needsProxy() && (isCurrent(ended) || !isServerMissed.getAsBoolean())) {
            ended.cancel();
        } else if (hasConnection && isCurrent(ended) && ++moveAttempts < MOVE_ATTEMPTS_MAX) {
            // The stopping proxy would not ask a new connection to move.
            ended.cancel();
            startSearch(searchOrder, (ended.index() + 1) % searchOrder.proxies().size());
        } else {
            moveTo(ended, nowNs);
        }
    }

    private boolean isCurrent(final ProxySearch found) {
        return found.greeting().instanceId().equals(greeting.instanceId());
    }

    private void moveTo(final ProxySearch found, final long nowNs) {
        isAtStoppingProxy = isConnected() && connection.isAskedToMove && isCurrent(found);
        if (!isAtStoppingProxy) {
            cancelSpareSearch();
        }
        disconnect("the client has moved to another proxy");
        replaceConnection(new RelayConnection(found.socket(), heartbeats, delay, sleeper));
        delay.onConnected(found.greeting().roundTripNs(), nowNs);
        moveAttempts = 0;
        connectedNs = nowNs;
        greeting = found.greeting();
        memberCounts = greeting.memberCounts();
        secret = found.secret();
        login.secrets().onAccepted(secret, LoginPlace.SEQUENCER);
        current = found.addresses().proxies().get(found.index());
        known.onConnected(current);
        updateOrder();
        choice.onConnected(
                found.addresses() == searchOrder
                        ? found.index()
                        : searchOrder.proxies().indexOf(current),
                nowNs);
        stepTimeoutNs = STEP_TIMEOUT_FIRST_NS;
        failedSearch = null;
        problem = null;
    }

    /** Reconnects if there is another secret than the connection's, which the sequencer has refused. */
    public void onSecretRefused() {
        login.secrets().onRefused(secret);
        if (login.secrets().next() != secret) {
            disconnect("the client logs in with another secret");
        }
    }

    public boolean isConnected() {
        return connection != null && connection.loss() == null;
    }

    /**
     * Polls, and returns whether a stream can be opened.
     *
     * @throws IllegalStateException if the link is closed
     */
    public boolean checkConnection() {
        if (isClosed) {
            throw new IllegalStateException("The client is closed.");
        }
        poll();
        return isConnected();
    }

    /** Opens a stream, which requires {@link #isConnected()}. The sequencer's partition and member are 0. */
    public RelayStream open(final StreamKind kind, final int partition, final int member) {
        return connection.open(kind, partition, member);
    }

    /** Returns the number of gateway members of each partition, or null before the first connection. */
    public List<Integer> memberCounts() {
        return memberCounts;
    }

    /** Returns whether all proxies now have other partitions or members, so that only a new link can connect. Thread-safe. */
    public boolean isOutdated() {
        return mismatches >= MISMATCHES_MIN;
    }

    /** Returns the number of searches that have left the link without a connection. */
    public int failedSearches() {
        return failedSearches;
    }

    /** Returns why a proxy has refused the login, or null. */
    public LoginRefusal refusal() {
        return failedSearch == null ? null : failedSearch.refusal();
    }

    /** Returns why there is no connection, or null if there is one or no attempt has ended. */
    public IOException problem() {
        return problem;
    }

    /** Returns the exception for a call that has found no connection. */
    public FencegateException failure() {
        if (refusal() != null) {
            return new LoginRefusedException(refusal(), login.principal().name(), "refusedBy=proxy url=" + addresses);
        }
        return new NotReachableException(
                "Cannot connect through a proxy: unreachable=proxy url=" + addresses + ". "
                        + (problem == null ? "None has responded in time" : problem.getMessage()) + ".",
                null);
    }

    public ProxyAddresses addresses() {
        return addresses;
    }

    private void disconnect(final String reason) {
        if (connection != null) {
            connection.setBatching(false);
            connection.flush();
            connection.lose(new IOException(reason));
        }
    }

    @Override
    public void close() {
        isClosed = true;
        disconnect("the client is closed");
        cancelSearch();
        cancelSpareSearch();
    }

    private void cancelSpareSearch() {
        isSpareDue = false;
        if (spareSearch != null) {
            spareSearch.cancel();
            spareSearch = null;
        }
    }

    private void cancelSearch() {
        if (search != null) {
            search.cancel();
            search = null;
        }
    }
}
