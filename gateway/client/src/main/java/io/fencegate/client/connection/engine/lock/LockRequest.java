package io.fencegate.client.connection.engine.lock;

import io.fencegate.client.connection.engine.callback.Callbacks;
import io.fencegate.client.error.LockLostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The acquire options and loss listeners of one lock object. Thread-safe. */
public final class LockRequest {
    /** The shortest TTL that the sequencer accepts. */
    public static final long TTL_MIN_MS = 50;

    private static final Duration MINIMUM_HOLD_MAX = Duration.ofHours(24);

    private enum Kind {
        RENEWED,
        PLAIN,
        /** A renewed lease for one write, which goes with the open. The application never sees the lock. */
        SINGLE_WRITE,
        /** A plain lease that only its holder's unlock releases. */
        JOB,
        /** A renewed lease for one name of a set. */
        MEMBER,
        /** A renewed lease for a semaphore's slot. The semaphore reports the acquire to observers. */
        SLOT,
        /** A renewed lease that a semaphore takes for itself. Neither the application nor observers see it. */
        AUXILIARY
    }

    private final String name;
    private final Duration ttl;
    private final boolean isReentrant;
    private final long minimumHoldNs;
    private final Kind kind;
    private volatile List<Consumer<? super LockLostException>> lossListeners = List.of();

    /** A reentrant lock belongs to the calling thread, which may acquire it again. */
    public LockRequest(final String name, final Duration ttl, final boolean isReentrant) {
        this(name, ttl, isReentrant, 0, Kind.RENEWED);
    }

    private LockRequest(
            final String name,
            final Duration ttl,
            final boolean isReentrant,
            final long minimumHoldNs,
            final Kind kind) {
        this.minimumHoldNs = minimumHoldNs;
        this.kind = kind;
        this.name = name;
        this.ttl = ttl;
        this.isReentrant = isReentrant;
    }

    public static LockRequest member(final String name, final Duration ttl) {
        return new LockRequest(name, ttl, false, 0, Kind.MEMBER);
    }

    public static LockRequest slot(final String name, final Duration ttl) {
        return new LockRequest(name, ttl, false, 0, Kind.SLOT);
    }

    public static LockRequest auxiliary(final String name, final Duration ttl) {
        return new LockRequest(name, ttl, false, 0, Kind.AUXILIARY);
    }

    /** Returns a copy whose leases last at least this long from their grant. */
    public LockRequest withMinimumHold(final Duration minimum) {
        return copy(checkMinimumHold(minimum).toNanos(), kind);
    }

    /** Returns a copy whose leases are not renewed. */
    public LockRequest withoutRenewal() {
        return copy(minimumHoldNs, isJob() ? Kind.JOB : Kind.PLAIN);
    }

    /** Returns a copy whose leases are not renewed, and outlive the connection. */
    public LockRequest forJob() {
        return copy(minimumHoldNs, Kind.JOB);
    }

    /** Returns a copy for one write that goes with the open, or this request if its options rule that out. */
    LockRequest forSingleWrite() {
        return kind == Kind.RENEWED && minimumHoldNs == 0 ? copy(0, Kind.SINGLE_WRITE) : this;
    }

    private LockRequest copy(final long minimumNs, final Kind copyKind) {
        final LockRequest copy = new LockRequest(name, ttl, isReentrant, minimumNs, copyKind);
        copy.lossListeners = lossListeners;
        return copy;
    }

    public static Duration checkMinimumHold(final Duration minimum) {
        if (minimum.isNegative() || minimum.compareTo(MINIMUM_HOLD_MAX) > 0) {
            throw new IllegalArgumentException("The minimum hold time must be from 0 to 24 h: minimum=" + minimum);
        }
        return minimum;
    }

    /** Adds a callback for the loss of any tenure that was acquired with this request. */
    public synchronized void onLost(final Consumer<? super LockLostException> listener) {
        final List<Consumer<? super LockLostException>> all = new ArrayList<>(lossListeners);
        all.add(listener);
        lossListeners = all;
    }

    public String name() {
        return name;
    }

    public Duration ttl() {
        return ttl;
    }

    public long minimumHoldNs() {
        return minimumHoldNs;
    }

    /** The TTL of the acquire. It covers the minimum, so that not even a crash can end the lease before that. */
    public long firstTtlMs() {
        return Math.max(ttl.toMillis(), ceilMs(minimumHoldNs));
    }

    public static long ceilMs(final long durationNs) {
        return (durationNs + 999_999) / 1_000_000;
    }

    public boolean isRenewed() {
        return kind != Kind.PLAIN && kind != Kind.JOB;
    }

    public boolean isAuxiliary() {
        return kind == Kind.AUXILIARY;
    }

    boolean isMember() {
        return kind == Kind.MEMBER;
    }

    boolean isAcquireObserved() {
        return kind != Kind.SLOT && kind != Kind.AUXILIARY;
    }

    public boolean isSingleWrite() {
        return kind == Kind.SINGLE_WRITE;
    }

    public boolean isJob() {
        return kind == Kind.JOB;
    }

    /** Whether a failed attempt costs a tick of a schedule. */
    boolean isScheduled() {
        return isJob() || minimumHoldNs > 0;
    }

    boolean isReentrant() {
        return isReentrant;
    }

    boolean hasLossListeners() {
        return !lossListeners.isEmpty();
    }

    void notifyLost(final LockLostException loss) {
        lossListeners.forEach(listener -> Callbacks.runGuarded(() -> listener.accept(loss)));
    }
}
