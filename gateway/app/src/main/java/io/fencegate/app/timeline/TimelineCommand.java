package io.fencegate.app.timeline;

import io.fencegate.app.audit.TimeOptions;
import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.journal.BackupChoice;
import io.fencegate.app.journal.JournalDirectoryCommand;
import io.fencegate.app.output.Json;
import io.fencegate.app.output.Progress;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.Replay;
import io.fencegate.journal.TimeSearch.Positions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code fencegate timeline}: draws a journal's holders, writes and refusals as HTML or SVG. */
@Command(
        name = "timeline",
        description = {
            "Draw who held which fence, and who was refused.",
            "Draws one lane for each holder, with tenures as bars, and accepted and refused writes as marks. An HTML"
                    + " file has zoom, a resource filter and details on hover, and loads nothing. The gateway may be"
                    + " running."
        },
        footer = {
            "",
            "Example:",
            "  $ fencegate timeline ~/.local/state/fencegate --since yesterday --out incident.html",
            "",
            "Exit codes: 0 success; 1 retention removed records meanwhile; 2 invalid usage, no journal, nothing to"
                    + " draw, or FILE cannot be written; 4 the journal is damaged."
        })
public final class TimelineCommand extends JournalDirectoryCommand {
    private static final int POLL_LIMIT = 4096;

    @Mixin
    private TimeOptions times;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            required = true,
            description = "File to write or replace, ending in .html or .svg.")
    private Path file;

    @Option(names = "--resource", paramLabel = "NAME", description = "Draw only this resource.")
    private String resource;

    public TimelineCommand(final Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute(final Path directory) {
        final String name = file.toString().toLowerCase(Locale.ROOT);
        final boolean isSvg = name.endsWith(".svg");
        if (!isSvg && !name.endsWith(".html")) {
            throw new CommandException(ExitCode.USAGE, "--out " + file + ": the name must end in .html or .svg");
        }
        if (Files.isDirectory(file) || !Files.isDirectory(file.toAbsolutePath().getParent())) {
            throw new CommandException(ExitCode.USAGE, "--out " + file + ": expected a file in an existing directory");
        }
        times.parse();
        final Timeline timeline = isSvg ? SvgTimeline.newTimeline() : HtmlTimeline.newTimeline();
        read(directory, timeline);
        final int holders = timeline.usedLanes().size();
        if (holders == 0) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "nothing to draw, so no file was written: the journal has no fence, write or refusal"
                            + (times.isGiven() || resource != null
                                    ? " with" + times.describe() + (resource == null ? "" : " resource=" + resource)
                                    : ""));
        }
        write(timeline, isSvg);
        final long refusals = Timeline.count(timeline.refusals);
        print(
                Json.object()
                        .put("file", file.toString())
                        .put("records", timeline.records)
                        .put("holders", holders)
                        .put("refusals", refusals)
                        .put("complete", timeline.warning().isEmpty())
                        .put("positionFirst", timeline.positionFirst),
                "DRAWN file=" + file + " records=" + timeline.records + " holders=" + holders + " refusals="
                        + refusals);
        return ExitCode.DONE.code();
    }

    private void read(final Path directory, final Timeline timeline) {
        final Progress progress = Progress.start(terminal(), "reading the journal: dir=" + directory);
        try {
            final BackupChoice choice = BackupChoice.of(directory, terminal(), false);
            final List<History.Part> parts = History.of(choice, terminal());
            timeline.isDamaged = choice.warnIfDamaged(terminal());
            timeline.positionFirst = parts.get(0).first();
            if (timeline.positionFirst > 1) {
                terminal().printNotice("retention removed earlier records: positionFirst=" + timeline.positionFirst);
            }
            final TimelineBuilder builder = new TimelineBuilder(timeline, times);
            for (final History.Part part : parts) {
                times.positions(part.journal(), position -> {}).stream()
                        .reduce((earlier, later) -> new Positions(earlier.first(), later.last()))
                        .filter(found -> found.first() <= part.last())
                        .map(found -> new Positions(found.first(), Math.min(found.last(), part.last())))
                        .ifPresent(positions -> read(part.journal(), positions, builder));
            }
            builder.finish();
        } finally {
            progress.close();
        }
    }

    private void read(final Path journal, final Positions positions, final TimelineBuilder builder) {
        final Replay replay = Replay.of(journal)
                .positions(positions.first(), positions.last())
                .senders();
        try (JournalReader reader = (resource == null ? replay : replay.resource(resource)).open()) {
            builder.readFrom(reader);
            int polled;
            do {
                polled = reader.poll(builder, POLL_LIMIT);
            } while (polled == POLL_LIMIT);
            // Only an empty poll reports damage at the end.
            reader.poll(builder, POLL_LIMIT);
        }
    }

    /** Writes the file atomically, so that a failure leaves an earlier one intact. */
    private void write(final Timeline timeline, final boolean isSvg) {
        final Path draft = file.resolveSibling(
                file.getFileName() + "." + ProcessHandle.current().pid() + ".new");
        try {
            try {
                Files.writeString(
                        draft,
                        isSvg ? SvgTimeline.render(timeline) : HtmlTimeline.render(timeline),
                        StandardOpenOption.CREATE_NEW);
                Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(draft);
            }
        } catch (final IOException failed) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot write the timeline: file=" + file + " reason=" + FailureText.reason(failed));
        }
    }
}
