package io.fencegate.client.gateway;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.codecs.GatewayStreams;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wakeup.DriverAccess;
import io.fencegate.core.grant.Verdict;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/**
 * The two streams of one session: answers in, and then requests out. Both are asked for without waiting for the media
 * driver.
 *
 * <p>The client's thread.
 */
public final class GatewayConnection implements AutoCloseable {
    private static final int FRAGMENT_LIMIT = 32;

    private final Aeron aeron;
    private final GatewayPlace gateway;
    private final GatewayLogin login;
    private final FragmentAssembler assembler;
    private final Consumer<String> lost;
    private final int requestStreamId;
    private final long answersId;
    private final DriverAccess driver;
    private final IpcWakeUps ipc;
    private long requestsId = Aeron.NULL_VALUE;
    private Subscription answers;
    private ExclusivePublication requests;
    private boolean hadImage;
    private boolean isWatched;
    private boolean isClosed;

    private GatewayConnection(
            final Aeron aeron,
            final GatewayPlace gateway,
            final int requestStreamId,
            final int answerStreamId,
            final FragmentHandler handler,
            final Consumer<String> lost) {
        this.aeron = aeron;
        this.lost = lost;
        this.requestStreamId = requestStreamId;
        this.gateway = gateway;
        this.login = new GatewayLogin(gateway.login(), handler);
        this.assembler = new FragmentAssembler(login);
        this.answersId = aeron.asyncAddSubscription(gateway.answers(), answerStreamId);
        final String aeronDirectory = aeron.context().aeronDirectoryName();
        this.driver = new DriverAccess(aeronDirectory);
        this.ipc = new IpcWakeUps(aeronDirectory);
        driver.wake();
    }

    /** The streams of a session; asks for them, and waits for nobody. */
    static GatewayConnection ofSession(
            final Aeron aeron, final GatewayPlace gateway, final FragmentHandler handler, final Consumer<String> lost) {
        return new GatewayConnection(
                aeron, gateway, GatewayStreams.REQUESTS_ID, GatewayStreams.ANSWERS_ID, handler, lost);
    }

    /**
     * The streams of a replay; asks for them, and waits for nobody.
     *
     * @param aeron client of the media driver
     * @param gateway where it is
     * @param handler of whole messages
     * @param lost told, as {@code name=value}, why the connection is of no use any more
     * @return the connection
     */
    public static GatewayConnection ofReplay(
            final Aeron aeron, final GatewayPlace gateway, final FragmentHandler handler, final Consumer<String> lost) {
        return new GatewayConnection(
                aeron, gateway, GatewayStreams.REPLAYS_ID, GatewayStreams.RECORDS_ID, handler, lost);
    }

    /**
     * Takes the streams as the media driver adds them. If it does not add one, the connection is lost.
     *
     * @return true once both are there
     */
    public boolean isAdded() {
        try {
            return requests != null || takeStreams();
        } catch (final AeronException | IllegalStateException refused) {
            lost.accept("refused=streams reason=" + refused.getMessage());
            return false;
        }
    }

    private boolean takeStreams() {
        if (answers == null) {
            answers = aeron.getSubscription(answersId);
        }
        if (answers != null && requestsId == Aeron.NULL_VALUE) {
            requestsId = aeron.asyncAddExclusivePublication(gateway.requests(answersId), requestStreamId);
            driver.wake();
        }
        if (requestsId != Aeron.NULL_VALUE && requests == null) {
            requests = aeron.getExclusivePublication(requestsId);
        }
        return requests != null;
    }

    int poll() {
        return poll(FRAGMENT_LIMIT);
    }

    /**
     * Takes in answers, once the streams are there.
     *
     * @param limit of fragments
     * @return fragments that were read
     */
    public int poll(final int limit) {
        if (login.flush(requests) && !gateway.isIpc()) {
            driver.onPublished();
        }
        if (!gateway.isIpc()) {
            driver.poll();
        }
        final int fragments = answers.poll(assembler, limit);
        hadImage |= fragments > 0;
        if (fragments > 0 && !isWatched && !gateway.isIpc() && answers.imageCount() > 0) {
            isWatched = true;
            driver.watch(answers.imageAtIndex(0).sessionId());
        }
        return fragments;
    }

    /** Where requests go. @return null before the streams are there */
    public ExclusivePublication requests() {
        return requests;
    }

    /** Longest payload of a write. @param welcomed that the gateway takes @return less if this client chose a short log */
    int payloadLengthMax(final int welcomed) {
        return Math.min(welcomed, requests.maxMessageLength() - WireLimits.WRITE_FIXED_LENGTH);
    }

    /**
     * Whether a request was sent. If none can be any more, the connection is lost.
     *
     * @param position that Aeron's offer returned
     * @return false if it was not, and may be offered again
     */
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
            lost.accept("ended=requests reason=" + Publication.errorString(position));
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

    /** Whether the gateway takes requests. @return false before it does, while this client logs in, and after */
    public boolean canSend() {
        return requests.isConnected() && !login.isUnderWay();
    }

    /**
     * The first request was refused: logs in, if that is what the gateway wants.
     *
     * @param refusal that was its answer
     * @return whether it is to be sent again, as soon as the gateway takes requests
     */
    public boolean logsIn(final Verdict refusal) {
        return login.begin(refusal);
    }

    /** Whether the gateway has ended the stream of answers that it had begun. @return true for good */
    public boolean isEnded() {
        if (answers.imageCount() > 0) {
            hadImage = true;
            return false;
        }
        return hadImage || answers.isClosed();
    }

    @Override
    public void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        CloseHelper.quietCloseAll(driver, ipc, requests, answers);
        if (!aeron.isClosed()) {
            CloseHelper.quietClose(this::forgetWhatIsNotAdded);
        }
    }

    private void forgetWhatIsNotAdded() {
        if (answers == null) {
            aeron.asyncRemoveSubscription(answersId);
        } else if (requests == null && requestsId != Aeron.NULL_VALUE) {
            aeron.asyncRemovePublication(requestsId);
        }
    }

    /** The driver of a UDP connection that has had a response; otherwise null. */
    DriverAccess watchedDriver() {
        return isWatched ? driver : null;
    }
}
