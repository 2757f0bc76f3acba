package io.fencegate.core.access;

import io.fencegate.core.grant.ResourceName;

/**
 * A principal's prefix in a credentials file; see {@link RuleSet#rightsOf}.
 *
 * <p>Immutable and thread-safe.
 */
public final class NamePrefix {
    /** The empty prefix, which matches every name. */
    public static final NamePrefix NONE = new NamePrefix("");

    private final String text;

    /**
     * Creates a prefix.
     *
     * @throws IllegalArgumentException if the text is neither empty nor a valid resource name
     */
    public NamePrefix(final String text) {
        if (!text.isEmpty() && !ResourceName.isValid(text)) {
            throw new IllegalArgumentException("invalid prefix: " + ResourceName.RULE);
        }
        this.text = text;
    }

    /** Returns whether this prefix matches every name. */
    public boolean isEmpty() {
        return text.isEmpty();
    }

    public String text() {
        return text;
    }
}
