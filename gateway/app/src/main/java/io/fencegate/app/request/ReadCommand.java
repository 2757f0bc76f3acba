package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Formats;
import io.fencegate.app.lifecycle.ShutdownSignal;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.OutputClosedException;
import io.fencegate.app.output.Progress;
import io.fencegate.app.output.Terminal;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.LogReader;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.Bookmark;
import io.fencegate.client.log.Offsets;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayListener;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.client.replay.ReplayedRecord;
import io.fencegate.core.grant.Verdict;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code fencegate read}: prints a resource's last record or its history, or follows new records. */
@Command(
        name = "read",
        description = {
            "Print the last record of a resource, or its history.",
            "Prints one payload per line. With --all or a starting point, the oldest record comes first.",
            "",
            "Deleted records and a log's snapshots are left out. Only --from-offset and bookmarks observe trims:"
                    + " without them, read also prints trimmed records that are still stored.",
            "",
            "To continue later, keep a bookmark: use --bookmark-file, or the field bookmark that --json prints with"
                    + " --from-offset or --from-bookmark. Unlike an offset, a bookmark is refused with HISTORY_CHANGED"
                    + " if a deletion, power loss or a restore has taken records that were read.",
        },
        footer = {
            "",
            "Examples:",
            "  $ fencegate read orders",
            "  two",
            "  $ fencegate read orders --all",
            "  one",
            "  two",
            "  $ fencegate read orders --from-offset 1",
            "  two",
            "  $ fencegate read orders --bookmark-file orders.bookmark -f",
            "",
            "Exit codes: 0 success; 1 refused, for example NO_RECORD or UNKNOWN_RESOURCE (deleted or never written),"
                    + " TRIMMED (removed by a trim or by retention) or HISTORY_CHANGED; 2 invalid usage; 3 gateway"
                    + " unreachable; 4 without a bookmark, the gateway was restored, or lost a record that was printed."
        })
public final class ReadCommand extends ClientCommand {
    private static final int POLL_LIMIT = 64;
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    @Parameters(paramLabel = "NAME", description = "Name of the resource.")
    private String name;

    @Option(
            names = "--all",
            description = "Print every retained record, and fail with TRIMMED if retention has removed earlier ones.")
    private boolean all;

    @Option(
            names = "--from",
            paramLabel = "PLACE",
            description = "Print every record starting at PLACE: a journal POSITION, or a write's TOKEN:SEQUENCE."
                    + " With --json, print every change: deleted records too, and then their deletion.")
    private String from;

    @Option(
            names = "--from-offset",
            paramLabel = "N",
            description = "Print every record from offset N on, or fail with the first offset that remains. N may be"
                    + " first or next. A resource"
                    + " without records is empty. A deletion during the read fails it with HISTORY_CHANGED.")
    private String fromOffset;

    @Option(
            names = "--from-bookmark",
            paramLabel = "BOOKMARK",
            description = "Print every record after BOOKMARK, which is from an earlier read, or is start.")
    private String fromBookmark;

    @Option(
            names = "--bookmark-file",
            paramLabel = "FILE",
            description = "Print every record after the bookmark in FILE, and keep FILE up to date with the output."
                    + " If FILE does not exist, start at --from-offset, --from-bookmark, or else offset 0.")
    private Path bookmarkPath;

    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing new records until Ctrl-C. Unless a start is given, starts with the"
                    + " last record, or with the next one if the resource is deleted.")
    private boolean follow;

    @Option(names = "--raw", description = "Print payloads without a trailing newline.")
    private boolean raw;

    private ReplayRange range;
    private long offset;

    /** Null unless the read starts at one. */
    private Bookmark bookmark;

    /** Null without the option. */
    private BookmarkFile<Bookmark> bookmarkFile;

    private RecordPrinter printer;
    private boolean isStartAccepted;
    private boolean hasPrinted;
    private boolean isIncomplete;

    public ReadCommand(final Terminal terminal) {
        super(terminal, Target.GATEWAY);
    }

    @Override
    protected void prepare() {
        range = ReplayRange.of(requireName(name));
        if (fromOffset != null && (all || from != null)) {
            throw new CommandException(ExitCode.USAGE, "--from-offset cannot be combined with --all or --from");
        }
        if (fromOffset != null) {
            offset = parseStart(fromOffset);
        }
        if (fromBookmark != null || bookmarkPath != null) {
            prepareBookmark();
        }
        if (from != null) {
            range = rangeFrom();
        }
    }

    private void prepareBookmark() {
        if (all || from != null) {
            throw new CommandException(ExitCode.USAGE, "a bookmark cannot be combined with --all or --from");
        }
        if (fromBookmark != null && fromOffset != null) {
            throw new CommandException(ExitCode.USAGE, "--from-bookmark cannot be combined with --from-offset");
        }
        bookmark = fromBookmark == null
                ? Bookmark.at(offset)
                : BookmarkFile.parse("--from-bookmark", fromBookmark, Bookmark::parse);
        if (bookmarkPath != null) {
            bookmarkFile = new BookmarkFile<>(bookmarkPath, terminal(), Bookmark::parse);
            bookmark = Objects.requireNonNullElse(bookmarkFile.saved(), bookmark);
        }
    }

    private static long parseStart(final String text) {
        try {
            return switch (text.strip().toLowerCase(Locale.ROOT)) {
                case "first" -> Offsets.FIRST;
                case "next" -> Offsets.NEXT;
                default -> Formats.parseOffset("--from-offset", text);
            };
        } catch (final CommandException invalid) {
            throw new CommandException(ExitCode.USAGE, invalid.getMessage() + ", or first or next");
        }
    }

    private ReplayRange rangeFrom() {
        final int colon = from.indexOf(':');
        try {
            return colon < 0
                    ? range.fromPosition(positive(from))
                    : range.fromWrite(
                            Formats.parseToken(from.substring(0, colon)), positive(from.substring(colon + 1)));
        } catch (final NumberFormatException noNumber) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "invalid starting point: --from " + from
                            + "; expected a position of 1 or more, like 120, or TOKEN:SEQUENCE, like 7/5:1");
        }
    }

    private static long positive(final String text) {
        final long number = Long.parseLong(text);
        if (number < 1) {
            throw new NumberFormatException(text);
        }
        return number;
    }

    @Override
    protected int execute(final FencegateClient client) {
        printer = new RecordPrinter(terminal(), progress(), name, json(), raw);
        if (fromOffset != null || bookmark != null) {
            readFromOffset(client);
        } else if (follow || all || from != null) {
            replay(client);
        } else {
            printer.print(client.read(name));
        }
        if (!follow) {
            terminal().flush();
        }
        return ExitCode.DONE.code();
    }

    private void readFromOffset(final FencegateClient client) {
        try (LogReader reader = open(client).includeRemainingSnapshots()) {
            final Runnable save = () -> {
                if (maySave(reader)) {
                    bookmarkFile.save(reader.bookmark());
                }
            };
            if (follow) {
                follow(() -> poll(reader), reader::isConnected, reader::unreachable, save);
                return;
            }
            try {
                reader.readAll(record -> {
                    printer.print(record);
                    saveIfDue(reader);
                });
            } finally {
                save.run();
            }
        }
    }

    private LogReader open(final FencegateClient client) {
        if (bookmark == null) {
            return follow ? client.follow(name, offset) : client.read(name, offset);
        }
        try {
            return follow ? client.follow(name, bookmark) : client.read(name, bookmark);
        } catch (final IllegalArgumentException ofAnotherResource) {
            throw new CommandException(ExitCode.USAGE, ofAnotherResource.getMessage());
        }
    }

    private int poll(final LogReader reader) {
        final int workCount = reader.poll(printer::print, POLL_LIMIT);
        saveIfDue(reader);
        return workCount;
    }

    private void saveIfDue(final LogReader reader) {
        if (maySave(reader)) {
            bookmarkFile.saveIfDue(reader::bookmark);
        }
    }

    /** A start that was refused is not saved. */
    private boolean maySave(final LogReader reader) {
        isStartAccepted |= reader.isConnected();
        return bookmarkFile != null && isStartAccepted;
    }

    private void replay(final FencegateClient client) {
        final ReplayRange start = all || from != null ? rangeAfterDeletions(client) : rangeFromLast(client);
        try (RecordReplay replay = client.replay(follow ? start.following() : start)) {
            final ReplayListener listener = record -> print(replay, record);
            if (follow) {
                follow(() -> replay.poll(listener, POLL_LIMIT), replay::isBegun, replay::unreachable, () -> {});
                return;
            }
            replay.readAll(listener);
            terminal().flush();
            if (isIncomplete || !hasPrinted && replay.isHistoryMissing()) {
                throw new CommandException(
                        ExitCode.REFUSED,
                        "TRIMMED: " + missingHistory(),
                        Json.object().put("verdict", "TRIMMED").put("resource", name));
            }
            if (from == null && !hasPrinted) {
                throw new RefusedException(Verdict.NO_RECORD, name, 0, "");
            }
        }
    }

    private void print(final RecordReplay replay, final ReplayedRecord record) {
        if (!hasPrinted) {
            hasPrinted = true;
            // Before offset 0, only deleted records can be missing.
            isIncomplete = replay.isHistoryMissing() && record.offset() != 0;
            if (isIncomplete && follow) {
                progress().close();
                terminal().printNotice(missingHistory());
            }
        }
        printer.print(record);
    }

    private String missingHistory() {
        return "the history is incomplete: retention has removed earlier records: resource=" + name
                + "; look for them in a backup; to keep later ones, run: fencegate trim NAME --before 0;"
                + " to accept what remains, use --from-offset first";
    }

    /**
     * A reader that continues with {@code --from} gets the deletion too, because it has read earlier records. In JSON,
     * which has a line for each deletion, it gets every change.
     */
    private ReplayRange rangeAfterDeletions(final FencegateClient client) {
        if (from != null && json()) {
            return range;
        }
        final long deletion = LastDeletion.positionIn(client, range, timeoutNs());
        return deletion == 0 ? range : range.fromPosition(from == null ? deletion + 1 : deletion);
    }

    /** {@code atEnd} runs before a signal may end the process. */
    private void follow(
            final IntSupplier poll,
            final BooleanSupplier isConnected,
            final Supplier<RuntimeException> unreachable,
            final Runnable atEnd) {
        final ShutdownSignal shutdown = ShutdownSignal.install();
        Progress waiting = progress();
        boolean isWaiting = true;
        boolean hasStarted = false;
        boolean wasRefused = false;
        try {
            final long deadlineNs = System.nanoTime() + timeoutNs();
            while (!shutdown.isRequested()) {
                if (poll.getAsInt() == 0) {
                    terminal().flush();
                    LockSupport.parkNanos(IDLE_NS);
                }
                if (isConnected.getAsBoolean() && isWaiting) {
                    waiting.close();
                    isWaiting = false;
                    hasStarted = true;
                } else if (!isConnected.getAsBoolean() && (!isWaiting || wasRefused != isLoginRefused())) {
                    if (isWaiting) {
                        waiting.close();
                    }
                    wasRefused = isLoginRefused();
                    waiting = Progress.start(
                            terminal(),
                            wasRefused
                                    ? "WRONG_CREDENTIALS: the gateway refuses the login; retrying in case the login file changes"
                                    : "the gateway is unreachable; retrying");
                    isWaiting = true;
                }
                if (!hasStarted && deadlineNs - System.nanoTime() < 0) {
                    throw unreachable.get();
                }
            }
        } catch (final OutputClosedException closed) {
            // The end of the output, as in a pipe to head, ends a follow normally.
        } finally {
            if (isWaiting) {
                waiting.close();
            }
            try {
                atEnd.run();
            } finally {
                shutdown.close();
            }
        }
    }

    private ReplayRange rangeFromLast(final FencegateClient client) {
        try {
            return range.fromPosition(client.read(name).position());
        } catch (final RefusedException refused) {
            if (LastDeletion.isEmpty(refused) || refused instanceof HistoryTrimmedException) {
                return range.followingFromLast();
            }
            throw refused;
        }
    }
}
