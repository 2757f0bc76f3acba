package io.fencegate.client.semaphore;

import io.fencegate.codecs.text.NameText;
import io.fencegate.core.grant.ResourceName;
import java.util.regex.Pattern;

/**
 * The locks that make up a semaphore. Clients in every language use the same names.
 *
 * @param name the semaphore's name
 * @param permits the number of slots
 */
public record SemaphoreNames(String name, int permits) {
    public static final int PERMITS_MAX = 1000;

    /** Returned by {@link #slotOf} for any other lock. */
    public static final int NO_SLOT = -1;

    private static final Pattern SLOT = Pattern.compile("0|[1-9][0-9]{0,2}");

    /** Throws {@link IllegalArgumentException} for an invalid name or number. */
    public SemaphoreNames {
        if (!ResourceName.isValid(name) || !ResourceName.isValid(settingsOf(name))) {
            throw new IllegalArgumentException(
                    "A semaphore's name must be 1 to 120 bytes of UTF-8 without control characters: name="
                            + NameText.printable(name));
        }
        if (permits < 1 || permits > PERMITS_MAX) {
            throw new IllegalArgumentException("A semaphore has 1 to " + PERMITS_MAX + " permits: permits=" + permits);
        }
    }

    /** Returns what all of its locks' names begin with. */
    public String prefix() {
        return name + "/";
    }

    public String slot(final int number) {
        return prefix() + number;
    }

    /** Returns the lock that the first waiter holds, and the others await. */
    public String queue() {
        return prefix() + "queue";
    }

    /** Returns the resource that stores the number of permits, and whose lock guards a change. */
    public String settings() {
        return settingsOf(name);
    }

    /** Returns {@link #settings()} of a semaphore's name. */
    public static String settingsOf(final String name) {
        return name + "/permits";
    }

    /** Returns the lock with which a slot's holder claims this number of permits. It is no longer than {@link #settings()}. */
    public String claim(final int slot, final int attempt) {
        return claimsOf(name) + "%03x%03x".formatted(permits, (slot + attempt * PERMITS_MAX) & 0xfff);
    }

    /** Returns what the names of a semaphore's claims begin with. */
    static String claimsOf(final String name) {
        return name + "/~";
    }

    /** Returns the slot that a lock with this semaphore's prefix is, or {@link #NO_SLOT}. */
    public int slotOf(final String lock) {
        final String suffix = lock.substring(prefix().length());
        return SLOT.matcher(suffix).matches() && Integer.parseInt(suffix) < permits
                ? Integer.parseInt(suffix)
                : NO_SLOT;
    }
}
