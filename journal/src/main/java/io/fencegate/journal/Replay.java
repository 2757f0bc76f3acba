package io.fencegate.journal;

import io.fencegate.journal.reading.RecordFilter;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.RecordView;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Public API: builds a filtered {@link JournalReader}. By default it selects every record. A record must match all the filters that
 * are set, and ranges include both ends.
 *
 * <pre>{@code
 * try (JournalReader reader = Replay.of(directory).resource("orders").open()) {
 *     while (reader.poll(record -> out.println(record.position()), 1024) > 0) {}
 * }
 * }</pre>
 *
 * <p>Not thread-safe. Do not change a builder after calling {@link #open()}.
 */
public final class Replay {
    private final Path directory;
    private final RecordFilter filter = new RecordFilter();
    private boolean isCopy;
    private boolean isNameless;
    private boolean hasSenders;
    private JournalMark mark = JournalMark.BEGINNING;

    private Replay(final Path directory) {
        this.directory = directory;
    }

    /**
     * Creates a builder that selects all retained records. The gateway may be running.
     *
     * @param directory the journal directory
     * @return a new builder
     */
    public static Replay of(final Path directory) {
        return new Replay(directory);
    }

    /**
     * Selects the fences, writes and refusals of one resource.
     *
     * @param name the resource name; the resource need not exist yet
     * @return this builder
     */
    public Replay resource(final String name) {
        filter.resource(name.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    /**
     * Skips loading resource names, which saves time and memory when there are millions. {@link JournalReader#resource}
     * then cannot resolve handles.
     *
     * @return this builder
     */
    public Replay nameless() {
        isNameless = true;
        return this;
    }

    /**
     * Internal: tracks who sent each record, for {@link JournalReader#sender}. The reader then allocates for each open.
     *
     * @return this builder
     */
    public Replay senders() {
        hasSenders = true;
        return this;
    }

    /**
     * Selects a range of positions. Earlier segments are skipped where possible, and reading stops at the end of the
     * range.
     *
     * @param from the first position, from 1
     * @param to the last position, or {@link Long#MAX_VALUE} for no limit
     * @return this builder
     * @throws IllegalArgumentException if {@code from} is greater than {@code to}
     */
    public Replay positions(final long from, final long to) {
        filter.positions(from, to);
        return this;
    }

    /**
     * Selects records by kind.
     *
     * @param kinds the kinds to include
     * @return this builder
     */
    public Replay kinds(final RecordView.Kind... kinds) {
        filter.kinds(kinds);
        return this;
    }

    /**
     * Resumes after the last record that another reader read. If that record has since been replaced, opening or
     * polling the reader throws {@link JournalCorruptException}.
     *
     * @param mark a result of {@link JournalReader#mark()}
     * @return this builder
     */
    public Replay after(final JournalMark mark) {
        this.mark = mark;
        return this;
    }

    /**
     * Treats the directory as a copy taken while the gateway was writing. The reader stops at an incomplete tail and
     * reports it through {@link JournalReader#cut()} instead of throwing.
     *
     * <p>A copy taken during retention may lack segments and appear to end there. A copy taken while the checkpoint was
     * being replaced may have no checkpoint; {@link #open()} then fails, and a new copy is needed.
     *
     * @return this builder
     */
    public Replay copy() {
        isCopy = true;
        return this;
    }

    /**
     * Opens the journal read-only.
     *
     * @return a reader positioned before the first selected record; the caller must close it
     * @throws JournalForeignException if the directory is not a journal in a supported format
     * @throws JournalCorruptException if the fence log is damaged or the mark no longer matches
     * @throws JournalTrimmedException if retention has removed the record after the mark
     * @throws java.io.UncheckedIOException if a file cannot be read
     */
    public JournalReader open() {
        return open(SystemNanoClock.INSTANCE);
    }

    /** Opens the journal with the given clock, which paces the checks for new files. */
    JournalReader open(final NanoClock clock) {
        final JournalReader reader = JournalReader.open(directory, filter, mark, isCopy, clock);
        if (isNameless) {
            reader.disableNames();
        }
        if (hasSenders) {
            reader.trackSenders();
        }
        return reader;
    }
}
