package io.fencegate.core.registry;

/** What a client asks of the registry. The numeric codes are stable across releases. */
public enum RegistryAction {
    /** Registers a journal that is about to be created, if the partition cannot have had one. */
    CREATE(1),
    /** Registers a journal that is about to be created with the token floor of an operator, which may be 0. */
    DECLARE(2),
    /** Registers a journal that exists. */
    ADOPT(3),
    /** Removes the entry with this partition and journal ID. */
    FORGET(4);

    private final int code;

    RegistryAction(final int code) {
        this.code = code;
    }

    /** {@return the numeric code used on the wire} */
    public int code() {
        return code;
    }

    /** Returns the constant with a code, or null if there is none. */
    public static RegistryAction ofCode(final int code) {
        for (final RegistryAction known : values()) {
            if (known.code == code) {
                return known;
            }
        }
        return null;
    }
}
