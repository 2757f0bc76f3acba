package io.fencegate.app.audit;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Terminal;
import io.fencegate.app.request.BookmarkFile;
import io.fencegate.app.request.ClientErrors;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.Feed;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.log.FeedBookmark;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code audit --url}: prints the feed of a prefix from running servers, in place of a journal's files. */
final class RemoteAudit {
    private static final List<String> OPTIONS = List.of(
            "--url",
            "--start",
            "--bookmark-file",
            "--out",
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

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "With --url, append JSON lines to FILE, and continue where the last run stopped. FILE gets"
                    + " each record once, even if a run is killed. FILE.bookmark stores the place.")
    private Path outPath;

    boolean isGiven() {
        return url != null || start != null || bookmarkPath != null || hasFile();
    }

    /** Returns whether the rows go to a file, which has JSON lines. */
    boolean hasFile() {
        return outPath != null;
    }

    /** Prints up to the records that were acknowledged before it began, or follows until a signal. */
    ExitCode run(
            final Terminal terminal,
            final String prefix,
            final boolean isFollowing,
            final Function<Terminal, RowPrinter> printers,
            final ScanProgress progress) {
        checkOptions();
        final FeedBookmark given =
                start == null ? FeedBookmark.START : BookmarkFile.parse("--start", start, FeedBookmark::parse);
        final ConnectionString servers = parseUrl();
        final long timeoutNs = isFollowing
                ? Long.MAX_VALUE
                : servers.timeout().map(Duration::toNanos).orElse(ClientConfig.CALL_TIMEOUT_DEFAULT_NS);
        progress.show("waiting for " + servers);
        try (FeedOutput output =
                        hasFile() ? new FeedCopy(outPath, terminal) : new FeedOutput.Standard(terminal, bookmarkPath);
                FencegateConnection gate = FencegateConnection.connect(servers);
                Feed feed = gate.feed(prefix, Objects.requireNonNullElse(output.saved(), given))) {
            return new FeedQuery(feed, output, printers.apply(output.terminal()), progress).run(isFollowing, timeoutNs);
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
            throw new CommandException(ExitCode.USAGE, "--start, --bookmark-file and --out need --url");
        }
        if (hasFile() && bookmarkPath != null) {
            throw new CommandException(ExitCode.USAGE, "--out stores its own bookmark; leave out --bookmark-file");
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
}
