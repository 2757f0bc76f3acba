package io.fencegate.storage.admission;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.DriverTimeoutException;
import io.aeron.exceptions.RegistrationException;
import io.fencegate.codecs.GatewayStreams;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.eventloop.ClientChannel;
import io.fencegate.storage.eventloop.Handover;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.transport.driver.ImagesInUse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.agrona.CloseHelper;
import org.agrona.collections.ArrayListUtil;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.NanoClock;

/**
 * Accepts clients, hands them to the event loop or the replay agent, and disconnects them when their sessions end. It
 * also runs the Aeron client's conductor, so the event loop never maps log buffers, calls the media driver or waits for
 * the conductor's lock.
 *
 * <p>Has its own thread.
 */
public final class AdmissionAgent implements Agent {
    public static final String ROLE_NAME = "gate-admission";

    /** High, because the driver's broadcast does not wait, and disconnects a client that falls behind. */
    private static final int CONDUCTOR_INVOCATIONS_PER_CYCLE = 1_000;

    private static final int REJECTIONS_PER_CYCLE = 4;

    /**
     * The response publications that the media driver has been asked for and has not added yet. It takes commands one at
     * a time, so those of a member's election would otherwise wait for a whole burst of clients.
     */
    private static final int ADDING_MAX = 2;

    /** Clients above the session limit that are still admitted, in order to receive {@code SESSION_LIMIT}. */
    static final int REFUSED_CHANNELS_MAX = 16;

    private final List<Subscription> subscriptions = new ArrayList<>();
    private final LongArrayList subscriptionIds = new LongArrayList();
    private final ArrayDeque<Image> arrivals = new ArrayDeque<>();
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private final ArrayDeque<Rejection> rejections = new ArrayDeque<>();
    private final ArrayList<PendingClient> pendingClients = new ArrayList<>();
    private final List<ClientGroup> groups;
    private final Aeron aeron;
    private final AgentInvoker conductor;
    private final ImagesInUse inUse;
    private final Endpoints endpoints;
    private final SessionLimits limits;
    private final LoginContext logins;
    private final LingeringCloser closer = new LingeringCloser();
    private final DiscardedRequests discarded = new DiscardedRequests();
    private final NanoClock clock;
    private final CompletableFuture<Void> listening = new CompletableFuture<>();
    private volatile boolean isListenRequested;

    /** A client that has a slot, and whose admission and timeout have not begun. */
    private record Waiting(Image image, ClientGroup group) {}

    /** A client that is to be disconnected without being admitted. */
    private record Rejection(Image image, String reason) {}

    /**
     * Creates the agent. Clients cannot connect until {@link #listen()}.
     *
     * @param aeron the client whose conductor this agent invokes
     * @param sessions takes the clients that write and read, up to {@link #channelsMax}
     * @param replays takes the clients that request a replay
     */
    public AdmissionAgent(
            final Aeron aeron,
            final Endpoints endpoints,
            final SessionLimits limits,
            final Handover sessions,
            final Handover replays,
            final LoginContext logins,
            final NanoClock clock) {
        this.aeron = aeron;
        this.endpoints = endpoints;
        this.limits = limits;
        this.logins = logins;
        groups = List.of(
                new ClientGroup(GatewayStreams.REQUESTS_ID, GatewayStreams.ANSWERS_ID, sessions, limits),
                new ClientGroup(
                        GatewayStreams.REPLAYS_ID, GatewayStreams.RECORDS_ID, replays, limits.withoutPipeline()));
        this.clock = clock;
        conductor = aeron.conductorAgentInvoker();
        inUse = new ImagesInUse(aeron.context().nanoClock());
    }

    /** Returns how many clients the event loop may have at once: the sessions, and a few that it refuses. */
    public static int channelsMax(final SessionLimits limits) {
        return limits.sessionsMax() + REFUSED_CHANNELS_MAX;
    }

    /**
     * Opens the endpoints. Any thread may call this, once.
     *
     * @return completes when the gateway listens, or fails with Aeron's error for an endpoint
     */
    public Future<Void> listen() {
        isListenRequested = true;
        return listening;
    }

    @Override
    public int doWork() {
        return invokeConductor()
                + startListening()
                + closeEnded()
                + dropWaitingThatLeft()
                + reserveSlots()
                + pollAdmissions()
                + startAdmissions()
                + rejectSome()
                + discarded.poll()
                + closer.poll(clock.nanoTime());
    }

    @Override
    public String roleName() {
        return ROLE_NAME;
    }

    @Override
    public void onClose() {
        listening.completeExceptionally(new IllegalStateException("the gateway's admission agent has stopped"));
        closeEnded();
        pendingClients.forEach(PendingClient::abandon);
        closer.close();
        CloseHelper.closeAll(subscriptions);
    }

    private int invokeConductor() {
        int invocations = 0;
        while (invocations < CONDUCTOR_INVOCATIONS_PER_CYCLE && conductor.invoke() > 0) {
            invocations++;
        }
        return invocations;
    }

    /** Subscribes asynchronously, because a killed process may have stalled the driver. */
    private int startListening() {
        if (!isListenRequested || listening.isDone()) {
            return 0;
        }
        if (subscriptionIds.isEmpty()) {
            if (endpoints.isIpc()) {
                subscribe(Endpoints.IPC_REQUESTS);
            }
            if (endpoints.isUdp()) {
                subscribe(endpoints.udpRequestsChannel());
            }
        }
        try {
            while (subscriptions.size() < subscriptionIds.size()) {
                final Subscription added = aeron.getSubscription(subscriptionIds.getLong(subscriptions.size()));
                if (added == null) {
                    return 0;
                }
                subscriptions.add(added);
            }
            listening.complete(null);
        } catch (final RegistrationException refused) {
            listening.completeExceptionally(refused);
        }
        return 1;
    }

    private void subscribe(final String channel) {
        for (final ClientGroup group : groups) {
            // The callbacks run inside conductor.invoke(), where Aeron must not be called.
            subscriptionIds.addLong(
                    aeron.asyncAddSubscription(channel, group.requestsStreamId(), arrivals::add, inUse::onUnavailable));
        }
    }

    /** Clients give up and connect again. Admitting their old connections first would make the new ones late too. */
    private int dropWaitingThatLeft() {
        final int size = waiting.size();
        for (int i = 0; i < size; i++) {
            final Waiting next = waiting.remove();
            if (hasLeft(next.image)) {
                next.group.releaseSlot();
                rejections.add(new Rejection(next.image, "the client has left"));
            } else {
                waiting.add(next);
            }
        }
        return size - waiting.size();
    }

    /** An image with unread requests stays open after its client has closed the stream. */
    private static boolean hasLeft(final Image requests) {
        return requests.isClosed() || requests.endOfStreamPosition() != Long.MAX_VALUE;
    }

    private int reserveSlots() {
        int count = 0;
        for (Image image = arrivals.poll(); image != null; image = arrivals.poll()) {
            final ClientGroup group = groupOf(image);
            if (!Endpoints.isTermLengthAllowed(image.subscription().channel(), image.termBufferLength())) {
                rejections.add(new Rejection(
                        image,
                        "the client's term buffer is too large: termLengthMax=" + Endpoints.UDP_TERM_LENGTH_MAX));
            } else if (image.joinPosition() != 0) {
                rejections.add(new Rejection(image, "the client's session has ended: connect again"));
            } else if (!group.tryReserveSlot()) {
                logins.onNoRoom();
                rejections.add(new Rejection(image, Verdict.SESSION_LIMIT.name()));
            } else {
                waiting.add(new Waiting(image, group));
            }
            count++;
        }
        return count;
    }

    private int startAdmissions() {
        int adding = 0;
        for (int i = 0; i < pendingClients.size(); i++) {
            adding += pendingClients.get(i).isAdding() ? 1 : 0;
        }
        int count = 0;
        while (adding < ADDING_MAX && !waiting.isEmpty()) {
            final Waiting next = waiting.remove();
            if (next.image.isClosed()) {
                next.group.releaseSlot();
            } else {
                pendingClients.add(startAdmission(next.group, next.image));
                adding++;
            }
            count++;
        }
        return count;
    }

    /** Each rejection waits for the driver, so they are limited: a flood of them must not delay admissions. */
    private int rejectSome() {
        final int limit = waiting.isEmpty() ? REJECTIONS_PER_CYCLE : 1;
        int count = 0;
        while (count < limit && !rejections.isEmpty()) {
            final Rejection next = rejections.remove();
            reject(next.image, next.reason);
            count++;
        }
        return count;
    }

    private ClientGroup groupOf(final Image image) {
        final ClientGroup first = groups.get(0);
        return image.subscription().streamId() == first.requestsStreamId() ? first : groups.get(1);
    }

    private PendingClient startAdmission(final ClientGroup group, final Image image) {
        final String channel = endpoints.responsesChannel(isIpc(image), image.correlationId())
                + Endpoints.localMtuOption(image.sourceIdentity());
        return new PendingClient(aeron, group, image, channel, clock.nanoTime() + limits.responseTimeoutNs(), logins);
    }

    private static boolean isIpc(final Image requests) {
        return Endpoints.IPC_REQUESTS.equals(requests.subscription().channel());
    }

    private int pollAdmissions() {
        int work = 0;
        final long nowNs = clock.nanoTime();
        for (int i = pendingClients.size() - 1; i >= 0; i--) {
            final PendingClient client = pendingClients.get(i);
            switch (client.poll(nowNs)) {
                case ADMITTED:
                    ArrayListUtil.fastUnorderedRemove(pendingClients, i);
                    inUse.add(client.requests());
                    client.group().admit(client, nowNs);
                    work++;
                    break;
                case FAILED:
                    ArrayListUtil.fastUnorderedRemove(pendingClients, i);
                    closeFailed(client, nowNs);
                    reject(client.requests(), client.reason());
                    work++;
                    break;
                default:
                    break;
            }
        }
        return work;
    }

    private void closeFailed(final PendingClient refused, final long nowNs) {
        if (refused.responses() == null) {
            refused.abandon();
            refused.group().releaseSlot();
        } else {
            closer.add(refused.responses(), refused.readPosition(), refused.group(), limits.responseTimeoutNs(), nowNs);
        }
    }

    private int closeEnded() {
        return closeEnded(groups.get(0)) + closeEnded(groups.get(1));
    }

    private int closeEnded(final ClientGroup group) {
        group.disconnectWithdrawn(logins.credentials());
        int work = 0;
        for (ClientChannel channel = group.pollEnded(); channel != null; channel = group.pollEnded()) {
            inUse.remove(channel.requests());
            if (channel.end() == SessionEnd.GATEWAY_CLOSED) {
                // The driver disconnects all clients when the gateway is gone. Rejecting each would be slow.
                channel.responses().close();
            } else {
                // A client whose responses were blocked has already used up the timeout.
                final long timeoutNs = channel.end() == SessionEnd.RESPONSES_BLOCKED ? 0 : limits.responseTimeoutNs();
                closer.add(channel.responses(), channel.read(), group, timeoutNs, clock.nanoTime());
                reject(channel.requests(), channel.end().name());
            }
            work++;
        }
        return work;
    }

    private void reject(final Image requests, final String reason) {
        if (requests.isClosed()) {
            return;
        }
        // A rejection frees an IPC image, but a UDP image only stops growing.
        if (!isIpc(requests)) {
            discarded.add(requests);
            if (hasLeft(requests)) {
                return;
            }
        }
        try {
            requests.reject(reason);
        } catch (final RegistrationException gone) {
            // The client disconnected first. The driver has removed the image, and will report that shortly.
            return;
        } catch (final DriverTimeoutException late) {
            // A live driver will process the command when it resumes.
            if (!isDriverAlive()) {
                throw late;
            }
        } catch (final AeronException other) {
            // The conductor may raise an unrelated error while this call waits for the driver.
            if (!ConductorErrors.isClientGone(other)) {
                throw other;
            }
        }
    }

    private boolean isDriverAlive() {
        final Aeron.Context context = aeron.context();
        final long heartbeatAgeMs =
                context.epochClock().time() - context.toDriverBuffer().consumerHeartbeatTime();
        return heartbeatAgeMs < context.driverTimeoutMs();
    }
}
