package io.fencegate.core.registry;

/** The registry's response. The numeric codes are stable across releases. */
public enum RegistryOutcome {
    /** The registry was listed, or already was as requested. */
    UNCHANGED(1),
    /** The entry was added, updated or removed. */
    CHANGED(2),
    /** The partition has another journal, or one that has replaced this one. */
    TAKEN(10),
    /** A journal with another partition count has some of the same names. */
    OVERLAP(11),
    /** The partition has no entry, but may have had a journal. */
    UNPROVEN(12),
    /** The registry does not have the stamp that a report expects. */
    OUTDATED(13);

    private final int code;

    RegistryOutcome(final int code) {
        this.code = code;
    }

    /** {@return the numeric code used on the wire} */
    public int code() {
        return code;
    }

    /** {@return whether the change was refused} */
    public boolean isRefusal() {
        return code >= TAKEN.code;
    }

    /** Returns the constant with a code, or null if there is none. */
    public static RegistryOutcome ofCode(final int code) {
        for (final RegistryOutcome known : values()) {
            if (known.code == code) {
                return known;
            }
        }
        return null;
    }
}
