package io.fencegate.client.log;

import io.fencegate.client.session.reader.FeedPosition;
import io.fencegate.codecs.FeedModes;
import java.util.Base64;
import java.util.List;
import java.util.Objects;

/**
 * A reader's place in the feed of one prefix. A feed from a bookmark continues exactly there, or fails.
 *
 * <p>Store its text in the same transaction as the effect of the records before it. It works in any process and language,
 * and holds no secret. It is valid until retention removes its place.
 *
 * <p>Immutable.
 */
public final class FeedBookmark {
    /** Before the journal's first record, which retention must not have removed. Its text is {@code start}. */
    public static final FeedBookmark START = new FeedBookmark("start", FeedPosition.unresolved(0));

    /** Before the oldest record that retention has left in the journal's segments. Its text is {@code first}. */
    public static final FeedBookmark FIRST =
            new FeedBookmark("first", FeedPosition.unresolved(FeedModes.POSITION_FIRST));

    /** After the last record that is acknowledged when the feed is opened. Its text is {@code next}. */
    public static final FeedBookmark NEXT = new FeedBookmark("next", FeedPosition.unresolved(FeedModes.POSITION_NEXT));

    private static final String PREFIX = "fgf_";

    private final String text;
    private final FeedPosition position;

    private FeedBookmark(final String text, final FeedPosition position) {
        this.text = text;
        this.position = position;
    }

    /**
     * Internal: returns the bookmark of a position.
     *
     * @param position a position that gateways have returned
     * @return the bookmark
     * @hidden
     */
    public static FeedBookmark of(final FeedPosition position) {
        return new FeedBookmark(
                PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(position.encode()), position);
    }

    /**
     * Parses the result of {@link #toString()}.
     *
     * @param text the text; white space around it is ignored
     * @return the bookmark
     * @throws IllegalArgumentException if the text is empty, damaged or not the bookmark of a feed
     */
    public static FeedBookmark parse(final String text) {
        final String stripped = Objects.requireNonNull(text, "text").strip();
        for (final FeedBookmark word : List.of(START, FIRST, NEXT)) {
            if (word.text.equalsIgnoreCase(stripped)) {
                return word;
            }
        }
        if (!stripped.startsWith(PREFIX)) {
            throw invalid("it is not start, first or next, and lacks the prefix " + PREFIX);
        }
        final byte[] bytes;
        try {
            bytes = Base64.getUrlDecoder().decode(stripped.substring(PREFIX.length()));
        } catch (final IllegalArgumentException notBase64) {
            throw invalid("it is truncated or has a foreign character");
        }
        final String error = FeedPosition.validate(bytes);
        if (error != null) {
            throw invalid(error);
        }
        return of(FeedPosition.decode(bytes));
    }

    private static IllegalArgumentException invalid(final String reason) {
        return new IllegalArgumentException(
                "The feed's bookmark is not valid: " + reason + ". Store a bookmark whole and unchanged.");
    }

    /**
     * Internal: returns the position.
     *
     * @return the position
     * @hidden
     */
    public FeedPosition position() {
        return position;
    }

    /** {@return the text for {@link #parse}: ASCII letters, digits, hyphens and underscores; 38 with one partition} */
    @Override
    public String toString() {
        return text;
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof FeedBookmark bookmark && text.equals(bookmark.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }
}
