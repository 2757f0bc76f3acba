package io.fencegate.codecs;

import io.fencegate.codecs.wire.FeedFetchedEncoder;
import io.fencegate.codecs.wire.FetchFeedEncoder;
import java.util.Map;

/** The messages of a feed, with fixed values. */
final class FeedMessages {
    private FeedMessages() {}

    static void addTo(final Map<String, MessageWriter> messages) {
        messages.put(
                "FetchFeed",
                (buffer, header) -> new FetchFeedEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .correlationId(1)
                        .position(2)
                        .fingerprint(3)
                        .countMax(4)
                        .waitMs(0)
                        .partitionIndex(6)
                        .partitionCount(7)
                        .flags((short) 1)
                        .prefix("b")
                        .encodedLength());
        messages.put(
                "FeedFetched",
                (buffer, header) -> new FeedFetchedEncoder()
                        .wrapAndApplyHeader(buffer, 0, header)
                        .correlationId(1)
                        .position(2)
                        .fingerprint(3)
                        .positionEnd(4)
                        .verdict((short) 5)
                        .flags((short) FeedModes.PARTIAL)
                        .putRecords(new byte[] {7, 8}, 0, 2)
                        .encodedLength());
    }
}
