package io.fencegate.client.gateway;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.leader.LeaderSearch;
import io.fencegate.client.session.leader.MemberPort;
import io.fencegate.core.grant.Verdict;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/**
 * Runs a {@link LeaderSearch} over sessions with the members of a replicated gateway, and returns the first session
 * that becomes active.
 *
 * <p>Used on the client's thread. Nothing blocks.
 */
public final class LeaderFinder implements AutoCloseable {
    /** Through a proxy, the pause between two Hellos grows by this part of the search's age, up to a limit. */
    private static final int AGE_DIVISOR = 32;

    private static final long AGE_PAUSE_MAX_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The pause also gets this part of the load delay. It is random, so that the clients of a proxy ask at different times. */
    private final double loadShare = ThreadLocalRandom.current().nextDouble(0.125, 0.25);

    private final Supplier<Aeron> driver;
    private final GatewayPlace gateway;
    private final List<GatewayPlace> members;
    private final long clientId;
    private final String label;
    private final GatewaySession[] sessions;
    private final LeaderSearch search;
    private long urgentSinceNs;
    private long sessionCount;
    private int leader = LeaderSearch.NONE;

    /**
     * Creates a finder without connections.
     *
     * @param driver supplies the Aeron client, or null while there is none
     * @param gateway the address that lists the members
     * @param label the client's label; an empty one is not sent
     */
    public LeaderFinder(
            final Supplier<Aeron> driver,
            final GatewayPlace gateway,
            final long clientId,
            final String label,
            final CallTimes times) {
        this.driver = driver;
        this.gateway = gateway;
        this.members = gateway.members();
        this.clientId = clientId;
        this.label = label;
        sessions = new GatewaySession[members.size()];
        search = new LeaderSearch(
                members.stream().map(GatewayPlace::endpoint).toList(),
                times,
                bound -> ThreadLocalRandom.current().nextLong(bound + 1),
                new Connections());
    }

    /** Returns a new finder, or null for a single gateway. */
    public static LeaderFinder ifReplicated(
            final Supplier<Aeron> driver,
            final GatewayPlace gateway,
            final long clientId,
            final String label,
            final CallTimes times) {
        return gateway.members().isEmpty() ? null : new LeaderFinder(driver, gateway, clientId, label, times);
    }

    /** Returns the number of the last session. */
    long sessionCount() {
        return sessionCount;
    }

    /** Numbers the sessions above a link's earlier ones, because writers tell sessions apart by their numbers. */
    void continueAfter(final long earlierCount) {
        sessionCount = earlierCount;
    }

    /**
     * Starts or continues the search.
     *
     * @param isConnected whether the caller is still connected to the last leader, which the search then skips
     * @param isUrgent see {@link LeaderSearch#work}
     * @return the active session with the leader, which the caller must close, or null
     */
    public GatewaySession poll(final long nowNs, final boolean isConnected, final boolean isUrgent) {
        for (int member = 0; member < sessions.length; member++) {
            final GatewaySession session = sessions[member];
            if (session == null) {
                continue;
            }
            final boolean wasConnecting = session.isConnecting();
            session.poll(System.nanoTime());
            if (wasConnecting && !session.isConnecting()) {
                search.onConnected(member, nowNs);
            }
            if (session.isActive()) {
                sessions[member] = null;
                leader = member;
                search.stop();
                return session;
            }
            if (session.isLost()) {
                search.onLost(member, session.refusal(), nowNs);
            } else if (session.isNotLeading()) {
                search.onNotLeading(member, nowNs);
            }
        }
        final int current = isConnected ? leader : LeaderSearch.NONE;
        if (gateway.relayed() == null) {
            if (isUrgent || !isConnected) {
                gateway.onMissed();
            }
            search.slowDown(0, gateway.startDelayNs());
            search.work(nowNs, current, isUrgent);
        } else {
            searchThrough(gateway.relayed().link(), nowNs, current, isUrgent);
        }
        return null;
    }

    private void searchThrough(final RelayLink link, final long nowNs, final int current, final boolean isUrgent) {
        if (!search.isRunning() || !isUrgent) {
            urgentSinceNs = nowNs;
        }
        final long loadPauseNs = isUrgent ? (long) (link.loadDelayNs() * loadShare) : link.loadDelayNs();
        search.slowDown(
                loadPauseNs + Math.min((nowNs - urgentSinceNs) / AGE_DIVISOR, AGE_PAUSE_MAX_NS),
                gateway.startDelayNs());
        search.work(nowNs, current, isUrgent);
        link.plan().onPending();
        if (link.isConnected()) {
            link.plan().wakeWithin(search.quietNs());
        }
    }

    /** Returns the member that was found last. */
    public GatewayPlace leader() {
        return members.get(leader);
    }

    /** Returns whether this search has reached the last leader, which has not denied that it leads. */
    public boolean reachesLeader() {
        final GatewaySession session = leader == LeaderSearch.NONE ? null : sessions[leader];
        return session != null && !session.isConnecting() && !session.isNotLeading();
    }

    boolean isLoggingIn() {
        return Arrays.stream(sessions).anyMatch(session -> session != null && session.isLoggingIn());
    }

    /** Returns whether a search is in progress. */
    public boolean isSearching() {
        return search.isRunning();
    }

    /** Returns {@link LeaderSearch#majorityRefusal()}, or null while the secret may be in a rotation. */
    public Verdict refusal() {
        final Verdict refusal = search.majorityRefusal();
        return gateway.toleratesRefusal(refusal) ? null : refusal;
    }

    /** Returns a sentence to append to the details of a timeout; empty if no search is in progress. */
    public String report() {
        return search.isRunning() ? ". " + search.report() : "";
    }

    /** Stops the search and closes its connections. A later poll starts a new one. */
    @Override
    public void close() {
        search.stop();
    }

    private final class Connections implements MemberPort {
        @Override
        public boolean connect(final int member) {
            try {
                final SessionChannel.Factory channels =
                        SessionChannel.to(members.get(member), StreamKind.WRITES, driver);
                if (channels != null) {
                    sessions[member] = new GatewaySession(channels, true, clientId, ++sessionCount, label);
                }
                return channels != null;
            } catch (final AeronException | IllegalStateException driverLost) {
                return false;
            }
        }

        @Override
        public void repeatHello(final int member) {
            sessions[member].repeatHello();
        }

        @Override
        public void disconnect(final int member) {
            CloseHelper.close(sessions[member]);
            sessions[member] = null;
        }
    }
}
