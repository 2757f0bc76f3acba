package io.fencegate.app.audit;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.lifecycle.ShutdownSignal;
import io.fencegate.client.connection.Feed;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.FeedPage;
import io.fencegate.client.log.FeedRecord;
import io.fencegate.client.session.PatientClock;
import java.time.Duration;

/** One run of {@code audit --url}. It prints a feed's records, and a {@link Gap} after those without a sender. */
final class FeedQuery {
    private static final Duration POLL = Duration.ofMillis(200);

    private final Feed feed;
    private final FeedOutput output;
    private final RowPrinter rows;
    private final Gaps gaps;
    private final ScanProgress progress;
    private long count;

    FeedQuery(final Feed feed, final FeedOutput output, final RowPrinter rows, final ScanProgress progress) {
        this.feed = feed;
        this.output = output;
        this.rows = rows;
        this.progress = progress;
        gaps = new Gaps(rows);
    }

    /** Prints until it has caught up, or follows until a signal. It gives up once the feed has not moved for the timeout. */
    ExitCode run(final boolean isFollowing, final long timeoutNs) {
        try (ShutdownSignal shutdown = ShutdownSignal.install()) {
            // A run that is killed before its next save must not leave first or next to be resolved again.
            output.onPrinted(feed.start());
            final boolean isCaughtUp;
            try {
                isCaughtUp = printPages(isFollowing, timeoutNs, shutdown);
            } finally {
                output.save();
            }
            if (!isCaughtUp && !isFollowing) {
                throw new CommandException(
                        ExitCode.NOT_REACHABLE,
                        "the output is incomplete: "
                                + (shutdown.isRequested() ? "stopped by a signal" : "no response from the gateway"));
            }
            return gaps.exitCode();
        }
    }

    /** Returns whether it has caught up. */
    private boolean printPages(final boolean isFollowing, final long timeoutNs, final ShutdownSignal shutdown) {
        final PatientClock clock = new PatientClock(System.nanoTime());
        FeedBookmark printed = null;
        long movedNs = 0;
        while (true) {
            final FeedPage page = feed.poll(POLL);
            if (!page.records().isEmpty() || printed == null) {
                print(page);
            }
            final long nowNs = clock.advance(System.nanoTime());
            movedNs = page.bookmark().equals(printed) ? movedNs : nowNs;
            printed = page.bookmark();
            output.onPrinted(printed);
            if (page.isCaughtUp()) {
                progress.erase();
            } else {
                progress.show("reading the feed: records=" + count);
            }
            if (page.isCaughtUp() && !isFollowing || shutdown.isRequested() || nowNs - movedNs > timeoutNs) {
                return page.isCaughtUp();
            }
        }
    }

    private void print(final FeedPage page) {
        for (final FeedRecord record : page.records()) {
            rows.add(record);
            if (!record.isSenderKnown()) {
                gaps.onUnknownSender(record.position());
            }
        }
        gaps.reportUnknownSenders();
        rows.flush();
        count += page.records().size();
    }
}
