package io.fencegate.client.gateway;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.client.link.ConductorIdleStrategy;
import io.fencegate.client.link.ResponseSignal;
import io.fencegate.client.relay.StreamKind;
import io.fencegate.codecs.GatewayStreams;
import io.fencegate.core.grant.Verdict;
import io.fencegate.transport.wakeup.DoorbellAddress;
import io.fencegate.transport.wakeup.DriverAccess;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/**
 * The two streams of one session: a subscription for responses, and then a publication for requests. Both are added
 * asynchronously, without waiting for the media driver.
 *
 * <p>Used on the client's thread.
 */
public final class GatewayConnection implements SessionChannel, AutoCloseable {
    private static final int FRAGMENT_LIMIT = 32;

    private final Aeron aeron;
    private final GatewayPlace gateway;
    private final GatewayLogin login;
    private final FragmentAssembler assembler;
    private final Consumer<String> onLost;
    private final int requestStreamId;
    private final long responsesId;
    private final DriverAccess driver;
    private final IpcWakeUps ipc;
    private long requestsId = Aeron.NULL_VALUE;
    private Subscription responses;
    private ExclusivePublication requests;
    private RequestStream published;
    private ResponseSignal signal;

    /** Null until the first duty cycle of a session whose link is measured. */
    private UdpProgress progress;

    private long fragmentCount;
    private boolean hadImage;
    private boolean isWatched;
    private boolean isClosed;

    private GatewayConnection(
            final Aeron aeron,
            final GatewayPlace gateway,
            final int requestStreamId,
            final int responseStreamId,
            final FragmentHandler handler,
            final Consumer<String> onLost) {
        this.aeron = aeron;
        this.onLost = onLost;
        this.requestStreamId = requestStreamId;
        this.gateway = gateway;
        this.login = new GatewayLogin(gateway.login(), handler);
        this.assembler = new FragmentAssembler(login);
        this.responsesId = aeron.asyncAddSubscription(gateway.responseChannel(), responseStreamId);
        final String aeronDirectory = aeron.context().aeronDirectoryName();
        this.ipc = new IpcWakeUps(aeronDirectory);
        ConductorIdleStrategy.onAdding(aeron);
        this.driver = new DriverAccess(aeronDirectory);
        driver.wake();
    }

    /** Starts to add the streams of a session for writes and reads. */
    static GatewayConnection ofSession(
            final Aeron aeron,
            final GatewayPlace gateway,
            final FragmentHandler handler,
            final Consumer<String> onLost) {
        return new GatewayConnection(
                aeron, gateway, GatewayStreams.REQUESTS_ID, GatewayStreams.ANSWERS_ID, handler, onLost);
    }

    /**
     * Starts to add the streams of a replay.
     *
     * @param handler receives reassembled messages
     * @param onLost receives the reason, as {@code name=value}, when the connection becomes unusable
     */
    public static GatewayConnection ofReplay(
            final Aeron aeron,
            final GatewayPlace gateway,
            final FragmentHandler handler,
            final Consumer<String> onLost) {
        return new GatewayConnection(
                aeron, gateway, GatewayStreams.REPLAYS_ID, GatewayStreams.RECORDS_ID, handler, onLost);
    }

    /** Starts to add the streams of a proxy's trunk, which carries its clients' connections of one kind. */
    public static GatewayConnection ofTrunk(
            final Aeron aeron,
            final GatewayPlace gateway,
            final StreamKind kind,
            final FragmentHandler handler,
            final Consumer<String> onLost) {
        return kind == StreamKind.WRITES
                ? ofSession(aeron, gateway.asTrunk(), handler, onLost)
                : ofReplay(aeron, gateway.asTrunk(), handler, onLost);
    }

    /** Returns whether the media driver has added both streams. If it refuses one, the connection is lost. */
    public boolean isAdded() {
        try {
            return requests != null || takeStreams();
        } catch (final AeronException | IllegalStateException refused) {
            onLost.accept("refused=streams reason=" + refused.getMessage());
            return false;
        }
    }

    private boolean takeStreams() {
        if (responses == null) {
            responses = aeron.getSubscription(responsesId);
        }
        if (responses != null && requestsId == Aeron.NULL_VALUE) {
            requestsId = aeron.asyncAddExclusivePublication(gateway.requestChannel(responsesId), requestStreamId);
            driver.wake();
        }
        if (requestsId != Aeron.NULL_VALUE && requests == null) {
            requests = aeron.getExclusivePublication(requestsId);
        }
        return requests != null;
    }

    @Override
    public RequestStream takeRequests() {
        if (published == null && isAdded()) {
            published = new RequestStream.Published(requests);
        }
        return published;
    }

    @Override
    public int poll() {
        return poll(FRAGMENT_LIMIT);
    }

    /** Receives up to {@code limit} fragments, and returns their number. Requires {@link #isAdded()}. */
    @Override
    public int poll(final int limit) {
        if (login.isInProgress() && login.flush(takeRequests()) && !gateway.isIpc()) {
            driver.onPublished();
        }
        if (!gateway.isIpc()) {
            driver.poll();
        }
        final int fragments = responses.poll(assembler, limit);
        fragmentCount += fragments;
        hadImage |= fragments > 0;
        if (fragments > 0 && !isWatched && !gateway.isIpc() && responses.imageCount() > 0) {
            isWatched = true;
            driver.watch(responses.imageAtIndex(0).sessionId());
        }
        return fragments;
    }

    @Override
    public void onDutyCycle(final long nowNs, final boolean isWaiting, final long responseCount) {
        if (gateway.delay() == null || requests.isClosed()) {
            return;
        }
        if (progress == null) {
            progress = new UdpProgress(gateway.delay(), aeron.countersReader(), requestsId, nowNs);
        }
        progress.timeRoundTrip(nowNs, isWaiting, responseCount);
        progress.checkTransfer(nowNs, fragmentCount);
    }

    @Override
    public long progressNs(final long sinceNs) {
        return progress == null ? sinceNs : progress.progressNs(sinceNs);
    }

    @Override
    public long linkDelayNs() {
        return gateway.linkDelayNs();
    }

    /** Returns the publication for requests, or null until it is added. */
    public ExclusivePublication requests() {
        return requests;
    }

    /**
     * Checks the result of a publication's offer. Any failure but back pressure or a term rotation loses the
     * connection.
     *
     * @return whether the request was sent
     */
    @Override
    public boolean isSent(final long position) {
        if (position > 0) {
            announceRequest(position);
            return true;
        }
        driver.wake();
        if (position == Publication.BACK_PRESSURED && gateway.isIpc()) {
            ipc.onBackPressure();
        }
        if (position != Publication.BACK_PRESSURED && position != Publication.ADMIN_ACTION) {
            onLost.accept("ended=requests reason=" + Publication.errorString(position));
        }
        return false;
    }

    private void announceRequest(final long position) {
        if (gateway.isIpc()) {
            ipc.onSent(requests, position);
        } else {
            driver.onPublished();
        }
    }

    /** Returns whether the publication is connected and no login is in progress. */
    @Override
    public boolean canSend() {
        return requests.isConnected() && !login.isInProgress();
    }

    /**
     * Starts a login if the refusal of the first request calls for one.
     *
     * @return whether to send the request again, once {@link #canSend()} is true
     */
    @Override
    public boolean logsIn(final Verdict refusal) {
        return login.start(refusal);
    }

    /** Returns whether the response stream has ended: its image is gone, or its subscription is closed. */
    @Override
    public boolean isEnded() {
        if (responses.imageCount() > 0) {
            hadImage = true;
            return false;
        }
        return hadImage || responses.isClosed();
    }

    @Override
    public void attach(final ResponseSignal waiting) {
        final Image image = responseImage();
        final boolean isAttached = isIpc()
                ? waiting.tryAttachIpc(DoorbellAddress.ofReader(aeronDirectory(), requests.sessionId()))
                : image != null && waiting.tryAttachUdp(this, aeronDirectory(), image.sessionId());
        signal = isAttached ? waiting : null;
    }

    /** A gateway may not get to the doorbell. */
    @Override
    public boolean isSignalled() {
        return signal != null && (!isIpc() || signal.hasRinger());
    }

    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        CloseHelper.quietCloseAll(signal == null ? null : () -> signal.detach(this), driver, ipc, requests, responses);
        if (!aeron.isClosed()) {
            CloseHelper.quietClose(this::cancelPendingAdds);
        }
    }

    private void cancelPendingAdds() {
        if (responses == null) {
            aeron.asyncRemoveSubscription(responsesId);
        } else if (requests == null && requestsId != Aeron.NULL_VALUE) {
            aeron.asyncRemovePublication(requestsId);
        }
    }

    /** {@return the directory of the media driver} */
    public String aeronDirectory() {
        return aeron.context().aeronDirectoryName();
    }

    /** {@return whether the gateway is reached over shared memory} */
    public boolean isIpc() {
        return gateway.isIpc();
    }

    /** {@return the response stream, or null while there is none} */
    public Image responseImage() {
        return responses == null || responses.imageCount() == 0 ? null : responses.imageAtIndex(0);
    }

    /** Returns the driver of a UDP connection that has received a response; otherwise null. */
    @Override
    public DriverAccess watchedDriver() {
        return isWatched ? driver : null;
    }
}
