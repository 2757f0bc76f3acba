package io.fencegate.assembly.config;

import java.util.Collection;
import java.util.stream.Collectors;

/** An invalid configuration. The message names the setting, its value and origin, and what is expected. */
public final class ConfigurationException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int LISTED_MAX = 20;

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
