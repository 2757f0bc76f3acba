package io.fencegate.client.connection;

import io.fencegate.client.FencegateClient;
import io.fencegate.client.LastRecord;
import io.fencegate.client.connection.engine.acquire.CommandListener;
import io.fencegate.client.connection.engine.acquire.Tenures;
import io.fencegate.client.connection.engine.callback.Callbacks;
import io.fencegate.client.connection.engine.lock.LockTable;
import io.fencegate.client.connection.engine.loop.ClientLoop;
import io.fencegate.client.connection.engine.loop.ClientSource;
import io.fencegate.client.connection.engine.loop.Reachability;
import io.fencegate.client.connection.engine.read.Queries;
import io.fencegate.client.connection.engine.read.SharedReads;
import io.fencegate.client.external.LockService;
import io.fencegate.client.fetch.ReadStart;
import io.fencegate.client.link.JvmFlags;
import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.LogRecord;
import io.fencegate.client.log.LogState;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.client.semaphore.SemaphoreNames;
import io.fencegate.core.grant.ResourceName;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A thread-safe connection that provides locks, leader elections, fenced writes and replicated logs. One per process is
 * enough.
 *
 * <pre>{@code
 * try (var gate = FencegateConnection.connect("fencegate://seq0,seq1,seq2?gateway=gw");
 *         var held = gate.lock("orders").acquire()) {
 *     held.write(bytes);
 * }
 * }</pre>
 *
 * <p>A daemon thread renews leases and reconnects. It never runs user code. The JVM needs the flag
 * {@code --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED}.
 */
public final class FencegateConnection implements AutoCloseable {
    private static final Duration TTL_DEFAULT = Duration.ofSeconds(30);
    private static final Duration TTL_MIN = Duration.ofMillis(ConnectionString.TTL_MIN_MS);
    private static final Duration TTL_MAX = Duration.ofHours(24);

    private final Participants participants = new Participants();
    private final String description;
    private final ClientLoop loop;
    private final LockTable locks;
    private final Queries queries;
    private final SharedReads reads;
    private final Reachability reachability;
    private final ClientWarmUp warmUp;
    private final Duration ttlDefault;

    static {
        // An outage is their first use, and a class whose initialization meets a full heap stays unusable.
        RevocationReason.values();
        ConnectionState.values();
    }

    private FencegateConnection(
            final ClientLoop loop, final LockTable.Source tenures, final String description, final Duration ttl) {
        this.loop = loop;
        this.description = description;
        this.ttlDefault = ttl;
        this.locks = new LockTable(loop, tenures);
        this.reads = new SharedReads(loop);
        this.queries = new Queries(loop, reads);
        this.reachability = new Reachability(loop, description.replaceAll("\\p{Cc}", "?"));
        this.warmUp = new ClientWarmUp(loop);
    }

    /** {@code service} grants the locks, or is null if the sequencer does. */
    private static FencegateConnection open(
            final ConnectionString url, final LockService service, final Consumer<ClientLoop> start) {
        JvmFlags.check();
        final Duration timeout = ClientSources.timeoutOf(Objects.requireNonNull(url, "url"));
        final ClientSource source = ClientSources.of(url, service == null);
        final FencegateConnection connection = new FencegateConnection(
                new ClientLoop(source, timeout),
                service == null ? Tenures.ofSequencer() : Tenures.ofService(service),
                url.toString(),
                url.ttl().orElse(TTL_DEFAULT));
        start.accept(connection.loop);
        connection.warmUp.start();
        return connection;
    }

    /**
     * Internal: returns a connection for a command. It logs nothing, and its locks can be {@linkplain
     * HeldLock#delegate() delegated}.
     *
     * @param client a client that has reached the sequencer; the connection takes it over, and closes it
     * @param timeout the client's call timeout
     * @param listener receives what the command shows
     * @return the connection
     * @hidden
     */
    public static FencegateConnection ofCommand(
            final FencegateClient client, final Duration timeout, final CommandListener listener) {
        final ClientLoop loop = new ClientLoop(new CommandSource(client, timeout), timeout);
        loop.log().mute();
        final FencegateConnection connection =
                new FencegateConnection(loop, Tenures.ofCommand(listener), "command", TTL_DEFAULT);
        loop.start();
        return connection;
    }

    /**
     * Connects to {@code FENCEGATE_URL} or, if that is not set, to the local {@code fencegate up}.
     *
     * @return the connection
     */
    public static FencegateConnection connect() {
        return connect(ConnectionString.fromEnvironment(System.getenv())
                .orElseGet(() -> ConnectionString.parse(ConnectionString.LOCAL)));
    }

    /**
     * Parses a connection string and calls {@link #connect(ConnectionString)}.
     *
     * @param url the connection string
     * @return the connection
     * @throws IllegalArgumentException if the string is invalid
     */
    public static FencegateConnection connect(final String url) {
        return connect(ConnectionString.parse(url));
    }

    /**
     * Connects and waits for the sequencer to respond. Until the timeout, it also waits for a local server
     * to start and for host names to resolve. It starts an embedded media driver if one is needed.
     *
     * @param url the connection string
     * @return the connection
     * @throws IllegalStateException if a required JVM flag is missing, or Agrona or Aeron is incompatible
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond in time
     * @throws io.fencegate.client.error.LoginRefusedException if the login is refused
     */
    public static FencegateConnection connect(final ConnectionString url) {
        return open(url, null, ClientLoop::start);
    }

    /**
     * Parses a connection string and calls {@link #connectInBackground(ConnectionString)}.
     *
     * @param url the connection string
     * @return the connection
     * @throws IllegalArgumentException if the string is invalid
     */
    public static FencegateConnection connectInBackground(final String url) {
        return connectInBackground(ConnectionString.parse(url));
    }

    /**
     * Returns a connection at once, even if no server is running or no host name resolves. It keeps trying to connect
     * until it is closed, and is {@link ConnectionState#DISCONNECTED} until it succeeds. Meanwhile calls wait or fail as
     * in any outage, except that every acquire that gives up throws
     * {@link io.fencegate.client.error.NotReachableException}: none reports the lock as taken. While the login is
     * refused, calls throw {@link io.fencegate.client.error.LoginRefusedException}.
     *
     * @param url the connection string
     * @return the connection
     * @throws IllegalStateException if a required JVM flag is missing, or Agrona or Aeron is incompatible
     * @throws IllegalArgumentException if the credentials file cannot be read
     * @throws io.fencegate.client.error.NotReachableException if the connection string names no sequencer
     */
    public static FencegateConnection connectInBackground(final ConnectionString url) {
        return open(url, null, ClientLoop::startInBackground);
    }

    /**
     * Connects to a gateway that enforces another lock service's tokens. Locks come from that service, and no sequencer is
     * used. If the service fails, an acquire throws {@link io.fencegate.client.error.NotReachableException}. Elections
     * are not available. The gateway is first contacted by an acquire or a read.
     *
     * @param url a connection string such as {@code fencegate://?gateway=gw}
     * @param service the lock service; closing the connection releases its locks, but does not close it
     * @return the connection
     * @throws IllegalArgumentException if the connection string is invalid
     */
    public static FencegateConnection connect(final String url, final LockService service) {
        return open(ConnectionString.parse(url), Objects.requireNonNull(service, "service"), ClientLoop::start);
    }

    /**
     * Returns a lock with the connection's TTL, 30 s by default. It does not acquire the lock.
     *
     * @param name 1 to 128 bytes of UTF-8 without control characters
     * @return the lock
     */
    public FencedLock lock(final String name) {
        return lock(name, ttlDefault);
    }

    /**
     * Returns a lock without acquiring it. All objects for one name refer to the same lock.
     *
     * @param name 1 to 128 bytes of UTF-8 without control characters
     * @param ttl how long the lease outlives its last renewal, 50 ms to 24 h
     * @return the lock
     * @throws IllegalArgumentException if the name or TTL is invalid
     */
    public FencedLock lock(final String name, final Duration ttl) {
        checkName(name);
        checkTtl(ttl);
        return new FencedLock(locks, queries, name, ttl);
    }

    /**
     * Returns a non-reentrant lock with the connection's TTL, 30 s by default. It does not acquire the lock.
     *
     * @param name 1 to 128 bytes of UTF-8 without control characters
     * @return the mutex
     */
    public FencedMutex mutex(final String name) {
        return mutex(name, ttlDefault);
    }

    /**
     * Returns a non-reentrant lock without acquiring it. It is the same lock as {@link #lock} returns for the name.
     *
     * @param name 1 to 128 bytes of UTF-8 without control characters
     * @param ttl how long the lease outlives its last renewal, 50 ms to 24 h
     * @return the mutex
     * @throws IllegalArgumentException if the name or TTL is invalid
     */
    public FencedMutex mutex(final String name, final Duration ttl) {
        checkName(name);
        checkTtl(ttl);
        return new FencedMutex(locks, queries, name, ttl);
    }

    /**
     * Returns a semaphore whose permits have the connection's TTL. It acquires nothing.
     *
     * @param name 1 to 120 bytes of UTF-8 without control characters
     * @param permits 1 to 1,000; all callers must agree
     * @return the semaphore
     */
    public FencedSemaphore semaphore(final String name, final int permits) {
        return semaphore(name, permits, ttlDefault);
    }

    /**
     * Returns a semaphore without acquiring a permit.
     *
     * @param name 1 to 120 bytes of UTF-8 without control characters
     * @param permits 1 to 1,000; all callers must agree
     * @param ttl how long a permit outlives its last renewal, 50 ms to 24 h
     * @return the semaphore
     * @throws IllegalArgumentException if an argument is invalid
     * @throws UnsupportedOperationException if the connection uses an external lock service
     */
    public FencedSemaphore semaphore(final String name, final int permits, final Duration ttl) {
        locks.checkSequencer("A semaphore");
        checkName(name);
        checkTtl(ttl);
        return new FencedSemaphore(locks, queries, new SemaphoreNames(name, permits), ttl);
    }

    /**
     * Returns a set of locks with the connection's TTL. It does not acquire them.
     *
     * @param names 1 to 1,000 names, in any order; duplicates count once
     * @return the set
     */
    public FencedLockSet lockAll(final Collection<String> names) {
        return lockAll(names, ttlDefault);
    }

    /**
     * Returns a set of locks without acquiring them.
     *
     * @param names 1 to 1,000 names, in any order; duplicates count once
     * @param ttl how long each lease outlives its last renewal, 50 ms to 24 h
     * @return the set
     * @throws IllegalArgumentException if an argument is invalid
     */
    public FencedLockSet lockAll(final Collection<String> names, final Duration ttl) {
        return new FencedLockSet(locks, names, name -> lock(name, ttl), queries.timeout());
    }

    /**
     * Returns the calls that show who holds and awaits locks, and revoke them.
     *
     * @return the calls
     * @throws UnsupportedOperationException if the connection uses an external lock service
     */
    public Leases leases() {
        locks.checkSequencer("A list of leases");
        return new Leases(queries, this::checkName);
    }

    /**
     * Returns an election with the connection's TTL. It does not join the election.
     *
     * @param name the name of the lock that the leader holds
     * @return the election
     */
    public LeaderElection election(final String name) {
        return election(name, ttlDefault);
    }

    /**
     * Returns an election without joining it.
     *
     * @param name the name of the lock that the leader holds
     * @param ttl how long a dead leader delays its successor, 50 ms to 24 h
     * @return the election
     */
    public LeaderElection election(final String name, final Duration ttl) {
        if (!loop.hasSequencer()) {
            throw new UnsupportedOperationException("An election needs the sequencer. With a LockService, use lock().");
        }
        return new LeaderElection(lock(name, ttl), loop, queries, participants);
    }

    /**
     * Reads the last accepted record of a resource without locking it.
     *
     * @param name the resource name
     * @return the record, or empty if none was ever written
     * @throws IllegalStateException if the connection has no gateway
     * @throws io.fencegate.client.error.NotReachableException if the gateway does not respond in time
     */
    public Optional<LastRecord> read(final String name) {
        checkName(name);
        return queries.read(name);
    }

    /**
     * Streams a resource's records from a bookmark, up to the last one that was acknowledged before the call. The read
     * is complete or throws. A resource without records is empty. Snapshots are skipped.
     *
     * @param name the resource name
     * @param from {@link Bookmark#START}, or a bookmark of this resource
     * @param handler receives each record and the bookmark after it, in order, on the calling thread; its exception ends
     *     the read
     * @return the bookmark from which to read or follow on
     * @throws IllegalArgumentException if the bookmark is of another resource
     * @throws io.fencegate.client.error.HistoryChangedException if the resource no longer has the history that leads to
     *     the bookmark, or is deleted during the read
     * @throws io.fencegate.client.error.HistoryTrimmedException if a requested record has been removed
     * @throws io.fencegate.client.error.NotReachableException if the gateway does not respond in time, or the thread is
     *     interrupted
     */
    public Bookmark read(
            final String name, final Bookmark from, final BiConsumer<? super LogRecord, ? super Bookmark> handler) {
        checkName(name);
        return reads.read(ReadStart.of(name, from), Objects.requireNonNull(handler, "handler"));
    }

    /**
     * Streams a resource's records from an offset, as {@link #read(String, Bookmark, BiConsumer)} does. An offset does not
     * identify a history. Only one that this connection has returned lately is checked like a bookmark.
     *
     * @param name the resource name
     * @param offset of the first record, or {@link io.fencegate.client.log.Offsets#FIRST}
     * @param handler receives the records in order, on the calling thread; its exception ends the read
     * @return the resource's next offset, from which to read or follow on
     * @throws io.fencegate.client.error.HistoryTrimmedException if a requested record has been removed
     * @throws io.fencegate.client.error.HistoryChangedException if the resource is deleted during the read, or the offset
     *     was returned for a history that the resource no longer has
     * @throws io.fencegate.client.error.OffsetMismatchException if the offset is above the next one
     * @throws io.fencegate.client.error.NotReachableException if the gateway does not respond in time, or the thread is
     *     interrupted
     */
    public long read(final String name, final long offset, final Consumer<? super LogRecord> handler) {
        checkName(name);
        return reads.read(name, offset, Objects.requireNonNull(handler, "handler"));
    }

    /**
     * Follows a resource: delivers its records from a bookmark, and then each new one, without a gap or a repeat across
     * restarts, leader changes and restores. It returns once the gateway has accepted the bookmark, and until then throws
     * what {@link #read(String, Bookmark, BiConsumer)} throws. Snapshots are skipped.
     *
     * @param name the resource name, which need not exist yet
     * @param from {@link Bookmark#START}, or a bookmark of this resource
     * @param handler receives one record at a time and the bookmark after it, on a background thread; it may block, and
     *     its exception ends the follow
     * @return the follower, which the caller closes
     */
    public Follower follow(
            final String name, final Bookmark from, final BiConsumer<? super LogRecord, ? super Bookmark> handler) {
        checkName(name);
        Objects.requireNonNull(handler, "handler");
        final ReadStart start = ReadStart.of(name, from);
        return new Follower(reads, start, (record, after) -> handler.accept(record, start.bookmarkAt(after)));
    }

    /**
     * Follows a resource from an offset, as {@link #follow(String, Bookmark, BiConsumer)} does. It checks the offset and
     * throws as {@link #read(String, long, Consumer)} does. Any restore of the gateway ends it.
     *
     * @param name the resource name, which need not exist yet
     * @param offset of the first record, at most the next one; or one of the {@link io.fencegate.client.log.Offsets}
     * @param handler receives one record at a time on a background thread; it may block, and its exception ends the
     *     follow
     * @return the follower, which the caller closes
     */
    public Follower follow(final String name, final long offset, final Consumer<? super LogRecord> handler) {
        checkName(name);
        Objects.requireNonNull(handler, "handler");
        return new Follower(reads, reads.returned().startAt(name, offset), (record, after) -> handler.accept(record));
    }

    /**
     * Opens the feed of all names with a prefix, in all partitions. It returns once the gateways have accepted the
     * bookmark, and until then throws what {@link Feed#poll} throws.
     *
     * @param prefix the start of the names; empty matches all. The connection must be allowed to read every such name.
     * @param from a bookmark of this prefix, or one of the constants of {@link FeedBookmark}
     * @return the feed, which the caller closes
     * @throws IllegalArgumentException if the prefix is invalid, or the bookmark is of another
     * @throws io.fencegate.client.error.NotReachableException if a gateway does not respond in time, or the thread is
     *     interrupted
     */
    public Feed feed(final String prefix, final FeedBookmark from) {
        return new Feed(reads.newFeed(prefix, Objects.requireNonNull(from, "from")));
    }

    /**
     * Returns a replicated log whose lock has the connection's TTL, 30 s by default.
     *
     * @param name the name of the resource and of its lock
     * @param state an empty state, to which the log applies the resource's records from now on
     * @return the log, as a standby
     */
    public ReplicatedLog log(final String name, final LogState state) {
        return log(name, state, ttlDefault);
    }

    /**
     * Returns a replicated log. It does not acquire the lock, and does not wait for the gateway.
     *
     * @param name the name of the resource and of its lock
     * @param state an empty state, to which the log applies the resource's records from now on
     * @param ttl how long a dead holder delays a take-over, 50 ms to 24 h
     * @return the log, as a standby
     * @throws IllegalStateException if the connection has no gateway
     */
    public ReplicatedLog log(final String name, final LogState state, final Duration ttl) {
        return new ReplicatedLog(mutex(name, ttl), reads, Objects.requireNonNull(state, "state"));
    }

    /**
     * Lists the resources that have records or are marked as kept, and that this connection may use, in all partitions.
     * It throws what {@link
     * #list(String, String, int)} throws.
     *
     * @param prefix the start of the resource names; empty matches all
     * @return the resources, in byte order of their names
     */
    public List<ResourceInfo> list(final String prefix) {
        return list(prefix, "", Integer.MAX_VALUE);
    }

    /**
     * Returns one page of {@link #list(String)}.
     *
     * @param prefix the start of the resource names; empty matches all
     * @param after the last name of the previous page; empty for the first page
     * @param limit the most entries; only the last page has fewer
     * @return the resources, in byte order of their names
     * @throws io.fencegate.client.error.RefusedException if a gateway refuses
     * @throws io.fencegate.client.error.NotReachableException if any partition does not respond in time
     */
    public List<ResourceInfo> list(final String prefix, final String after, final int limit) {
        return reads.list(prefix, after, limit);
    }

    /** {@return the id under which this connection holds leases} */
    public long clientId() {
        return loop.clientId();
    }

    /** {@return whether the connection reaches its servers} */
    public ConnectionState state() {
        if (loop.isClosed()) {
            return ConnectionState.CLOSED;
        }
        return reachability.isInOutage() ? ConnectionState.DISCONNECTED : ConnectionState.CONNECTED;
    }

    /**
     * Returns why the connection does not work, if that is more than a silent server or a call to {@link #close()}. While
     * it is {@link ConnectionState#DISCONNECTED}, the cause may pass, as a name that does not resolve or a refused login
     * may. Once it is {@link ConnectionState#CLOSED}, the cause is permanent, and every call throws it.
     *
     * @return the cause, or empty
     */
    public Optional<RuntimeException> failure() {
        return Optional.ofNullable(loop.failure());
    }

    /**
     * Adds a listener that receives the current state and then each change, in order, ending with
     * {@link ConnectionState#CLOSED}.
     *
     * @param listener called on a background thread, for one state at a time; it may block
     * @return this connection
     */
    public FencegateConnection onStateChange(final Consumer<? super ConnectionState> listener) {
        Objects.requireNonNull(listener, "listener");
        final Executor serial = Callbacks.newSerialExecutor();
        final AtomicReference<ConnectionState> reported = new AtomicReference<>();
        reachability.observe(() -> {
            final ConnectionState state = state();
            if (reported.get() != state) {
                serial.execute(() -> Callbacks.runGuarded(() -> listener.accept(state)));
                reported.set(state);
            }
        });
        return this;
    }

    /**
     * Adds an observer of acquires, writes, losses and reconnects.
     *
     * @param observer must not block or call this connection
     */
    public void addObserver(final ConnectionObserver observer) {
        loop.observers().add(new ObserverAdapter(Objects.requireNonNull(observer, "observer")));
    }

    /**
     * Removes an observer, if it was added. A call to it that has begun may still be running.
     *
     * @param observer the observer
     */
    public void removeObserver(final ConnectionObserver observer) {
        loop.observers().remove(new ObserverAdapter(observer));
    }

    /** {@return the number of locks that are held, and not known to be lost} It visits every lock. */
    public int heldLocks() {
        return locks.heldCount();
    }

    /**
     * Returns how many records the slowest {@link Follower} has yet to handle. A follower learns of new records only when
     * it fetches, and so not during an outage or while its buffer is full. The chunks of a snapshot do not count once the
     * follower has fetched the first of them.
     *
     * @return the number of records; 0 without followers
     */
    public long followerLag() {
        return reads.followerLag();
    }

    /**
     * Closes candidates, releases all leases and fails waiting calls with {@link IllegalStateException}. Locks that are
     * still held are lost. Any thread or callback may call it, more than once. If the sequencer is unreachable it gives
     * up after a few seconds, and the leases expire.
     *
     * <p>Leader jobs and candidates are interrupted first, and it waits up to 3 s for them. One that is still running then,
     * or a job that made this call, keeps its lease and may write until it returns, for at most one more TTL. A
     * lock from {@link FencedMutex#forJob()} is kept until it is closed or its TTL has passed.
     *
     * @throws io.fencegate.client.error.FencegateException after closing, what {@link HeldLock#close()} would throw for
     *     a lock that this thread has acquired and not released
     */
    @Override
    public void close() {
        participants.close();
        loop.close();
        warmUp.awaitEnd();
        locks.throwUnseenFailure();
    }

    @Override
    public String toString() {
        return "FencegateConnection[" + description + "]";
    }

    int activeNames() {
        return locks.size();
    }

    /** Returns the number of responses in the current session with a resource's gateway. */
    long gatewayResponses(final String name) {
        return loop.locked(() -> loop.client().gatewayLink(name).session().responses());
    }

    static void checkTtl(final Duration ttl) {
        if (ttl.compareTo(TTL_MIN) < 0 || ttl.compareTo(TTL_MAX) > 0) {
            throw new IllegalArgumentException("The TTL must be from 50 ms to 24 h: ttl=" + ttl);
        }
    }

    private void checkName(final String name) {
        loop.checkOpen();
        if (!ResourceName.isValid(Objects.requireNonNull(name, "name"))) {
            throw new IllegalArgumentException("Invalid name '" + name + "': " + ResourceName.RULE);
        }
        loop.log().checkNormalized(name);
    }
}
