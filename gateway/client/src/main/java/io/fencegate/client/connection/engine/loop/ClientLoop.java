package io.fencegate.client.connection.engine.loop;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.engine.callback.Callbacks;
import io.fencegate.client.connection.engine.callback.ClientLog;
import io.fencegate.client.connection.engine.callback.Observers;
import io.fencegate.client.connection.engine.future.Futures;
import io.fencegate.client.connection.engine.jvm.Heap;
import io.fencegate.client.connection.engine.jvm.RelayLoops;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.link.DaemonThreads;
import io.fencegate.client.link.Libraries;
import io.fencegate.client.link.OutOfMemory;
import io.fencegate.client.link.Server;
import io.fencegate.client.sequencer.SequencerLink;
import io.fencegate.client.session.LinkDelay;
import io.fencegate.client.session.writer.WindowPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Shares one polling client between threads. The lifecycle methods and those that take the mutex are thread-safe; the
 * client, and whatever comes from it, may be used only with the mutex held.
 *
 * <p>One mutex guards the client and all tasks. Nothing waits for a server or runs user code while holding it. A
 * background thread runs the duty cycle; blocking writers also run it when it is late, so they cannot starve renewals.
 *
 * <pre>
 *   CONNECTING ---&gt; SERVING ---&gt; DAMAGED ---&gt; RECONNECTING
 *                      ^----------------------------'
 * </pre>
 *
 * <p>A close ends any state, and {@link LoopDrain} then releases the leases. {@link LoopIdle} decides how the background
 * thread waits, and {@link CallerWait} how the application's threads do.
 *
 * <p>An {@link OutOfMemoryError} under the mutex may leave the client half updated. The loop then discards the client,
 * which loses the held locks, and connects a new one. A {@link LinkageError} on any thread, or an unexpected exception
 * on the loop's, would only recur. It closes the connection, and every call then names it.
 */
public final class ClientLoop {
    /** The states of the client. Any thread may move to {@link #DAMAGED}, and only the loop's thread to the others. */
    private enum State {
        /** The loop's thread makes the first client, and runs no duty cycles yet. */
        CONNECTING,

        SERVING,

        /** The client may be half updated. No duty cycle runs until it is discarded. */
        DAMAGED,

        /** Until the source has a new client, tasks run against the closed one or none, and so still time out. */
        RECONNECTING
    }

    /** How often a call that waits for a client checks whether the login was refused. */
    public static final long LOGIN_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The writes that one lock may have pending, unless its {@link WindowPool} enlarges its window. */
    private static final int WINDOW_WRITES_MAX = 256;

    /** The total length of their payloads, in bytes. */
    private static final int WINDOW_LENGTH_MAX = 1 << 20;

    /** An enlarged window holds 40 ms of 200,000 writes a second, or of 100 MB a second. */
    private static final int LARGE_WINDOW_WRITES_MAX = 8192;

    private static final int LARGE_WINDOW_LENGTH_MAX = 4 << 20;

    /** Half of the 256 responses that the sequencer keeps for a client, so that it still recognizes a repeat. */
    private static final int COMMAND_WINDOW = 128;

    private static final int LOCK_YIELDS_MAX = 32;
    private static final int BACKLOG_POLLS_MAX = 32;
    private static final long CYCLE_LATE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final ReentrantLock mutex = new ReentrantLock();
    private final AtomicReference<State> state = new AtomicReference<>(State.CONNECTING);

    private final Supplier<Boolean> cycle = this::cycleAndPlan;
    private final BooleanSupplier lockedCycle = () -> locked(cycle);
    private final List<Task> tasks = new ArrayList<>();
    private final Callbacks callbacks = new Callbacks(this::awaitMutex);
    private final ClientLog log = new ClientLog(callbacks);
    private final Observers observers = new Observers(log);
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final Thread thread;
    private final LoopIdle idle;
    private final CallerWait callers;
    private final CallerSleep callerSleep = new CallerSleep(new SleeperLoop());
    private final UnsafeBuffer payloadView = new UnsafeBuffer();
    private final ClientSource source;
    private final long timeoutNs;

    /** Null unless the connection uses a proxy. */
    private final RelaySleep relay;

    private LoopLocks locks;
    private WindowPool windows;
    private FencegateClient client;
    private FencegateClient replacement;
    private volatile LinkDelay directDelay = new LinkDelay();

    private volatile boolean hasConnected;
    private Activity activity = Activity.RESTING;
    private boolean hadProgress;
    private boolean hadClientWork;
    private boolean hadCallbacks;
    private long cycledNs = System.nanoTime();
    private volatile long startedNs = System.nanoTime();
    private volatile boolean isClosed;
    private volatile Throwable failure;

    static {
        // A loss is its first use, and a class whose initialization meets a full heap stays unusable.
        LossReason.values();
    }

    public ClientLoop(final ClientSource source, final Duration timeout) {
        this.source = source;
        this.timeoutNs = timeout.toNanos();
        relay = source.sleeper() == null ? null : new RelaySleep(this, source.sleeper());
        thread = DaemonThreads.create(
                "fencegate-connection", relay == null ? this::run : () -> RelayLoops.runCounted(this::run));
        idle = new LoopIdle(thread, relay, callerSleep);
        callers = new CallerWait(this, idle, this::cycleForCaller, callerSleep);
        tasks.add(callerSleep);
    }

    /** Connects on the loop's thread, so that Aeron's threads are daemons too, and waits for the result. */
    public void start() {
        Heap.prepare();
        thread.start();
        Futures.join(started);
    }

    /** Starts without a client, as if it had been discarded, and returns at once. */
    public void startInBackground() {
        source.connectLater();
        state.set(State.RECONNECTING);
        Heap.prepare();
        thread.start();
    }

    /** Runs an action on a callback thread once there is a client, unless the connection is closed by then. */
    public void runWhenStarted(final Runnable action) {
        started.thenRun(() -> {
            if (!isClosed) {
                callbacks.tryExecute(action);
            }
        });
    }

    /** Waits for the first client, or throws as if {@code server} had not responded. It also ends a grace period after a wait. */
    public void awaitClient(final Server server, final String resource, final long waitNs) {
        final long startNs = System.nanoTime();
        while (!Futures.await(started, LOGIN_CHECK_NS)) {
            checkFirstLogin();
            final long waitedNs = System.nanoTime() - startNs;
            if (waitedNs >= timeoutNs || waitedNs > waitNs && graceLeftNs(startNs + waitNs) <= 0) {
                throw timedOut(server, resource);
            }
        }
    }

    /** See {@link ClientSource#graceNs()}. */
    public long graceNs() {
        return source.graceNs();
    }

    /** Returns what is left of the grace period if the servers have been silent since the given time. */
    public long graceLeftNs(final long sinceNs) {
        return graceNs() + exchangeDelayNs() - (System.nanoTime() - silentSinceNs(sinceNs));
    }

    /**
     * Returns since when the servers can have been silent for a call that began at {@code startNs}. A background
     * connection's first attempt does not count, because the link's delay is not known until it ends.
     */
    public long silentSinceNs(final long startNs) {
        final long nowNs = System.nanoTime();
        if (!started.isDone() && source.connectFailure() == null && nowNs - startedNs < timeoutNs) {
            return nowNs;
        }
        return startedNs - startNs > 0 ? startedNs : startNs;
    }

    /** Returns the refusal that keeps a background connection from its first client, or null. Calls fail with it. */
    public LoginRefusedException firstLoginRefusal() {
        return !started.isDone() && source.connectFailure() instanceof LoginRefusedException refused ? refused : null;
    }

    /** Throws the {@link #firstLoginRefusal()}, if there is one. */
    public void checkFirstLogin() {
        final LoginRefusedException refused = firstLoginRefusal();
        if (refused != null) {
            refused.fillInStackTrace();
            throw refused;
        }
    }

    public long clientId() {
        return source.clientId();
    }

    /** Whether the servers have been reached at least once. */
    public boolean hasConnected() {
        return hasConnected;
    }

    void onConnected() {
        hasConnected = true;
    }

    /** Returns the server to which there is no session, or null. */
    Server unreachableServer() {
        return client == null ? Server.SEQUENCER : client.unreachableServer();
    }

    /** Returns what keeps the connection from a session, if that is more than a silent server, or else null. */
    public FencegateException connectFailure() {
        return locked(() -> {
            if (!hasClient() || !source.hasSequencer()) {
                return source.connectFailure();
            }
            return lacksProxy() ? client.proxyFailure() : client.loginRefusal();
        });
    }

    /** Returns whether a server is missing because of the login, and not because it is silent. */
    public boolean isLoginRefused(final Server server) {
        return locked(() -> server == Server.GATEWAY && hasClient() && !lacksProxy()
                ? client.isGatewayLoginRefused()
                : connectFailure() instanceof LoginRefusedException);
    }

    /** Returns whether the client has lost its proxy. Needs the mutex. */
    boolean lacksProxy() {
        return client != null && client.proxyFailure() != null;
    }

    /** Returns what has closed the connection, or else {@link #connectFailure()}. Null after a plain close. */
    public RuntimeException failure() {
        if (isClosed) {
            return failure == null ? null : closedException();
        }
        return connectFailure();
    }

    /** Returns what has closed the connection, or null. */
    public Throwable fatalError() {
        return failure;
    }

    public ClientLog log() {
        return log;
    }

    public Observers observers() {
        return observers;
    }

    public boolean isClosed() {
        return isClosed;
    }

    public void checkOpen() {
        if (isClosed) {
            throw closedException();
        }
    }

    /** Fails all waiters, releases all leases and waits for that, except for the leases that outlive a close. */
    public void close() {
        isClosed = true;
        wake();
        stopped.join();
    }

    public IllegalStateException closedException() {
        return failure == null
                ? new IllegalStateException("The Fencegate connection is closed.")
                : new IllegalStateException(
                        "The Fencegate connection is closed, because it cannot work. " + describe(failure), failure);
    }

    private static String describe(final Throwable cause) {
        return cause instanceof LinkageError ? Libraries.explain(cause).getMessage() : "The cause is " + cause;
    }

    private void fail(final Throwable cause) {
        if (failure == null) {
            failure = cause;
        }
        isClosed = true;
    }

    public boolean hasSequencer() {
        return source.hasSequencer();
    }

    public boolean hasGateway() {
        return source.hasGateway();
    }

    public void checkGateway() {
        if (!hasGateway()) {
            throw new IllegalStateException(
                    "Reads and writes need a gateway: add gateway=HOST to the connection string.");
        }
    }

    public FencegateClient client() {
        return client;
    }

    public SequencerLink sequencer() {
        return client.leaseCalls().link();
    }

    public void setLocks(final LoopLocks table) {
        locks = table;
    }

    /** A response to a request from the given time has shown a token of a resource. Needs the mutex. */
    public void onTokenSeen(final String resource, final long token, final long requestedNs) {
        locks.onTokenSeen(resource, token, requestedNs);
    }

    public WindowPool windows() {
        return windows;
    }

    /** Returns a buffer with which the holder of the mutex may wrap a payload. */
    public UnsafeBuffer payloadView() {
        return payloadView;
    }

    /** Whether {@link #client()} may be given new work. */
    public boolean hasClient() {
        return state.get() == State.SERVING;
    }

    public Callbacks callbacks() {
        return callbacks;
    }

    public boolean isSequencerUnreachable() {
        return isDamaged() || unreachableServer() == Server.SEQUENCER;
    }

    /** Returns how long a call waits without progress. */
    public long timeoutNs() {
        return timeoutNs + exchangeDelayNs();
    }

    public long configuredTimeoutNs() {
        return timeoutNs;
    }

    /** Returns how long the network may delay a call. */
    public long exchangeDelayNs() {
        return relay == null ? directDelay.exchangeDelayNs() : relay.exchangeDelayNs();
    }

    public String noLeaderReport() {
        return locked(() -> client == null ? "" : client.noLeaderReport());
    }

    public NotReachableException timedOut(final Server server, final String resource) {
        if (isLoginRefused(server)) {
            return refusedLogin(server, resource);
        }
        return new NotReachableException(
                "The " + server + " did not respond in time: unreachable=" + server + " resource=" + resource
                        + " timeoutMs=" + TimeUnit.NANOSECONDS.toMillis(timeoutNs)
                        + (server == Server.GATEWAY ? noLeaderReport() : "")
                        + ". Check that it is running at the address in the connection string.",
                connectFailure());
    }

    /** Returns the exception for a call that ends while the login is repeated, as during a rotation. */
    public NotReachableException refusedLogin(final Server server, final String resource) {
        final FencegateException cause = connectFailure();
        return new NotReachableException(
                "The login has failed, and is being retried: server=" + server + " resource=" + resource
                        + (cause == null ? ". Check the name and secret." : ""),
                cause);
    }

    public void add(final Task task) {
        update(() -> {
            checkOpen();
            tasks.add(task);
        });
    }

    public <T> T locked(final Supplier<T> action) {
        return locked(action, Supplier::get);
    }

    public <A, T> T locked(final A argument, final Function<A, T> action) {
        return locked(action, argument, Function::apply);
    }

    /** Passing the arguments lets the action capture nothing, so that the call does not allocate. */
    public <A, B, T> T locked(final A first, final B second, final BiFunction<A, B, T> action) {
        lock();
        try {
            return action.apply(first, second);
        } catch (final Error error) {
            throw noteError(error);
        } finally {
            unlock(false);
        }
    }

    /** Changes guarded state and wakes the loop to act on it. */
    public void update(final Runnable change) {
        lock();
        try {
            change.run();
        } catch (final Error error) {
            throw noteError(error);
        } finally {
            mutex.unlock();
        }
        wake();
    }

    /** The mutex is held for microseconds, which is less than it costs to sleep and be woken. */
    private void lock() {
        for (int yields = 0; !mutex.tryLock(); yields++) {
            if (yields == LOCK_YIELDS_MAX) {
                mutex.lock();
                return;
            }
            Thread.yield();
        }
    }

    private void unlock(final boolean hasPolled) {
        try {
            if (relay != null) {
                relay.onUnlock(hasPolled || isDamaged() || locks != null && locks.hasReady());
            }
        } finally {
            mutex.unlock();
        }
        callerSleep.onUnlocked();
    }

    private void awaitMutex() {
        mutex.lock();
        mutex.unlock();
    }

    private Error noteError(final Error error) {
        if (OutOfMemory.isCauseOf(error)) {
            state.set(State.DAMAGED);
        } else if (error instanceof LinkageError && Thread.currentThread() != thread) {
            fail(error);
            wake();
            throw closedException();
        }
        return error;
    }

    /** Has the loop discard the client and its locks, once the heap has room. It needs no mutex. */
    public void markDamaged() {
        state.set(State.DAMAGED);
        wake();
    }

    /** Whether the client is about to be discarded, so that nothing it reports can be trusted. */
    public boolean isDamaged() {
        return state.get() == State.DAMAGED;
    }

    public void wake() {
        idle.wake();
    }

    public LoopIdle idle() {
        return idle;
    }

    public CallerWait callers() {
        return callers;
    }

    /** Polls a source on a caller's thread if the mutex is free, or runs a whole duty cycle if the loop is late. */
    void tryPoll(final Polled source, final long nowNs) {
        if (mutex.tryLock()) {
            try {
                if (nowNs - cycledNs > idle.sleepMaxNs() + CYCLE_LATE_NS) {
                    cycleForCaller();
                } else {
                    source.poll();
                }
            } catch (final Error error) {
                throw noteCallersError(error);
            } finally {
                unlock(true);
            }
        }
    }

    /** A caller may have had little stack left, and the client may then be half updated. */
    private Error noteCallersError(final Error error) {
        if (error instanceof StackOverflowError) {
            state.set(State.DAMAGED);
            return error;
        }
        return noteError(error);
    }

    private void run() {
        if (state.get() == State.CONNECTING && !connect()) {
            return;
        }
        try {
            while (!isClosed) {
                runState();
            }
            if (failure == null) {
                new LoopDrain(this, tasks, locks).run(() -> stopped.complete(null));
            }
        } catch (final Throwable unexpected) {
            fail(unexpected);
        } finally {
            Callbacks.runGuarded(this::reportFailure);
            stop();
        }
        while (callbacks.supervise()) {
            LockSupport.parkNanos(LoopIdle.SLEEP_MAX_NS);
        }
    }

    /** Returns false if there is no client, and {@link #start()} throws why. */
    private boolean connect() {
        try {
            use(source.connect());
            return true;
        } catch (final Throwable unconnected) {
            CloseHelper.quietClose(source);
            started.completeExceptionally(
                    unconnected instanceof LinkageError ? Libraries.explain(unconnected) : unconnected);
            return false;
        }
    }

    private void runState() {
        try {
            switch (state.get()) {
                case SERVING, RECONNECTING -> serve();
                case DAMAGED -> discardClient();
                default -> throw new IllegalStateException("state=" + state);
            }
        } catch (final Error error) {
            if (!OutOfMemory.isCauseOf(error)) {
                throw error;
            }
            Heap.pause();
        }
    }

    private void serve() {
        if (source.hasFailed()) {
            discardClient();
        } else {
            idle.idle(relay == null ? locked(cycle) : RelayLoops.runLimited(lockedCycle));
            followServers();
        }
    }

    /** Does nothing until the heap has room. */
    private void discardClient() {
        if (Heap.pause()) {
            state.set(State.DAMAGED);
            final LossReason reason = source.hasFailed() ? source.failureReason() : LossReason.OUT_OF_MEMORY;
            update(() -> tasks.forEach(task -> task.onClientGone(reason)));
            CloseHelper.quietCloseAll(client, replacement);
            replacement = null;
            source.reset();
            state.set(State.RECONNECTING);
        }
    }

    void cycleAndIdle() {
        idle.idle(locked(cycle));
    }

    /** The pool is new too, because a full heap may have left the old one half updated. */
    private void use(final FencegateClient connected) {
        windows =
                new WindowPool(WINDOW_WRITES_MAX, WINDOW_LENGTH_MAX, LARGE_WINDOW_WRITES_MAX, LARGE_WINDOW_LENGTH_MAX);
        callerSleep.use(source.newResponseWait());
        if (source.hasSequencer()) {
            connected.leaseCalls().link().engine().window(COMMAND_WINDOW);
        }
        if (relay != null) {
            relay.use(connected, source.relay());
        }
        directDelay = connected.directDelay();
        client = connected;
        final State before = state.get();
        if (before != State.DAMAGED) {
            hasConnected |= before != State.RECONNECTING;
            state.compareAndSet(before, State.SERVING);
        }
        if (!started.isDone()) {
            startedNs = System.nanoTime();
        }
        started.complete(null);
    }

    /** The client's poll comes first in a cycle, so one more sends what the tasks have just started. */
    private void cycleForCaller() {
        if (!isClosed && !isDamaged()) {
            cycle();
            if (hadProgress) {
                cycle();
            }
        }
    }

    private boolean cycleAndPlan() {
        final boolean hasWorked = cycle();
        if (relay != null) {
            relay.plan(tasks, locks, activity, hasWorked, hadCallbacks || isClosed);
        }
        return hasWorked;
    }

    private boolean cycle() {
        if (isDamaged()) {
            return false;
        }
        final int workCount = client == null ? 0 : pollClient();
        cycledNs = System.nanoTime();
        boolean hasProgress = false;
        Activity busiest = Activity.RESTING;
        for (int i = 0; i < tasks.size(); i++) {
            hasProgress |= tasks.get(i).work(cycledNs);
            busiest = busiest.max(tasks.get(i).activity());
        }
        hadProgress = hasProgress;
        hadClientWork = workCount > 0;
        activity = busiest;
        idle.setResting(activity == Activity.RESTING);
        final boolean isQueued = activity == Activity.AWAITING_GRANT && source.hasSequencer() && hasClient();
        idle.setGrantSignal(isQueued ? sequencer().grantSignal() : null);
        tasks.removeIf(Task::isDone);
        hadCallbacks = callbacks.supervise();
        // A caller that polls for itself should not have to share its core with this loop.
        if (callers.isAnyPolling()) {
            return false;
        }
        if (hasProgress || workCount > 0 && client.hasBacklog()) {
            idle.onActivity(cycledNs);
        }
        return hasProgress || workCount > 0;
    }

    /** One poll takes only ten responses, and on a busy host the yield after a duty cycle costs a whole time slice. */
    private int pollClient() {
        int last = pollOnce();
        int workCount = last;
        for (int polls = 1; polls < BACKLOG_POLLS_MAX && last > 0 && client.hasBacklog(); polls++) {
            last = pollOnce();
            workCount += last;
        }
        return workCount;
    }

    private int pollOnce() {
        return relay == null ? client.poll() : relay.pollClient();
    }

    private void followServers() {
        if (replacement == null) {
            replacement = source.reconnectIfMoved();
        }
        if (replacement != null) {
            final FencegateClient old = client;
            final Runnable closeOld = () -> CloseHelper.close(old);
            update(() -> {
                tasks.forEach(task -> task.onClientGone(source.moveReason()));
                use(replacement);
                replacement = null;
            });
            callbacks.execute(closeOld);
        }
    }

    /** Holders and leaders learn the cause with their loss, and do not take it for a plain close. */
    private void reportFailure() {
        if (failure != null) {
            if (!log.isMuted()) {
                Callbacks.report(closedException().getMessage(), failure);
            }
            update(() -> tasks.forEach(task -> task.onClientGone(LossReason.FAILED)));
        }
    }

    private void stop() {
        try {
            update(() -> {
                tasks.forEach(Task::onClosing);
                tasks.forEach(task -> task.onClientGone(LossReason.CLOSED));
                tasks.clear();
            });
        } finally {
            try {
                CloseHelper.quietCloseAll(client, replacement, source);
            } finally {
                started.complete(null);
                stopped.complete(null);
            }
        }
    }

    /** This loop, as a caller that sleeps on the sockets runs it. */
    private final class SleeperLoop implements CallerSleep.Loop {
        @Override
        public long runLocked(final LongSupplier action) {
            lock();
            try {
                return action.getAsLong();
            } catch (final Error error) {
                throw noteCallersError(error);
            } finally {
                unlock(true);
            }
        }

        @Override
        public boolean isServing() {
            return !isClosed && !isDamaged();
        }

        @Override
        public boolean cycle() {
            final boolean hadBacklog = sequencer().engine().hasBacklog();
            ClientLoop.this.cycle();
            // A task may start a command without reporting progress. An older backlog waits for a response.
            final boolean hasNewCommand = !hadBacklog && sequencer().engine().hasBacklog();
            return hadProgress || hadClientWork || hasNewCommand || locks.hasReady();
        }
    }
}
