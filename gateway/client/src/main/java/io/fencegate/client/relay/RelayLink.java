package io.fencegate.client.relay;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.link.JvmFlags;
import io.fencegate.client.login.Login;
import io.fencegate.client.session.Backoff;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.core.login.LoginRefusal;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Keeps a client connected to one of its proxies. It moves to the next when the connection breaks or is silent, and when
 * the client has lacked a server for a while, because that proxy may be cut off.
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

    private static final long OUTAGE_LONGEST_NS = TimeUnit.SECONDS.toNanos(40);

    /** So many searches take a few seconds, in which a load balancer would have chosen a proxy that fits. */
    private static final int MISMATCHES_MIN = 8;

    private static final long OUTAGE_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long AWAIT_POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Backoff backoff = new Backoff(
            RETRY_FIRST_NS,
            RETRY_LONGEST_NS,
            bound -> ThreadLocalRandom.current().nextLong(bound + 1));
    private final ProxyAddresses addresses;
    private final Login login;

    private BooleanSupplier isServerMissed = () -> false;
    private RelayConnection connection;
    private ProxySearch search;
    private ProxySearch failedSearch;
    private int failedSearches;
    private IOException problem;
    private ProxyHandshake.Greeting greeting;

    /** The secret with which the proxy logs the connection in at the sequencer. */
    private byte[] secret;

    /** The number of searches in a row in which all proxies had other partitions or members. */
    private volatile int mismatches;

    private int next;
    private long stepTimeoutNs = STEP_TIMEOUT_FIRST_NS;
    private long outageMaxNs = OUTAGE_FIRST_NS;
    private long idleNs = System.nanoTime() - REPEAT_NS;
    private long connectedNs;
    private long checkedNs = idleNs;
    private long servedNs;
    private boolean isClosed;

    /** Creates a link that connects at its first poll. */
    public RelayLink(final ProxyAddresses addresses, final Login login) {
        JvmFlags.check();
        this.addresses = addresses;
        this.login = login;
    }

    /**
     * Waits for the first connection, and closes the link if there is none.
     *
     * @throws FencegateException after the timeout, or once every proxy has refused the client
     */
    public RelayLink await(final long timeoutNs) {
        final long startNs = System.nanoTime();
        // A silent proxy must leave time for the next.
        stepTimeoutNs = Math.min(stepTimeoutNs, timeoutNs / addresses.proxies().size());
        for (poll(); !isConnected(); poll()) {
            if (failedSearch != null && !failedSearch.mayPass()
                    || System.nanoTime() - startNs >= timeoutNs
                    || Thread.currentThread().isInterrupted()) {
                close();
                throw failure();
            }
            LockSupport.parkNanos(AWAIT_POLL_NS);
        }
        return this;
    }

    /** Sets how the link finds out that the client needs a server with which it has no session. */
    public void watch(final BooleanSupplier isMissed) {
        isServerMissed = isMissed;
    }

    /** Sends, receives and reconnects, and returns the work count. */
    public int poll() {
        final long nowNs = System.nanoTime();
        if (isClosed || nowNs - idleNs < REPEAT_NS) {
            return 0;
        }
        final int workCount = connection == null ? 0 : connection.poll(nowNs);
        supervise(nowNs);
        if (workCount == 0) {
            idleNs = System.nanoTime();
        }
        return workCount;
    }

    private void supervise(final long nowNs) {
        if (connection != null && connection.loss() != null) {
            problem = new IOException("lost the proxy: " + connection.loss().getMessage());
            connection = null;
            if (nowNs - connectedNs > RETRY_LONGEST_NS) {
                backoff.onSuccess();
            }
            backoff.onFailure(nowNs);
        }
        if (search == null) {
            if ((connection == null || isOutageLong(nowNs)) && backoff.mayTry(nowNs)) {
                search = new ProxySearch(addresses, login, next, memberCounts(), stepTimeoutNs);
            }
        } else if (search.isDone()) {
            final ProxySearch ended = search;
            search = null;
            onSearchEnded(ended, nowNs);
        }
    }

    private boolean isOutageLong(final long nowNs) {
        if (nowNs - checkedNs < OUTAGE_CHECK_NS) {
            return false;
        }
        // The time for which this process was not polling is no outage.
        servedNs += Math.max(0, nowNs - checkedNs - 2 * OUTAGE_CHECK_NS);
        checkedNs = nowNs;
        if (!isServerMissed.getAsBoolean()) {
            servedNs = nowNs;
            outageMaxNs = OUTAGE_FIRST_NS;
        }
        return nowNs - servedNs > outageMaxNs;
    }

    private void onSearchEnded(final ProxySearch ended, final long nowNs) {
        final boolean hasConnection = isConnected();
        checkedNs = nowNs;
        servedNs = nowNs;
        if (hasConnection) {
            outageMaxNs = Math.min(2 * outageMaxNs, OUTAGE_LONGEST_NS);
        }
        mismatches = ended.socket() == null && ended.areAllDifferent() && !hasConnection ? mismatches + 1 : 0;
        if (ended.socket() == null) {
            if (ended.refusal() != null) {
                login.secrets().onRefused(ended.secret());
            }
            stepTimeoutNs = Math.min(2 * stepTimeoutNs, STEP_TIMEOUT_LONGEST_NS);
            backoff.onFailure(nowNs);
            if (!hasConnection) {
                failedSearch = ended;
                failedSearches++;
                problem = new IOException(ended.problems());
            }
        } else if (hasConnection && (ended.greeting().equals(greeting) || !isServerMissed.getAsBoolean())) {
            ended.cancel();
        } else {
            disconnect("the client has moved to another proxy");
            connection = new RelayConnection(ended.socket());
            connectedNs = nowNs;
            greeting = ended.greeting();
            secret = ended.secret();
            login.secrets().onAccepted(secret, LoginPlace.SEQUENCER);
            next = (ended.index() + 1) % addresses.proxies().size();
            stepTimeoutNs = STEP_TIMEOUT_FIRST_NS;
            failedSearch = null;
            problem = null;
        }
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
        return greeting == null ? null : greeting.memberCounts();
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
            connection.flush();
            connection.lose(new IOException(reason));
        }
    }

    @Override
    public void close() {
        isClosed = true;
        disconnect("the client is closed");
        if (search != null) {
            search.cancel();
            search = null;
        }
    }
}
