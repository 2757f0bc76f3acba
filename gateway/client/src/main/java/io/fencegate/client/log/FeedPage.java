package io.fencegate.client.log;

import java.util.List;

/**
 * The next records of a feed. A page never divides an atomic batch.
 *
 * @param records in journal order within each partition; may be empty
 * @param bookmark continues after these records. It also moves past the records of other names, so store it even if the
 *     page is empty.
 * @param isCaughtUp whether the pages so far have every record that was acknowledged before the feed was opened
 */
public record FeedPage(List<FeedRecord> records, FeedBookmark bookmark, boolean isCaughtUp) {}
