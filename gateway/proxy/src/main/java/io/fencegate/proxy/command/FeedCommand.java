package io.fencegate.proxy.command;

import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.FeedPage;
import io.fencegate.client.log.FeedRecord;
import io.fencegate.proxy.resp.ReplyEncoder;
import java.util.Locale;

/** Parses {@code FG.FEED}, and encodes its reply. */
final class FeedCommand {
    private static final int RECORD_FIELDS = 10;

    private FeedCommand() {}

    static void run(final Session session, final Call call, final Arguments arguments) {
        final String prefix = arguments.name();
        final FeedBookmark from;
        try {
            from = FeedBookmark.parse(arguments.text());
        } catch (final IllegalArgumentException invalid) {
            throw new RefusedCommandException("MALFORMED", invalid.getMessage());
        }
        final ReadOptions options = ReadOptions.parse(call, arguments);
        session.caller().feed(prefix, from, options.count(), options.blockMs(), call.result(FeedCommand::encode));
    }

    private static void encode(final ReplyEncoder out, final FeedPage page) {
        out.array(3).text(page.bookmark().toString()).integer(page.isCaughtUp() ? 1 : 0);
        out.array(page.records().size());
        for (final FeedRecord record : page.records()) {
            out.array(RECORD_FIELDS)
                    .text(record.kind().name().toLowerCase(Locale.ROOT))
                    .text(record.name())
                    .integer(record.offset())
                    .token(record.token())
                    .text(Long.toString(record.timestampNs()))
                    .text(record.principal())
                    .integer(record.position())
                    .integer(record.isLastOfBatch() ? 1 : 0)
                    .bytes(record.payload())
                    .integer(record.isSenderKnown() ? 1 : 0);
        }
    }
}
