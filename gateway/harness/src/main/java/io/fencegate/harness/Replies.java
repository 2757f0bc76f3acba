package io.fencegate.harness;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Decodes the proxy's replies, as a {@link RespConnection} returns them. */
public final class Replies {
    private Replies() {}

    /**
     * The reply to {@code FG.ACQUIRE}.
     *
     * @param ticket the grant as text
     * @param token its token
     * @param nextOffset the resource's next offset
     */
    public record Lock(String ticket, long token, long nextOffset) {}

    /**
     * A record in the reply to {@code FG.GET} or {@code FG.READ}.
     *
     * @param offset its offset
     * @param token the token that wrote it
     * @param payload its bytes
     */
    public record Entry(long offset, long token, byte[] payload) {}

    /** Returns the lock, or null if it was taken. */
    public static Lock lock(final Object reply) {
        if (reply == null) {
            return null;
        }
        final List<?> fields = (List<?>) reply;
        return new Lock((String) fields.get(0), Long.parseLong((String) fields.get(1)), (Long) fields.get(2));
    }

    /** Returns the record, or null if there is none. */
    public static Entry entry(final Object reply) {
        if (reply == null) {
            return null;
        }
        final List<?> fields = (List<?>) reply;
        final byte[] payload = ((String) fields.get(2)).getBytes(StandardCharsets.ISO_8859_1);
        return new Entry((Long) fields.get(0), Long.parseLong((String) fields.get(1)), payload);
    }

    /** Returns the records of a read. */
    public static List<Entry> entries(final Object reply) {
        return ((List<?>) reply).stream().map(Replies::entry).toList();
    }
}
