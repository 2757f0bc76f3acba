package io.fencegate.app.audit;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.lifecycle.ShutdownSignal;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.BookmarkFile;
import io.fencegate.app.request.ClientErrors;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.Feed;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.log.FeedBookmark;
import io.fencegate.client.log.FeedPage;
import io.fencegate.client.session.PatientClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code audit --url}: prints the feed of a prefix from running servers, in place of a journal's files. */
final class RemoteAudit {
    private static final Duration POLL = Duration.ofMillis(200);

    private static final List<String> OPTIONS = List.of(
            "--url",
            "--start",
            "--bookmark-file",
            "--prefix",
            "--payloads",
            "--follow",
            "--format",
            "--wide",
            "--json",
            "--color");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "In place of DIR, print the writes and deletions under --prefix from the servers with this"
                    + " connection string. Its login must be allowed to read all of those names.")
    private String url;

    @Option(
            names = "--start",
            paramLabel = "PLACE",
            description = "With --url, where to begin: start (default), first for the oldest record that retention has"
                    + " left, next for only new records, or a bookmark.")
    private String start;

    @Option(
            names = "--bookmark-file",
            paramLabel = "FILE",
            description = "With --url, continue after the bookmark in FILE, and keep FILE up to date with the output."
                    + " If FILE does not exist, begin at --start.")
    private Path bookmarkPath;

    /** Null without the option. */
    private BookmarkFile<FeedBookmark> bookmarkFile;

    /** After the last page that was printed, or null. */
    private FeedBookmark printed;

    boolean isGiven() {
        return url != null || start != null || bookmarkPath != null;
    }

    /** Prints up to the records that were acknowledged before it began, or follows until a signal. */
    ExitCode run(
            final Terminal terminal,
            final String prefix,
            final boolean isFollowing,
            final RowPrinter rows,
            final ScanProgress progress) {
        checkOptions();
        final FeedBookmark from = findStart(terminal);
        final ConnectionString servers = parseUrl();
        final long timeoutNs = isFollowing
                ? Long.MAX_VALUE
                : servers.timeout().map(Duration::toNanos).orElse(ClientConfig.CALL_TIMEOUT_DEFAULT_NS);
        progress.show("waiting for " + servers);
        try (FencegateConnection gate = FencegateConnection.connect(servers);
                Feed feed = gate.feed(prefix, from);
                ShutdownSignal shutdown = ShutdownSignal.install()) {
            if (bookmarkFile != null) {
                // A run that is killed before its next save must not leave first or next to be resolved again.
                bookmarkFile.save(feed.start());
            }
            final boolean isCaughtUp;
            try {
                isCaughtUp = print(feed, isFollowing, timeoutNs, shutdown, rows, progress);
            } finally {
                if (bookmarkFile != null && printed != null) {
                    bookmarkFile.save(printed);
                }
            }
            if (!isCaughtUp && !isFollowing) {
                throw new CommandException(
                        ExitCode.NOT_REACHABLE,
                        "the output is incomplete: "
                                + (shutdown.isRequested() ? "stopped by a signal" : "no response from the gateway"));
            }
            return ExitCode.DONE;
        } catch (final FencegateException failure) {
            throw ClientErrors.ofFeed(failure);
        } catch (final IllegalArgumentException | IllegalStateException unusable) {
            throw new CommandException(ExitCode.USAGE, unusable.getMessage());
        } finally {
            progress.erase();
        }
    }

    private void checkOptions() {
        if (url == null) {
            throw new CommandException(ExitCode.USAGE, "--start and --bookmark-file need --url");
        }
        final ParseResult parsed = command.commandLine().getParseResult();
        final List<String> others = parsed.matchedArgs().stream()
                .map(given -> given instanceof OptionSpec option ? option.longestName() : given.paramLabel())
                .filter(name -> !OPTIONS.contains(name))
                .toList();
        if (!others.isEmpty()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "--url cannot be combined with " + others.getFirst() + ", which needs the journal's files");
        }
    }

    private ConnectionString parseUrl() {
        try {
            return ConnectionString.parse(url);
        } catch (final IllegalArgumentException invalid) {
            throw new CommandException(ExitCode.USAGE, invalid.getMessage());
        }
    }

    private FeedBookmark findStart(final Terminal terminal) {
        final FeedBookmark given =
                start == null ? FeedBookmark.START : BookmarkFile.parse("--start", start, FeedBookmark::parse);
        if (bookmarkPath == null) {
            return given;
        }
        bookmarkFile = new BookmarkFile<>(bookmarkPath, terminal, FeedBookmark::parse);
        return Objects.requireNonNullElse(bookmarkFile.saved(), given);
    }

    /** Returns whether it has caught up. It gives up once the bookmark has not moved for the timeout. */
    private boolean print(
            final Feed feed,
            final boolean isFollowing,
            final long timeoutNs,
            final ShutdownSignal shutdown,
            final RowPrinter rows,
            final ScanProgress progress) {
        final PatientClock clock = new PatientClock(System.nanoTime());
        long movedNs = 0;
        long count = 0;
        while (true) {
            final FeedPage page = feed.poll(POLL);
            if (!page.records().isEmpty() || printed == null) {
                page.records().forEach(rows::add);
                rows.flush();
                count += page.records().size();
            }
            final long nowNs = clock.advance(System.nanoTime());
            movedNs = page.bookmark().equals(printed) ? movedNs : nowNs;
            printed = page.bookmark();
            if (bookmarkFile != null) {
                bookmarkFile.saveIfDue(page::bookmark);
            }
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
}
