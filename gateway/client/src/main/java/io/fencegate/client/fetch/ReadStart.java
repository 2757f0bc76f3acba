package io.fencegate.client.fetch;

import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.Offsets;
import io.fencegate.client.session.reader.BookmarkDescriptor;
import io.fencegate.client.session.reader.FetchCursor;
import io.fencegate.client.session.reader.LogPosition;
import io.fencegate.codecs.FetchModes;
import io.fencegate.codecs.text.NameText;
import java.util.Objects;

/**
 * Where an application's read starts. It converts between the API's bookmarks and offsets, and a cursor's. Immutable.
 *
 * @param offset that the application has asked for; above the position's if only chunks lie between them
 */
public record ReadStart(String resource, long offset, LogPosition position, FetchCursor.Origin origin) {
    /** Throws {@link IllegalArgumentException} if the offset is invalid. */
    public static ReadStart of(final String resource, final long offset) {
        final LogPosition position =
                BookmarkDescriptor.decode(Bookmark.at(offset).toBytes());
        return new ReadStart(resource, position.offset(), position, FetchCursor.Origin.OFFSET);
    }

    /** Throws {@link IllegalArgumentException} if the bookmark is of another resource. */
    public static ReadStart of(final String resource, final Bookmark bookmark) {
        final byte[] bytes = Objects.requireNonNull(bookmark, "bookmark").toBytes();
        if (!BookmarkDescriptor.isFor(bytes, resource)) {
            throw new IllegalArgumentException("The bookmark was taken from another resource: resource="
                    + NameText.printable(resource) + ". Keep one bookmark for each resource.");
        }
        final LogPosition position = BookmarkDescriptor.decode(bytes);
        return new ReadStart(resource, position.offset(), position, FetchCursor.Origin.BOOKMARK);
    }

    /** Returns a request that reads from here. */
    public CursorRequest request(final boolean isFollowing, final FetchCursor.Snapshots snapshots) {
        final boolean repeatsChunks = offset != position.offset() && snapshots != FetchCursor.Snapshots.SKIP;
        final LogPosition from = repeatsChunks ? LogPosition.at(offset) : position;
        final boolean wasReturned = origin == FetchCursor.Origin.OFFSET && from.gateway() != null;
        return new CursorRequest(
                resource, new FetchCursor(from, isFollowing, snapshots, origin), wasReturned ? offset : 0);
    }

    /** Returns the bookmark of a position in this resource. */
    public Bookmark bookmarkAt(final LogPosition reached) {
        return Bookmark.fromBytes(BookmarkDescriptor.encode(resource, reached));
    }

    /** Returns a cursor's offset in the form that the API accepts. */
    public static long toApi(final long offset) {
        if (offset == FetchModes.OFFSET_FIRST) {
            return Offsets.FIRST;
        }
        return offset == FetchModes.OFFSET_NEXT ? Offsets.NEXT : offset;
    }
}
