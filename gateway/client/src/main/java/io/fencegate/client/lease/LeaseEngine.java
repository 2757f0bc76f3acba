package io.fencegate.client.lease;

import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.link.AeronLink;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.login.LoginSupplier;
import io.fencegate.client.sequencer.CommandPublisher;
import io.fencegate.client.sequencer.EgressAdapter;
import io.fencegate.client.sequencer.IdentifyPublisher;
import io.fencegate.client.sequencer.SequencerConnection;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.Jitter;
import io.fencegate.client.session.RequestIds;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.LeaseAnswer;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseSession;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.login.LoginPlace;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.agrona.LangUtil;

/**
 * Everything under way at the sequencer, over one connection: takes in answers, lets each task go on from them, and
 * sends what is due. A command is sent again, with its requestId, until it is answered or its time is over: after a
 * silence, to a new leader, on a new connection. The sequencer answers a repeated command as it answered the first one.
 *
 * <p>The client's thread.
 */
final class LeaseEngine implements AutoCloseable {
    /** Longer than the sequencer lets anybody wait, which it says itself. */
    private static final long WAIT_MAX_NS = TimeUnit.DAYS.toNanos(2);

    /** Most acquires and releases under way. */
    static final int PENDING_MAX = 256;

    /** Most heals under way. */
    static final int HEALS_MAX = 64;

    /** Most leases that are kept. */
    static final int KEEPERS_MAX = 1024;

    /** Most watches. */
    static final int WATCHES_MAX = 64;

    static {
        // A pending lease may have its acquire and a cancel under way, a watch its end, and one call may block.
        if (3 * PENDING_MAX + HEALS_MAX + KEEPERS_MAX + 2 * WATCHES_MAX + 1 > LeaseSession.COMMANDS_MAX) {
            throw new ExceptionInInitializerError("limits contradict each other: COMMANDS_MAX is too small");
        }
    }

    private final CommandPublisher publisher = new CommandPublisher();
    private final List<LeaseTask> tasks = new ArrayList<>();
    private final Keepers keepers = new Keepers();
    private final AbandonedAcquires abandoned;
    private final IdentifyPublisher identify;
    private final LeaseWaits waits;
    private final LeaseSession session;
    private final SequencerConnection connection;
    private final AeronLink link;
    private final LoginSupplier logins;
    private final String endpoints;
    private final CallTimes times;
    private final CallTimer timer;
    private final ClientThread thread;
    private final RequestIds requestIds;
    private final Consumer<Grant> renewed;
    private final Jitter jitter;
    private boolean hasBegun;
    private Throwable thrown;

    LeaseEngine(
            final LeaseCalls.Place place,
            final CallTimes times,
            final AeronLink link,
            final CallTimer timer,
            final boolean isSoleHolder) {
        this.abandoned = new AbandonedAcquires(this, isSoleHolder);
        this.identify = new IdentifyPublisher(place.clientId(), place.label());
        this.waits = new LeaseWaits(this, timer);
        final SplittableRandom random = new SplittableRandom(place.chance());
        this.jitter = bound -> bound <= 0 ? 0 : random.nextLong(bound + 1);
        this.session = new LeaseSession(times);
        this.endpoints = place.ingressEndpoints();
        this.logins = new LoginSupplier(place.login(), LoginPlace.SEQUENCER);
        this.times = times;
        this.link = link;
        this.timer = timer;
        this.thread = place.thread();
        this.renewed = place.renewed();
        this.requestIds = new RequestIds(place.chance());
        this.connection = new SequencerConnection(
                link,
                endpoints,
                place.egressChannel(),
                logins,
                times.newRetryTimer(),
                times.newBackoff(jitter),
                new EgressAdapter(session));
    }

    int poll() {
        if (!hasBegun) {
            return 0;
        }
        final long realNs = System.nanoTime();
        final long nowNs = timer.nowNs();
        int workCount = connection.poll(realNs);
        if (logins.takeHopeless()) {
            session.giveUp();
        }
        session.settle(nowNs);
        workCount += runTasks(realNs, nowNs);
        abandoned.work();
        if (connection.isConnected()) {
            workCount += send(realNs, nowNs);
        }
        if (thrown != null) {
            final Throwable first = thrown;
            thrown = null;
            LangUtil.rethrowUnchecked(first);
        }
        return workCount;
    }

    /** Tells a listener of the host something. What it throws, the poll throws, once everything else has gone on. */
    void tell(final Runnable news) {
        try {
            news.run();
        } catch (final RuntimeException | Error ex) {
            if (thrown == null) {
                thrown = ex;
            } else if (thrown != ex) {
                thrown.addSuppressed(ex);
            }
        }
    }

    private int runTasks(final long realNs, final long nowNs) {
        int workCount = 0;
        for (int i = tasks.size() - 1; i >= 0; i--) {
            final LeaseTask task = tasks.get(i);
            workCount += task.work(realNs, nowNs);
            if (task.isOver()) {
                remove(task);
            }
        }
        return workCount;
    }

    private int send(final long realNs, final long nowNs) {
        final long epoch = connection.epoch();
        int workCount = 0;
        for (int i = 0; i < session.size(); i++) {
            final LeaseCommand command = session.command(i);
            if (session.isSendDue(command, nowNs, epoch)) {
                final boolean isSent = identify.ensureSent(epoch, connection) && publisher.send(command, connection);
                session.onTried(command, isSent, nowNs, realNs, epoch);
                if (!isSent) {
                    // Nothing overtakes it: a sequencer that has much to remember would take it for a late repeat.
                    break;
                }
                workCount++;
            }
        }
        if (session.takeSilence(nowNs)) {
            connection.drop(realNs);
            workCount++;
        }
        return workCount;
    }

    /** Begins a command that has the time of a call, and of its wait. */
    void begin(final LeaseCommand command) {
        final long waitNs = TimeUnit.MILLISECONDS.toNanos(Math.max(0, command.waitMs()));
        hasBegun = true;
        session.begin(
                command,
                times.attemptTimeoutNs(),
                timer.nowNs() + times.callTimeoutNs() + Math.min(waitNs, WAIT_MAX_NS));
        keepers.onBegun(command);
    }

    /** Begins a command that is repeated until it is answered or forgotten. */
    void beginEndless(final LeaseCommand command, final long attemptNs) {
        hasBegun = true;
        session.begin(command, Math.min(attemptNs, times.attemptTimeoutNs()), LeaseCommand.NO_DEADLINE);
        keepers.onBegun(command);
    }

    void add(final LeaseTask task) {
        hasBegun = true;
        tasks.add(task);
        if (task instanceof LeaseKeeper keeper) {
            keepers.add(keeper, session);
        }
    }

    void remove(final LeaseTask task) {
        tasks.remove(task);
        if (task instanceof LeaseKeeper keeper) {
            keepers.remove(keeper);
        }
    }

    /** An acquire begins. Returns whether another caller may receive the same grant. */
    boolean onAcquire(final String resource) {
        abandoned.onAcquire(resource);
        boolean isShared = false;
        for (final LeaseTask task : tasks) {
            if (task instanceof PendingLease other
                    && !other.isAbandoned()
                    && other.resource().equals(resource)) {
                other.share();
                isShared = true;
            } else if (task instanceof PendingHeal heal && heal.resource().equals(resource)) {
                isShared = true;
            }
        }
        return isShared;
    }

    boolean checkSession() {
        hasBegun = true;
        return connection.isConnected();
    }

    /** Checks a limit on tasks of one kind. */
    void checkCount(final Class<? extends LeaseTask> kind, final int limit) {
        int count = 0;
        for (final LeaseTask task : tasks) {
            count += kind.isInstance(task) && !task.isOver() ? 1 : 0;
        }
        if (count >= limit) {
            throw new IllegalStateException("Too many operations are in progress: kind=" + kind.getSimpleName()
                    + " limit=" + limit + ". Poll the client until some complete, or close some.");
        }
    }

    /** What a listener throws must not hide what the call has got: the next poll throws it then. */
    int pollFor(final BooleanSupplier isOver) {
        try {
            return poll();
        } catch (final RuntimeException | Error ex) {
            if (!isOver.getAsBoolean()) {
                throw ex;
            }
            thrown = ex;
            return 1;
        }
    }

    /** Why the sequencer does not let this client in; null if it does, or did not say. */
    LoginRefusedException refusal() {
        return logins.refusal() == null || connection.isConnected()
                ? null
                : new LoginRefusedException(
                        logins.refusal(), logins.name(), "unreachable=sequencer endpoints=" + endpoints);
    }

    /** Begins a command within a blocking call, and waits for its answer. */
    LeaseAnswer call(final LeaseCommand command) {
        thread.enterAlone();
        try {
            begin(command);
            waits.command(command);
            return command.answer();
        } finally {
            thread.exit(true);
        }
    }

    /** Why the sequencer did not answer a command, as far as is known. */
    FencegateException unreachable(final LeaseCommand command) {
        final boolean isConnected = connection.isConnected();
        final String facts = "unreachable=sequencer endpoints=" + endpoints + " connected=" + isConnected + " command="
                + command.kind() + " resource=" + command.resource() + " callTimeoutMs="
                + TimeUnit.NANOSECONDS.toMillis(times.callTimeoutNs());
        final boolean isInterrupted = Thread.currentThread().isInterrupted();
        if (isInterrupted && !command.isTimedOut()) {
            return new NotReachableException(
                    "The thread was interrupted: " + facts + ". The call can be retried.", null);
        }
        if (logins.refusal() != null && !isConnected) {
            return new LoginRefusedException(logins.refusal(), logins.name(), facts);
        }
        if (!link.isConnected()) {
            return new NotReachableException(
                    "Cannot reach the sequencer without a running media driver: " + facts
                            + ". Start the driver; the client reconnects automatically.",
                    link.lastError());
        }
        if (isConnected) {
            return new NotReachableException(
                    "The sequencer did not respond: " + facts
                            + ". Check that a majority of its nodes are running and connected.",
                    null);
        }
        final Throwable cause = connection.lastError();
        return new NotReachableException(
                "No sequencer node responded: " + facts
                        + ". Check that the nodes are running, that these are their ingress endpoints, and that"
                        + " they can reach this client's egress channel.",
                cause == null ? link.lastError() : cause);
    }

    /** Says something once, without waiting for the answer: where it is not taken, wait or lease end by themselves. */
    void farewell(final LeaseCommand last) {
        if (connection.isConnected()) {
            publisher.send(last, connection);
        }
    }

    LeaseWaits waits() {
        return waits;
    }

    AbandonedAcquires abandoned() {
        return abandoned;
    }

    LeaseSession session() {
        return session;
    }

    CallTimes times() {
        return times;
    }

    RequestIds requestIds() {
        return requestIds;
    }

    Jitter jitter() {
        return jitter;
    }

    /** A grant was answered anew: whoever writes under it opens with this seal from now on. */
    void onRenewed(final Grant grant) {
        renewed.accept(grant);
    }

    ClientThread thread() {
        return thread;
    }

    @Override
    public void close() {
        if (!hasBegun) {
            return;
        }
        for (final LeaseTask task : tasks) {
            if (task instanceof PendingLease pending) {
                pending.farewell();
            }
        }
        try {
            finishReleases();
        } finally {
            hasBegun = false;
            tasks.clear();
            connection.close();
        }
    }

    /** Drops everything else first, so that closing acquires nothing and calls no listener. */
    private void finishReleases() {
        tasks.removeIf(task -> !(task instanceof PendingLease pending && pending.isAbandoned()));
        for (int i = session.size() - 1; i >= 0; i--) {
            final LeaseCommand command = session.command(i);
            final boolean isCleanUp = command.kind() == CommandKind.RELEASE
                    || command.kind() == CommandKind.CANCEL_WAIT
                    || abandoned.concerns(command.resource());
            if (!isCleanUp) {
                session.forget(command);
            }
        }
        thrown = null;
        waits.beforeClose(() -> abandoned.isEmpty() && !session.isReleasing());
    }
}
