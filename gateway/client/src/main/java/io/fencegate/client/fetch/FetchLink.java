package io.fencegate.client.fetch;

import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.fencegate.client.gateway.GatewayLink;
import io.fencegate.client.gateway.GatewayPlace;
import io.fencegate.client.gateway.GatewaySession;
import io.fencegate.client.gateway.LeaderFinder;
import io.fencegate.client.gateway.SessionChannel;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.link.ResponseSignal;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.client.session.Backoff;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.PatientClock;
import io.fencegate.client.session.RetryTimer;
import io.fencegate.client.session.leader.LeaderSearch;
import io.fencegate.client.session.leader.SilenceTimer;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.core.grant.Verdict;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Carries all of a client's reads, follows and listings to one gateway over one connection. It connects at first use,
 * reconnects with backoff for as long as it has requests, and follows the leader of a replicated gateway. A
 * replay runs in the same way, as the only request of another link.
 *
 * <p>Used on the client's thread. Nothing blocks, and the cost of a poll does not grow with the number of idle follows.
 */
public final class FetchLink implements AutoCloseable {
    private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(FetchCursor.WAIT_MS);
    private static final long RETRY_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(10);

    /** Two of the longest responses, at Aeron's default MTU. */
    private static final int FRAGMENT_LIMIT = 100;

    private final Set<LinkRequest> requests = new LinkedHashSet<>();
    private final Queue<LinkRequest> due = new ArrayDeque<>();
    private final Queue<LinkRequest> delayed = new ArrayDeque<>();
    private final Long2ObjectHashMap<LinkRequest> inFlight = new Long2ObjectHashMap<>();
    private final PatientClock clock = new PatientClock(System.nanoTime());
    private final SilenceTimer silence = new SilenceTimer();
    private final Responses listener;
    private final Supplier<Aeron> driver;
    private final ClientThread thread;
    private final ResponseSignal signal;
    private final GatewayLink.Settings settings;
    private final Backoff backoff;
    private final RetryTimer timeout;

    /** Null for a single gateway. */
    private LeaderFinder finder;

    private GatewayPlace gateway;
    private FetchConnection connection;
    private String lossReason = "reply=none";
    private long nowNs;
    private long usedNs;
    private long servedNs;
    private long delayedNs;
    private long correlationId;
    private long responses;

    /** The number of requests in flight that the gateway may not hold. */
    private int immediateCount;

    private boolean isTimeoutStale;

    /** A leader may only be slow to commit, so its connection is kept until a search that includes it has a result. */
    private boolean isOverdue;

    /** Until the first response only one request is sent, because the gateway may demand a login. */
    private boolean isEstablished;

    /** {@code stream} is the only request of the link, or null for a link that reads and listings share. */
    FetchLink(
            final GatewayPlace gateway,
            final GatewayLink.Settings settings,
            final Supplier<Aeron> driver,
            final ClientThread thread,
            final ResponseSignal signal,
            final StreamRequest stream) {
        final CallTimes times = settings.times();
        this.listener = stream == null ? new Responses() : new StreamResponses(stream);
        this.driver = driver;
        this.thread = thread;
        this.signal = signal;
        this.gateway = gateway;
        this.settings = settings;
        backoff = times.newBackoff(bound -> ThreadLocalRandom.current().nextLong(bound + 1));
        timeout = times.newRetryTimer();
        finder = LeaderFinder.ifReplicated(driver, gateway, settings.clientId(), "", times);
    }

    /** Returns another link to the same gateway, which the caller polls and closes. */
    FetchLink another() {
        return new FetchLink(gateway, settings, driver, thread, signal, null);
    }

    /** Starts a stream on a new link to the same gateway, which the caller polls and closes. */
    FetchLink open(final StreamRequest stream) {
        final FetchLink link = new FetchLink(gateway, settings, driver, thread, signal, stream);
        link.add(stream);
        return link;
    }

    /** Starts or continues a request. It leaves the link when it ends or is detached. */
    public void add(final LinkRequest request) {
        request.detach();
        if (!request.isEnded()) {
            requests.add(request);
            request.link = this;
            request.isQueued = false;
            request.onConnectionLost();
            schedule(request);
        }
    }

    void remove(final LinkRequest request) {
        requests.remove(request);
        request.link = null;
        usedNs = clock.advance(System.nanoTime());
        if (connection == null && requests.isEmpty()) {
            due.clear();
            CloseHelper.close(finder);
        }
    }

    void sendSoon(final LinkRequest request) {
        final boolean isOutermost = thread.enter();
        try {
            schedule(request);
            send();
        } finally {
            thread.exit(isOutermost);
        }
    }

    private void schedule(final LinkRequest request) {
        if (!request.isQueued && request.wantsRequest()) {
            due.add(request);
            request.isQueued = true;
        }
    }

    /** Runs a duty cycle, and returns the work count. */
    public int poll() {
        return poll(FRAGMENT_LIMIT);
    }

    /** Only receives, and at most one fragment, so that the reader of a stream can stop after any record. */
    public int receiveOne() {
        return connection == null ? 0 : connection.poll(1);
    }

    /** Like {@link #poll()}, for at most this many fragments. */
    public int poll(final int fragmentLimit) {
        final GatewayPlace current = gateway.current();
        if (current != gateway) {
            moveTo(current);
        }
        // A follow would wait for good. The callers report a login that has never worked.
        if (responses > 0 && !requests.isEmpty() && gateway.isRefusedByProxy()) {
            failAll(Verdict.WRONG_CREDENTIALS);
        }
        if (connection == null) {
            return requests.isEmpty() ? 0 : reconnect();
        }
        final int sent = send();
        final int fragments = connection.poll(fragmentLimit);
        // On a slow link, one response can take longer than an attempt.
        isTimeoutStale |= isEstablished && fragments > 0;
        nowNs = clock.advance(System.nanoTime());
        if (!delayed.isEmpty() && nowNs - delayedNs >= RETRY_DELAY_NS) {
            delayedNs = nowNs;
            due.addAll(delayed);
            delayed.clear();
        }
        gateway.pollWithin(delayed.isEmpty() ? PatientClock.STEP_MAX_NS : RETRY_DELAY_NS);
        superviseConnection();
        if (connection.isLost()) {
            drop();
        } else if (finder != null) {
            watchOtherMembers();
        }
        return sent + fragments;
    }

    private void moveTo(final GatewayPlace current) {
        if (connection != null && !current.keepsSessionsOf(gateway)) {
            connection.lose("replaced=hosts");
            drop();
        }
        CloseHelper.close(finder);
        gateway = current;
        finder = LeaderFinder.ifReplicated(driver, gateway, settings.clientId(), "", settings.times());
        backoff.onSuccess();
        timeout.onAnswered();
    }

    private void superviseConnection() {
        if (!isEstablished && finder == null) {
            gateway.onMissed();
        }
        if (isTimeoutStale) {
            isTimeoutStale = false;
            timeout.next(nowNs + (immediateCount == 0 && isEstablished ? WAIT_NS : 0));
        }
        final boolean isLate =
                (!isEstablished || !inFlight.isEmpty() || !due.isEmpty()) && timeout.isLate(nowNs - delayNs());
        if (isOverdue && !isLate) {
            CloseHelper.close(finder);
        }
        isOverdue = isLate;
        if (isLate && (finder == null || finder.refusal() != null)) {
            connection.lose("timedOut=fetch");
        } else if (requests.isEmpty() && nowNs - usedNs > IDLE_NS) {
            connection.lose("closed=idle");
        } else if (isEstablished && inFlight.isEmpty() && due.isEmpty()) {
            isTimeoutStale = true;
        }
    }

    private long delayNs() {
        return isEstablished ? gateway.loadDelayNs() + gateway.linkDelayNs() : gateway.startDelayNs();
    }

    private int send() {
        int count = 0;
        while (!due.isEmpty() && connection != null && (isEstablished || inFlight.isEmpty()) && connection.canSend()) {
            final LinkRequest request = due.peek();
            if (request.link == this && request.wantsRequest()) {
                request.isLongPoll = request.encode(connection, correlationId + 1);
                if (!connection.offer()) {
                    break;
                }
                onSent(request);
                count++;
            }
            due.remove().isQueued = false;
        }
        return count;
    }

    private void onSent(final LinkRequest request) {
        isTimeoutStale |= isEstablished && (inFlight.isEmpty() || !request.isLongPoll && immediateCount == 0);
        immediateCount += request.isLongPoll ? 0 : 1;
        inFlight.put(++correlationId, request);
        request.onSent();
    }

    private int reconnect() {
        nowNs = clock.advance(System.nanoTime());
        if (!backoff.mayTry(nowNs)) {
            return 0;
        }
        if (finder == null) {
            gateway.onMissed();
            return connect(gateway);
        }
        if (findsLeader(false)) {
            return connect(finder.leader());
        }
        if (finder.refusal() != null) {
            failAll(finder.refusal());
            backoff.onFailure(nowNs);
        }
        return 0;
    }

    private boolean findsLeader(final boolean isConnected) {
        final GatewaySession welcomed = finder.poll(nowNs, isConnected, !isEstablished || immediateCount > 0);
        CloseHelper.close(welcomed);
        return welcomed != null;
    }

    /**
     * A dead leader looks like one without new records, so the first silence starts a search of the other members. It
     * continues when records arrive again, or a slow stream would open new connections for each record.
     */
    private void watchOtherMembers() {
        if (requests.isEmpty()) {
            finder.close();
            silence.reset();
        } else if ((finder.isSearching() || silence.isSilent(nowNs, true, responses)) && findsLeader(!isOverdue)) {
            connection.lose("replaced=leader");
            drop();
            connect(finder.leader());
        }
    }

    private int connect(final GatewayPlace member) {
        try {
            final SessionChannel.Factory channels = SessionChannel.to(member, StreamKind.READS, driver);
            if (channels == null) {
                return 0;
            }
            connection = new FetchConnection(channels, listener, signal);
            silence.reset();
            isTimeoutStale = true;
        } catch (final AeronException | IllegalStateException driverLost) {
            lossReason = "unreachable=mediaDriver";
            backoff.onFailure(nowNs);
        }
        return 1;
    }

    private void drop() {
        inFlight.values().forEach(request -> request.isRetrying = true);
        lossReason = connection.lossReason();
        connection.close();
        connection = null;
        listener.onDropped();
        backoff.onFailure(nowNs);
        restartRequests();
        if (requests.isEmpty()) {
            CloseHelper.close(finder);
        }
    }

    private void restartRequests() {
        isEstablished = false;
        immediateCount = 0;
        inFlight.clear();
        due.clear();
        delayed.clear();
        for (final LinkRequest request : requests) {
            request.isQueued = false;
            request.onConnectionLost();
            schedule(request);
        }
    }

    private void failAll(final Verdict verdict) {
        for (final LinkRequest request : List.copyOf(requests)) {
            request.fail(verdict);
            remove(request);
            request.onProgress();
        }
    }

    void onStreamAccepted() {
        take(correlationId);
    }

    void lose(final String reason) {
        connection.lose(reason);
    }

    boolean mayPassElsewhere(final Verdict refusal) {
        return refusal == Verdict.RECOVERING && finder != null || gateway.toleratesRefusal(refusal);
    }

    /** Returns the request to which a response belongs, or null. */
    private LinkRequest take(final long id) {
        return take(id, true);
    }

    /** The request stays in flight until its last response. */
    private LinkRequest take(final long id, final boolean isLast) {
        final LinkRequest request = isLast ? inFlight.remove(id) : inFlight.get(id);
        if (request != null) {
            immediateCount -= isLast && !request.isLongPoll ? 1 : 0;
            isEstablished = true;
            isTimeoutStale = true;
            timeout.onAnswered();
            responses++;
        }
        return request;
    }

    /** Returns the time since the last response. Those to follows at their tails do not count, as they never end. */
    long unservedNs() {
        return isEstablished ? nowNs - servedNs : Long.MAX_VALUE;
    }

    boolean hasRequests() {
        return !requests.isEmpty();
    }

    /** Returns whether the next response will end a sleep on the signal. */
    boolean isSignalled() {
        return connection != null && connection.isSignalled();
    }

    boolean isMissed() {
        final boolean isOnlySlow = isOverdue && finder != null && finder.reachesLeader();
        return (!isEstablished || isOverdue) && !isOnlySlow && !requests.isEmpty();
    }

    /** Returns why there may be no response, to append to the details of a timeout. */
    String outage() {
        return finder != null && (!isEstablished || isOverdue)
                ? " " + lossReason + finder.report()
                : (gateway.endpoint() == null ? " " : " endpoint=" + gateway.endpoint() + " ") + lossReason;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(finder, connection);
        connection = null;
        requests.forEach(request -> request.link = null);
        requests.clear();
    }

    /** Routes each response to its request. */
    private class Responses implements FetchAdapter.Listener {
        @Override
        public void onFetched(final FetchedMessage message) {
            if (!(take(message.correlationId()) instanceof CursorRequest request)) {
                onUnreadable("unexpected=Fetched");
            } else if (request.link == FetchLink.this) {
                final Verdict verdict = message.verdict();
                if (request.cursor().tryReadAhead(message)) {
                    schedule(request);
                    send();
                }
                afterResponse(request, deliver(request, message), verdict);
                // A reader that catches up overlaps the next fetch with its work. One at the tail delivers first.
                if (request.cursor().isBehind()) {
                    send();
                }
            }
        }

        /** If the heap fills in mid-response, the consumer must still take what is queued, or no fetch may follow. */
        private boolean deliver(final CursorRequest request, final FetchedMessage message) {
            try {
                return request.cursor().onResponse(message);
            } catch (final Error error) {
                if (request.cursor().records().hasNext()) {
                    request.onProgress();
                }
                throw error;
            }
        }

        @Override
        public void onFeed(final FeedResponse response) {
            if (!(take(response.correlationId(), !response.hasMore()) instanceof FeedRequest request)) {
                onUnreadable("unexpected=FeedFetched");
            } else if (request.link == FetchLink.this) {
                afterResponse(request, request.onResponse(response), response.verdict());
                send();
            }
        }

        @Override
        public void onResources(
                final long id, final Verdict verdict, final List<ResourceInfo> page, final boolean hasMore) {
            if (!(take(id) instanceof PageRequest request)) {
                onUnreadable("unexpected=Resources");
            } else if (request.link == FetchLink.this) {
                afterResponse(request, request.onPage(verdict, page, hasMore), verdict);
            }
        }

        private void afterResponse(final LinkRequest request, final boolean isServed, final Verdict verdict) {
            request.isRetrying = !isServed;
            if (isServed) {
                if (!request.isLongPoll
                        || request instanceof CursorRequest read
                                && read.cursor().isBehind()) {
                    servedNs = nowNs;
                }
                backoff.onSuccess();
                lossReason = "reply=none";
                if (request.isEnded()) {
                    remove(request);
                }
                schedule(request);
                request.onProgress();
            } else if (verdict == Verdict.RECOVERING && finder != null) {
                connection.lose("verdict=" + verdict);
            } else {
                lossReason = "verdict=" + verdict;
                delayed.add(request);
                request.isQueued = true;
            }
        }

        @Override
        public void onRefused(final Verdict verdict) {
            if (!isEstablished && connection.logsIn(verdict)) {
                restartRequests();
            } else {
                onEnded(verdict, 0);
            }
        }

        @Override
        public void onEnded(final Verdict verdict, final long positionFirst) {
            connection.lose("verdict=" + verdict);
            if (LeaderSearch.isFinal(verdict) && !gateway.toleratesRefusal(verdict)) {
                // A gateway of an earlier release cannot decode the requests.
                failAll(verdict == Verdict.MALFORMED ? Verdict.UNSUPPORTED : verdict);
            }
        }

        @Override
        public void onUnreadable(final String details) {
            connection.lose("unreadable=response " + details);
        }

        @Override
        public boolean onStreamed(
                final MessageHeaderDecoder header, final DirectBuffer buffer, final int body, final int bodyLength) {
            return false;
        }

        void onDropped() {
            // Each response has already reset the backoff.
        }
    }

    /** Passes all responses to the link's one request. */
    private final class StreamResponses extends Responses {
        private final StreamRequest stream;

        StreamResponses(final StreamRequest stream) {
            this.stream = stream;
        }

        @Override
        public boolean onStreamed(
                final MessageHeaderDecoder header, final DirectBuffer buffer, final int body, final int bodyLength) {
            responses++;
            return stream.onMessage(header, buffer, body, bodyLength);
        }

        @Override
        public void onEnded(final Verdict verdict, final long positionFirst) {
            stream.onEnded(verdict, positionFirst);
        }

        @Override
        public void onUnreadable(final String details) {
            stream.onUnreadable(details);
        }

        @Override
        void onDropped() {
            if (stream.onDropped()) {
                backoff.onSuccess();
            }
        }
    }
}
