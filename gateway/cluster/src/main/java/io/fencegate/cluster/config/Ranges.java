package io.fencegate.cluster.config;

/** Reports a configuration value that is out of range. */
public final class Ranges {
    private Ranges() {}

    /** Throws an {@link IllegalArgumentException} that names the value and the rule, unless the condition holds. */
    public static void check(final boolean isValid, final String name, final long value, final String rule) {
        if (!isValid) {
            throw new IllegalArgumentException(name + "=" + value + " must be " + rule);
        }
    }
}
