package io.fencegate.core.access;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** Public API: a permission on a name prefix. A set of rights is a bit mask, whose bits are stable across releases. */
public enum Right {
    /** Acquire, renew and release leases, and cancel one's own waits. Includes {@link #WRITE}. */
    ACQUIRE(1),
    /** Revoke any holder's lease. */
    REVOKE(2),
    /** Watch, list and describe leases. */
    WATCH(4),
    /** Read and change access rules, and run other operator commands. Requires an empty prefix. */
    OPERATE(8),
    /** Read, follow and list resources. Needs feature level 8. */
    READ(16),
    /** Write, trim and delete with a grant or ticket. Includes {@link #READ}. Needs feature level 8. */
    WRITE(32);

    /** The bit mask that allows everything. It leaves out the rights that {@link #ACQUIRE} includes. */
    public static final int ALL = 15;

    /** The bits of all constants. */
    static final int KNOWN = 63;

    private final int bit;

    Right(final int bit) {
        this.bit = bit;
    }

    /** {@return this right's bit, a power of two} */
    public int bit() {
        return bit;
    }

    /**
     * Tests a bit mask for this right.
     *
     * @param rights a bit mask of {@link Right#bit()} values
     * @return whether the mask includes it
     */
    public boolean isIn(final int rights) {
        return (rights & bit) != 0;
    }

    /**
     * Tests a bit mask for this right, or one that includes it.
     *
     * @param rights a bit mask of {@link Right#bit()} values
     * @return whether the mask allows what this right does
     */
    public boolean isGivenBy(final int rights) {
        return isIn(rights) || this == READ && WRITE.isGivenBy(rights) || this == WRITE && ACQUIRE.isIn(rights);
    }

    /**
     * Decodes a bit mask, ignoring unknown bits.
     *
     * @param rights a bit mask of {@link Right#bit()} values
     * @return the rights in declaration order
     */
    public static Set<Right> of(final int rights) {
        final Set<Right> found = EnumSet.noneOf(Right.class);
        for (final Right right : values()) {
            if (right.isIn(rights)) {
                found.add(right);
            }
        }
        return found;
    }

    /** {@return the display name, in lower case} */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
