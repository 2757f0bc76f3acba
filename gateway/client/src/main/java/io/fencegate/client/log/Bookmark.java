package io.fencegate.client.log;

import io.fencegate.client.session.reader.BookmarkDescriptor;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.codecs.FetchModes;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;

/**
 * A reader's place in one history of one resource. A read or a follow from a bookmark continues exactly there, or fails
 * with {@link io.fencegate.client.error.HistoryChangedException}. An offset cannot promise that, because a deletion,
 * power loss or a restore lets other records take it.
 *
 * <pre>{@code
 * gate.follow("orders", Bookmark.parse(view.storedBookmark()), (record, after) -> view.store(record, after.toString()));
 * }</pre>
 *
 * <p>Store it in the same transaction as the effect of the records before it. It does not expire, and works in any process.
 * It is opaque, and holds no secret. Two bookmarks of the same place need not be equal.
 *
 * <p>Immutable.
 */
public final class Bookmark {
    /** Before offset 0 of any resource: the bookmark of a view that is still empty. Its text is {@code start}. */
    public static final Bookmark START = at(0);

    private static final String START_TEXT = "start";
    private static final String PREFIX = "fgb_";

    private final byte[] bytes;

    private Bookmark(final byte[] bytes) {
        this.bytes = bytes;
    }

    /**
     * Returns a starting point for a reader that has no bookmark yet. It stands for that offset in whatever history the
     * resource has when the read begins.
     *
     * @param offset of the first record, or one of the {@link Offsets}
     * @return a bookmark for any resource
     * @throws IllegalArgumentException for any other negative offset
     */
    public static Bookmark at(final long offset) {
        if (offset < 0 && offset != Offsets.FIRST && offset != Offsets.NEXT) {
            throw new IllegalArgumentException(
                    "The offset must be 0 or more, Offsets.FIRST or Offsets.NEXT: offset=" + offset);
        }
        final long special = offset == Offsets.FIRST ? FetchModes.OFFSET_FIRST : FetchModes.OFFSET_NEXT;
        return new Bookmark(BookmarkDescriptor.encode("", LogPosition.at(offset < 0 ? special : offset)));
    }

    /**
     * Parses the result of {@link #toString()}.
     *
     * @param text the text; white space around it is ignored
     * @return the bookmark
     * @throws IllegalArgumentException if the text is empty, damaged or not a bookmark
     */
    public static Bookmark parse(final String text) {
        final String stripped = Objects.requireNonNull(text, "text").strip();
        if (stripped.equals(START_TEXT)) {
            return START;
        }
        if (!stripped.startsWith(PREFIX)) {
            throw invalid(
                    stripped.isEmpty()
                            ? "it is empty"
                            : "it is not '" + START_TEXT + "' and lacks the prefix " + PREFIX);
        }
        final byte[] decoded;
        try {
            decoded = Base64.getUrlDecoder().decode(stripped.substring(PREFIX.length()));
        } catch (final IllegalArgumentException notBase64) {
            throw invalid("it is truncated or has a foreign character");
        }
        return fromBytes(decoded);
    }

    /**
     * Reads the result of {@link #toBytes()}.
     *
     * @param bytes the bytes, which are copied
     * @return the bookmark
     * @throws IllegalArgumentException if the bytes are damaged or not a bookmark
     */
    public static Bookmark fromBytes(final byte[] bytes) {
        final byte[] copy = bytes.clone();
        final String error = BookmarkDescriptor.validate(copy);
        if (error != null) {
            throw invalid(error);
        }
        return new Bookmark(copy);
    }

    private static IllegalArgumentException invalid(final String reason) {
        return new IllegalArgumentException("The bookmark is not valid: " + reason
                + ". Store a bookmark whole and unchanged. Without one, discard the view and read from the start.");
    }

    /** {@return the offset of the next record, or the one of the {@link Offsets} that was passed to {@link #at}} */
    public long offset() {
        final long offset = BookmarkDescriptor.offsetOf(bytes);
        if (offset >= 0) {
            return offset;
        }
        return offset == FetchModes.OFFSET_FIRST ? Offsets.FIRST : Offsets.NEXT;
    }

    /** {@return the binary form, for {@link #fromBytes}; at most 128 bytes} */
    public byte[] toBytes() {
        return bytes.clone();
    }

    /** {@return the text for {@link #parse}: at most 128 ASCII letters, digits, hyphens and underscores} */
    @Override
    public String toString() {
        return equals(START) ? START_TEXT : PREFIX + Base64.getUrlEncoder().encodeToString(bytes);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof Bookmark bookmark && Arrays.equals(bytes, bookmark.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }
}
