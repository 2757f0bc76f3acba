package io.fencegate.proxy.sequencer;

import io.fencegate.client.sequencer.CommandSink;
import io.fencegate.codecs.wire.DetachDecoder;
import io.fencegate.codecs.wire.HolderIdentityDecoder;
import io.fencegate.codecs.wire.IdentifyDecoder;
import io.fencegate.codecs.wire.LeaseEventDecoder;
import io.fencegate.codecs.wire.QueuedDecoder;
import io.fencegate.codecs.wire.UnwatchedDecoder;
import io.fencegate.codecs.wire.WaitCancelledDecoder;
import io.fencegate.codecs.wire.WatchDroppedDecoder;
import io.fencegate.codecs.wire.WatchingDecoder;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.login.LoginRefusal;
import io.fencegate.proxy.backend.Upstream;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends the commands of many streams in one session, and gives each response to the stream that sent the command with its
 * client ID and request ID. All streams have the same login. It uses no socket and no clock, and its times start at 0.
 */
final class Multiplexer {
    /** For this long after {@code CONNECTED}, an unknown acquire may be the repeat of one that has had its effect. */
    static final long REPEATS_EXPECTED_NS = TimeUnit.SECONDS.toNanos(5);

    static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** More than the leases on a page. */
    private static final int IDENTITIES_MAX = 256;

    private static final int ID_FIELDS = 2;

    private final Set<ClientStream> streams = new LinkedHashSet<>();

    /** The {@code HolderIdentity} messages that belong to the next response. */
    private final List<DirectBuffer> identities = new ArrayList<>();

    private final DirectBuffer command = new UnsafeBuffer();
    private final DirectBuffer response = new UnsafeBuffer();
    private final Detacher detacher = new Detacher();
    private final CommandSink sink;
    private final Backlog backlog;
    private final SendQueue queue;
    private final RequestTable requests;

    /** The last {@code Identify} of this epoch, or null. */
    private DirectBuffer identify;

    /** The number of renewals that wait for the next tick. While there are any, nothing else is unsent. */
    private int heldRenewals;

    private long streamsOpened;
    private long nowNs;
    private long tickedNs;
    private boolean isConnected;

    Multiplexer(final CommandSink sink, final Backlog backlog) {
        this.sink = sink;
        this.backlog = backlog;
        queue = new SendQueue(backlog);
        requests = new RequestTable(queue, detacher);
    }

    Upstream open(final Upstream.Listener listener) {
        final ClientStream stream = new ClientStream(++streamsOpened, this, backlog, listener);
        streams.add(stream);
        if (isConnected) {
            stream.onConnected(nowNs);
        }
        return stream;
    }

    void onClosed(final ClientStream stream) {
        streams.remove(stream);
        requests.onClosed(stream);
    }

    /** Takes a client's message. Returns false if it has to wait until the stream has sent an earlier one. */
    boolean tryAccept(final ClientStream stream, final DirectBuffer buffer, final int offset, final int length) {
        final long silenceNs = nowNs - stream.activeNs;
        stream.activeNs = nowNs;
        command.wrap(buffer, offset, length);
        if (!Messages.hasFields(command, ID_FIELDS)) {
            stream.deliver(Messages.refusal(new Request.Key(0, 0), LeaseVerdict.MALFORMED));
            return true;
        }
        final Request.Key key = Messages.keyOfCommand(command);
        final Request known = requests.find(key);
        if (Messages.templateId(command) == IdentifyDecoder.TEMPLATE_ID) {
            stream.identify = Messages.copyOf(command);
        } else if (Messages.templateId(command) == DetachDecoder.TEMPLATE_ID) {
            // It would affect the other streams of the session.
            stream.deliver(Messages.refusal(key, LeaseVerdict.MALFORMED));
        } else if (known == null) {
            final Request request = new Request(key, Messages.copyOf(command), stream);
            final boolean isHeld =
                    queue.unsentCount() == heldRenewals && RenewalBatch.mayHold(request, silenceNs, streams.size());
            heldRenewals = isHeld ? heldRenewals + 1 : 0;
            return tryAdd(request);
        } else if (known.command.equals(command)) {
            heldRenewals = 0;
            requests.onRepeat(known, stream);
        } else {
            stream.deliver(Messages.refusal(key, LeaseVerdict.REQUEST_MISMATCH));
        }
        return true;
    }

    /** Each stream has room for one command and one renewal, however large the backlog is. */
    private boolean tryAdd(final Request request) {
        final ClientStream stream = request.owner;
        if (!backlog.isFull() || stream.unsent.isEmpty() || request.isRenewal() && stream.unsentRenewals == 0) {
            requests.add(request);
            return true;
        }
        final boolean isRefused = request.isAcquire() && nowNs - stream.connectedNs() >= REPEATS_EXPECTED_NS;
        if (isRefused) {
            // Released clients ignore a verdict that they do not know.
            stream.deliver(Messages.refusal(request.key, LeaseVerdict.TOO_MANY_WAITERS));
        }
        return isRefused;
    }

    /** Runs the timers, and sends what the window has room for. Returns the number of commands sent. */
    int doWork(final long timeNs) {
        nowNs = timeNs;
        if (nowNs - tickedNs >= TICK_NS) {
            tickedNs = nowNs;
            heldRenewals = 0;
            if (!queue.isEmpty()) {
                streams.forEach(ClientStream::onTick);
            }
            requests.expire(nowNs);
        }
        if (!isConnected) {
            return 0;
        }
        final int window = detacher.isConfirmed() ? SendQueue.WINDOW : SendQueue.SMALL_WINDOW;
        int count = detacher.send(sink, nowNs);
        if (heldRenewals > 0) {
            return count;
        }
        for (Request next = queue.peek(window); next != null && trySend(next); next = queue.peek(window)) {
            queue.onSent(next, nowNs);
            count++;
        }
        return count;
    }

    /** The sequencer labels an acquire with the session's last {@code Identify}. */
    private boolean trySend(final Request request) {
        final boolean needsLabel = request.isAcquire() && !request.isConfirmed;
        if (identify == null || needsLabel && !identify.equals(request.identify)) {
            if (sink.offer(request.identify, 0, request.identify.capacity()) < 0) {
                return false;
            }
            identify = request.identify;
        }
        return sink.offer(request.command, 0, request.command.capacity()) > 0;
    }

    /** Takes a message from the sequencer. */
    void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        response.wrap(buffer, offset, length);
        if (Messages.hasFields(response, 1) && Messages.templateId(response) == HolderIdentityDecoder.TEMPLATE_ID) {
            if (identities.size() < IDENTITIES_MAX) {
                identities.add(Messages.copyOf(response));
            }
        } else if (Messages.hasFields(response, ID_FIELDS)) {
            route();
            identities.clear();
        }
    }

    private void route() {
        final Request.Key key = Messages.keyOfResponse(response);
        final Request request = requests.find(key);
        if (request == null) {
            detacher.onResponse(key, response);
            return;
        }
        final ClientStream stream = request.owner;
        track(request);
        if (stream.wantsIdentities()) {
            identities.forEach(stream::deliver);
        }
        stream.deliver(response);
    }

    private void track(final Request request) {
        switch (Messages.templateId(response)) {
            case LeaseEventDecoder.TEMPLATE_ID, WatchDroppedDecoder.TEMPLATE_ID -> {
                // An event is no response to a command.
            }
            case QueuedDecoder.TEMPLATE_ID, WatchingDecoder.TEMPLATE_ID -> requests.onConfirmed(request, nowNs);
            case WaitCancelledDecoder.TEMPLATE_ID ->
                onCancelled(request, Messages.field(response, WaitCancelledDecoder.waitRequestIdEncodingOffset()));
            case UnwatchedDecoder.TEMPLATE_ID ->
                onCancelled(request, Messages.field(response, UnwatchedDecoder.watchRequestIdEncodingOffset()));
            default -> requests.onCompleted(request, nowNs);
        }
    }

    private void onCancelled(final Request cancellation, final long endedRequestId) {
        requests.onCompleted(cancellation, nowNs);
        requests.onCancelled(new Request.Key(cancellation.key.clientId(), endedRequestId));
    }

    /** A session has started, or its leader has changed. */
    void onNewEpoch() {
        identify = null;
        identities.clear();
        requests.parkAll(nowNs);
        if (!isConnected) {
            detacher.onNewSession();
        }
        isConnected = true;
        detacher.onNewEpoch(nowNs);
        streams.forEach(stream -> stream.onConnected(nowNs));
    }

    void onDisconnected() {
        isConnected = false;
    }

    /** Ends the streams whose clients believe that they have a session. */
    void endConnectedStreams(final String reason) {
        streams.stream().filter(ClientStream::hasConnected).toList().forEach(stream -> stream.end(null, reason));
        requests.parkAll(nowNs);
    }

    /** Ends all streams, and frees their share of the backlog. {@code refusal} may be null. */
    void close(final LoginRefusal refusal, final String reason) {
        List.copyOf(streams).forEach(stream -> stream.end(refusal, reason));
        requests.parkAll(nowNs);
    }

    boolean hasStreams() {
        return !streams.isEmpty();
    }

    /** Whether there is a command to send, or a response or event to expect. */
    boolean hasRequests() {
        return requests.size() > heldRenewals;
    }
}
