package io.fencegate.app.config;

import java.util.Collection;
import java.util.stream.Collectors;

/**
 * The configuration is wrong: the message says which setting of which origin, and what would be right.
 */
public final class ConfigurationException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int LISTED_MAX = 20;

    /**
     * A sentence for the user.
     *
     * @param message names the setting, its value and its origin
     */
    public ConfigurationException(final String message) {
        super(message);
    }

    /** Joins the first few items for a message, and counts the others. */
    static String list(final String separator, final Collection<String> items) {
        final String listed = items.stream().limit(LISTED_MAX).collect(Collectors.joining(separator));
        return items.size() <= LISTED_MAX
                ? listed
                : listed + separator + "and " + (items.size() - LISTED_MAX) + " more";
    }
}
