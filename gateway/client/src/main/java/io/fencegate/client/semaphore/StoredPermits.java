package io.fencegate.client.semaphore;

import io.fencegate.codecs.text.NameText;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The record that stores a semaphore's size.
 *
 * @param permits the number of slots that callers use
 * @param slots how many slots may be held, which is more until a reduction is complete
 */
public record StoredPermits(int permits, int slots) {
    private static final Pattern FORMAT = Pattern.compile("permits=([1-9][0-9]{0,3}) slots=([1-9][0-9]{0,3})");

    /** Throws {@link IllegalStateException} if the record is anything else. */
    public static StoredPermits parse(final String resource, final byte[] payload) {
        final Matcher match = FORMAT.matcher(new String(payload, StandardCharsets.US_ASCII));
        if (!match.matches()) {
            throw new IllegalStateException(
                    "The resource " + NameText.printable(resource)
                            + " has a record that is not a semaphore's. Give the semaphore another name, or delete that resource.");
        }
        return new StoredPermits(Integer.parseInt(match.group(1)), Integer.parseInt(match.group(2)));
    }

    public byte[] toBytes() {
        return ("permits=" + permits + " slots=" + slots).getBytes(StandardCharsets.US_ASCII);
    }
}
