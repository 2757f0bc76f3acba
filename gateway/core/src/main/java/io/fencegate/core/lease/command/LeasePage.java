package io.fencegate.core.lease.command;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Selects one page of live leases: those whose names start with a prefix and sort after a given name. Expired leases
 * that have not been swept are skipped, which is still work, so the number of leases scanned is limited too. The
 * buffers are borrowed until the page has been listed.
 *
 * <p>Mutable and reused; not thread-safe.
 */
public final class LeasePage {
    private static final byte[] EMPTY = new byte[0];

    private final UnsafeBuffer prefix = new UnsafeBuffer(EMPTY);
    private final UnsafeBuffer after = new UnsafeBuffer(EMPTY);
    private int leasesMax;
    private int scansMax;

    /** Selects the names with this prefix; all names if it is empty. */
    public LeasePage prefix(final DirectBuffer buffer, final int offset, final int length) {
        prefix.wrap(buffer, offset, length);
        return this;
    }

    /** Starts after this name, which need not exist; at the first name if it is empty. */
    public LeasePage after(final DirectBuffer buffer, final int offset, final int length) {
        after.wrap(buffer, offset, length);
        return this;
    }

    /**
     * Sets the page's limits.
     *
     * @param leasesMax the most leases to return, from 0
     * @param scansMax the most leases to scan, live or expired, from 1
     */
    public LeasePage atMost(final int leasesMax, final int scansMax) {
        this.leasesMax = leasesMax;
        this.scansMax = scansMax;
        return this;
    }

    public DirectBuffer prefix() {
        return prefix;
    }

    public DirectBuffer after() {
        return after;
    }

    public int leasesMax() {
        return leasesMax;
    }

    public int scansMax() {
        return scansMax;
    }
}
