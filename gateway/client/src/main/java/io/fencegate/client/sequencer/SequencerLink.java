package io.fencegate.client.sequencer;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LeaseLostException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.WaitCancelledException;
import io.fencegate.client.link.AeronLink;
import io.fencegate.client.link.ResponseSignal;
import io.fencegate.client.login.Login;
import io.fencegate.client.login.LoginSupplier;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.client.session.Backoff;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.Jitter;
import io.fencegate.client.session.RequestIds;
import io.fencegate.client.session.engine.LeaseEngine;
import io.fencegate.client.session.engine.LeaseMachine;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.SequencerTransport;
import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.login.LoginPlace;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * Connects a client's {@link LeaseEngine} to the sequencer over Aeron, and turns its failures into exceptions. It
 * connects at first use.
 *
 * <p>Used on the client's thread.
 */
public final class SequencerLink implements SequencerTransport, AutoCloseable {
    /** For the message about a sequencer that never responds over UDP. */
    public static final String NAT_ADVICE = "Behind NAT, as in a container, they cannot: connect through a proxy with"
            + " fencegate+tls://HOST instead.";

    private final CommandPublisher publisher = new CommandPublisher();
    private final LeaseEngine engine;
    private final Settings settings;
    private final AeronLink link;
    private final IdentifyPublisher identify;
    private final LoginSupplier logins;
    private final IpcRoute ipc;
    private final Backoff backoff;
    private SequencerChannel connection;

    /** Null unless the sequencer is reached through a proxy. */
    private RelayLink relay;

    /** The epoch in which the sequencer has last shown a lease. */
    private long grantingEpoch = DISCONNECTED;

    private boolean isStarted;
    private boolean isClosed;

    /**
     * The sequencer's address, and how the client connects to it.
     *
     * @param ingressEndpoints the sequencer nodes
     * @param egressChannel the response channel
     * @param login the credentials
     * @param clientId the client's ID
     * @param label the client's label; may be empty
     * @param times the timeouts and the backoff
     */
    public record Settings(
            String ingressEndpoints, String egressChannel, Login login, long clientId, String label, CallTimes times) {}

    /** {@code seed} must be random, so that two processes of one holder use different request IDs. */
    public SequencerLink(final Settings settings, final AeronLink link, final long seed) {
        final SplittableRandom random = new SplittableRandom(seed);
        final Jitter jitter = boundNs -> boundNs <= 0 ? 0 : random.nextLong(boundNs + 1);
        final CallTimes times = settings.times();
        this.settings = settings;
        this.link = link;
        this.engine = new LeaseEngine(settings.clientId(), times, new RequestIds(seed), jitter, System.nanoTime());
        this.identify = new IdentifyPublisher(settings.clientId(), settings.label());
        this.logins = new LoginSupplier(settings.login(), LoginPlace.SEQUENCER);
        this.backoff = times.newBackoff(jitter);
        final SequencerConnection cluster = new SequencerConnection(
                link,
                settings.ingressEndpoints(),
                settings.egressChannel(),
                logins,
                times.newRetryTimer(),
                backoff,
                new EgressAdapter(engine.session()));
        cluster.measure(link.delay());
        cluster.follow(link.hosts());
        this.connection = cluster;
        this.ipc = new IpcRoute(link, settings.ingressEndpoints());
        if (EgressChannel.isLoopback(settings.egressChannel())) {
            cluster.prefer(ipc);
        }
    }

    /** Gives the unused link of a warm-up a stand-in for the sequencer, whose grants are worthless. */
    public void useStandIn() {
        if (isStarted) {
            throw new IllegalStateException("The link to the sequencer is in use.");
        }
        connection = new StandInSequencer(new EgressAdapter(engine.session()));
    }

    /** Returns the sequencer's nodes, or an empty string if the link knows only proxies. */
    public String directEndpoints() {
        return relay == null ? endpoints() : "";
    }

    private String endpoints() {
        return link.hosts().current().sequencerOr(settings.ingressEndpoints());
    }

    /** Makes an unused link reach the sequencer through a proxy. */
    public void useRelay(final RelayLink proxies) {
        relay = proxies;
        connection = new RelayedSequencer(relay, logins, backoff, new EgressAdapter(engine.session()));
    }

    /** Returns whether the link is in use, and has no session. */
    public boolean isMissed() {
        return isStarted && !connection.isConnected();
    }

    public LeaseEngine engine() {
        return engine;
    }

    /** Whether the link has been used and is not closed. Only then does it need duty cycles. */
    public boolean isActive() {
        isStarted = isStarted || !engine.isIdle();
        return isStarted && !isClosed;
    }

    /** The first half of a duty cycle: receives responses and runs the engine. {@link #flush()} is the second. */
    public int receive() {
        final long realNs = System.nanoTime();
        final int workCount = connection.poll(realNs);
        if (logins.takeHopeless()) {
            engine.giveUp();
        }
        return workCount + engine.work(realNs);
    }

    /** Sends the commands that are due, and returns the work count. */
    public int flush() {
        final int sent = engine.send(this) + presentUnknownGrant();
        if (sent > 0) {
            connection.flush();
        }
        return sent;
    }

    /** It may be the only proof that the sequencer was rolled back. It is sent once, and its response is ignored. */
    private int presentUnknownGrant() {
        final Grant unknown = connection.isConnected() ? engine.session().takeUnknownGrant() : null;
        return unknown != null && send(LeaseCommand.present(engine.requestIds().next(), unknown)) ? 1 : 0;
    }

    /** Returns whether there is a session. Later duty cycles start one if there is none. */
    public boolean checkSession() {
        isStarted = true;
        return connection.isConnected();
    }

    /** Returns whether the leader has confirmed feature level 7. If not, the query precedes a later command. */
    public boolean checkSharedSessions() {
        return connection.checkSharedSessions();
    }

    /** Notes a grant or a holder in a response. No grant delay can follow that in the same session. */
    public void onLeaseSeen() {
        grantingEpoch = epoch();
    }

    /** Returns false if the current session has shown that the sequencer is not in a grant delay. */
    public boolean mayWithholdGrants() {
        return grantingEpoch == DISCONNECTED || grantingEpoch != epoch();
    }

    /** Forgets a refused login, and stops connecting until the next command or {@link #checkSession()}. */
    public void stopConnecting() {
        if (engine.isIdle()) {
            isStarted = false;
            connection.close();
            logins.onLetIn();
        }
    }

    /** Returns a signal that the grant of a queued acquire triggers, or null if the client has to poll for it. */
    public ResponseSignal grantSignal() {
        return connection.grantSignal();
    }

    /** Tries once to cancel an acquire that may be queued. If that is lost, the wait runs out by itself. */
    public void cancelOnce(final LeaseCommand acquire) {
        if (acquire != null && acquire.mayBeQueued() && connection.isConnected()) {
            publisher.send(LeaseCommand.cancelWait(engine.requestIds().next(), acquire), connection);
        }
    }

    /**
     * Makes the sequencer skip a client's waits until one is repeated. The command is sent once, and may be lost.
     *
     * @return false if it was not sent, as below feature level 7
     */
    public boolean tryDetach(final long clientId) {
        final boolean isSent = connection.checkSharedSessions() && publisher.sendDetach(clientId, connection);
        if (isSent) {
            connection.flush();
        }
        return isSent;
    }

    @Override
    public long epoch() {
        return connection.isConnected() ? connection.epoch() : DISCONNECTED;
    }

    @Override
    public boolean send(final LeaseCommand command) {
        if (command.kind() == CommandKind.ACQUIRE && !command.isQueued()) {
            identify.switchTo(command.clientId(), Objects.requireNonNullElse(command.label(), settings.label()));
        }
        return identify.ensureSent(connection.epoch(), connection) && publisher.send(command, connection);
    }

    @Override
    public void drop(final long realNs) {
        connection.drop(realNs);
    }

    @Override
    public long linkDelayNs() {
        return relay == null ? link.delay().delayNs() : relay.linkDelayNs();
    }

    /** Returns why a machine's last operation failed, or null if it did not. */
    public FencegateException failureOf(final LeaseMachine machine) {
        return switch (machine.state()) {
            case REFUSED -> {
                final long token = machine.grant() == null
                        ? machine.command().answer().token()
                        : machine.grant().token();
                yield Refusals.of(machine.resource(), token, machine.response());
            }
            case LOST -> new LeaseLostException(machine.loss(), HolderIdentity.UNKNOWN);
            case CANCELLED -> new WaitCancelledException(machine.resource());
            case TIMED_OUT -> unreachable(machine.timedOutKind(), machine.resource(), true);
            default -> null;
        };
    }

    /** Returns why the sequencer refuses the login, or null. */
    public LoginRefusedException loginRefusal() {
        return logins.refusal() == null || connection.isConnected() ? null : refused("endpoints=" + endpoints());
    }

    private LoginRefusedException refused(final String details) {
        return logins.isUnsigned()
                ? LoginRefusedException.ofUnsigned(logins.name(), details)
                : new LoginRefusedException(logins.refusal(), logins.name(), "refusedBy=sequencer " + details);
    }

    /** Returns why a command got no response, as far as that is known. */
    public FencegateException unreachable(final LeaseCommand command) {
        return unreachable(command.kind(), command.resource(), command.isTimedOut());
    }

    /** Like {@link #unreachable(LeaseCommand)}, for a command that may not have been started. */
    public FencegateException unreachable(final CommandKind kind, final String resource, final boolean isTimedOut) {
        final boolean isConnected = connection.isConnected();
        final String details = "unreachable=sequencer endpoints=" + endpoints() + " connected="
                + isConnected + " command=" + kind + " resource=" + resource + " callTimeoutMs="
                + TimeUnit.NANOSECONDS.toMillis(settings.times().callTimeoutNs());
        if (Thread.currentThread().isInterrupted() && !isTimedOut) {
            return new NotReachableException(
                    "The thread was interrupted: " + details + ". The call can be retried.", null);
        }
        if (logins.refusal() != null && !isConnected) {
            return refused("endpoints=" + endpoints() + " command=" + kind + " resource=" + resource);
        }
        if (relay != null && !relay.isConnected()) {
            return relay.failure();
        }
        if (relay == null && !link.isConnected()) {
            return new NotReachableException(
                    "Cannot reach the sequencer without a running media driver: " + details
                            + ". Start the driver; the client reconnects automatically.",
                    link.lastError());
        }
        if (isConnected) {
            return new NotReachableException(
                    "The sequencer did not respond: " + details
                            + ". Check that a majority of its nodes are running and connected.",
                    null);
        }
        final Throwable cause = connection.lastError();
        if (relay != null) {
            return new NotReachableException(
                    "The proxy reaches no sequencer node: " + details + ". Check that the nodes are running.", cause);
        }
        return new NotReachableException(
                "No sequencer node responded: " + details
                        + ". Check that the nodes are running, that these are their ingress endpoints, and that"
                        + " they can reach this client's egress channel. " + NAT_ADVICE,
                cause == null ? link.lastError() : cause);
    }

    @Override
    public void close() {
        isClosed = true;
        connection.close();
        connection.closeSignal();
        ipc.close();
    }
}
