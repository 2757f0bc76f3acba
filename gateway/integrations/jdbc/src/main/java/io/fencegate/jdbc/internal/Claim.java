package io.fencegate.jdbc.internal;

import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.connection.RetainedLease;
import io.fencegate.client.error.LockLostException;

/**
 * A lock's name, token and retained lease. Unlike a {@link HeldLock}, it can still fence a transaction after the unlock.
 * One thread uses it.
 */
public final class Claim implements AutoCloseable {
    private final HeldLock held;
    private final long token;
    private final RetainedLease lease;
    private int users = 1;

    /** Retains the lease, unless the lock is lost or released. */
    public Claim(final HeldLock held) {
        this.held = held;
        token = held.token();
        lease = held.retain();
    }

    public String name() {
        return held.name();
    }

    long token() {
        return token;
    }

    /** Keeps the lease until one more {@link #close}. */
    public Claim share() {
        users++;
        return this;
    }

    /** Throws if the lease is known to have ended, or the token is below the stored one. */
    void refuseIfStale(final long tokenStored) {
        if (tokenStored > token) {
            throw new LockLostException(name(), token, "the database has the higher token " + tokenStored, null);
        }
        if (!lease.isHeld()) {
            throw leaseEnded();
        }
    }

    /** Throws unless the sequencer confirms the lease. */
    void confirm() {
        if (!lease.isConfirmed()) {
            throw leaseEnded();
        }
    }

    private LockLostException leaseEnded() {
        // The client then knows that the holder has seen the loss.
        held.isHeld();
        return new LockLostException(name(), token, "its lease has ended", null);
    }

    @Override
    public void close() {
        if (--users == 0) {
            lease.close();
        }
    }
}
