package io.fencegate.journal.sender;

import static io.fencegate.journal.index.segment.SegmentIndex.high;
import static io.fencegate.journal.index.segment.SegmentIndex.low;
import static io.fencegate.journal.index.segment.SegmentIndex.pair;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.index.segment.LongArray;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.IntUnaryOperator;
import org.agrona.CloseHelper;

/**
 * Who raised each handle's fence, who opened it last, and who sent its kept writes. Retention stores this table with the
 * start of history, so that a write's sender outlives the record of its open. It also has the range of the times of the
 * records that it has seen.
 *
 * <pre>
 *   slot, by handle   token | holder, sender | last run, number of runs
 *   run               position | sender, previous run      the handle's writes from that position on
 * </pre>
 *
 * Runs count from 1, and those of one handle are consecutive in a stored table. Identities are references to
 * {@link IdentityTexts}. A lookup returns null if the identity is unknown, as it is after the retention of a release
 * without this table.
 *
 * <p>Not thread-safe. It is outside the heap, and only lookups allocate.
 */
public final class SenderTable implements AutoCloseable {
    private static final int SLOT_WORDS = 3;
    private static final int TOKEN = 0;
    private static final int OPENERS = 1;
    private static final int RUNS = 2;
    private static final int RUN_WORDS = 2;

    /** In a run's position: retention has copied one of its writes since the table was read. */
    private static final long COPIED = Long.MIN_VALUE;

    private final LongArray times = new LongArray();
    private final LongArray slots = new LongArray();
    private final LongArray runs = new LongArray();
    private final IdentityTexts texts = new IdentityTexts();
    private final long position;
    private int runsStored;

    /** Creates an empty table. */
    public SenderTable() {
        this(0);
    }

    private SenderTable(final long position) {
        this.position = position;
        setTimes(position == 0 ? Long.MAX_VALUE : Long.MIN_VALUE, Long.MIN_VALUE);
    }

    /** Reads the table of the current start of history. If that has none, or a damaged one, it knows nothing. */
    public static SenderTable read(final JournalDirectory directory) {
        while (true) {
            final List<Long> positions = directory.trimmed();
            if (positions.isEmpty()) {
                return new SenderTable();
            }
            try {
                return read(directory.trimmed(positions.getLast()), positions.getLast());
            } catch (final NoSuchFileException replaced) {
                // Retention has replaced the file with a newer one.
                continue;
            } catch (final IOException e) {
                throw new UncheckedIOException("history cannot be read: directory=" + directory.root(), e);
            }
        }
    }

    private static SenderTable read(final Path file, final long position) throws IOException {
        final SenderTable table = new SenderTable(position);
        boolean isRead = false;
        try {
            isRead = SenderFile.tryRead(file, table.arrays());
            table.runsStored = table.runCount();
            return isRead ? table : new SenderTable(position);
        } finally {
            if (!isRead) {
                table.close();
            }
        }
    }

    private List<LongArray> arrays() {
        return List.of(times, slots, runs, texts.words());
    }

    /** Returns the start of history for which the table was read. */
    public long position() {
        return position;
    }

    /** Returns the earliest time of a record in nanoseconds since the epoch, or {@link Long#MIN_VALUE} if unknown. */
    public long timeFirstNs() {
        return times.get(0);
    }

    /** Returns the latest time of a record in nanoseconds since the epoch, or {@link Long#MIN_VALUE} if unknown. */
    public long timeLastNs() {
        return times.get(1);
    }

    private void setTimes(final long firstNs, final long lastNs) {
        times.growTo(2);
        times.set(0, firstNs);
        times.set(1, lastNs);
    }

    /** Returns the table's length in bytes. */
    public long length() {
        return ((long) slots.size() + runs.size() + texts.words().size()) * Long.BYTES;
    }

    /**
     * Adds the next record.
     *
     * @param isCopied whether it is a write that outlives its segment
     */
    public void add(final RecordView record, final boolean isCopied) {
        setTimes(Math.min(timeFirstNs(), record.timestampNs()), Math.max(timeLastNs(), record.timestampNs()));
        final int handle = record.handle();
        if (handle < 0) {
            return;
        }
        switch (record.kind()) {
            case FENCE_RAISED, RESOURCE_REOPENED -> addOpen(record);
            case WRITE_ACCEPTED -> addWrite(record, isCopied);
            case FENCE_RECLAIMED -> setOpeners(handle, 0, IdentityTexts.UNKNOWN, IdentityTexts.UNKNOWN);
            default -> {
                // No other record changes who may write.
            }
        }
    }

    private void addOpen(final RecordView open) {
        final int sender = texts.add(open.labelBytes(), open.principalBytes());
        final boolean isFence = open.kind() == RecordView.Kind.FENCE_RAISED;
        setOpeners(open.handle(), open.token(), isFence ? sender : high(openers(open.handle(), open.token())), sender);
    }

    private void addWrite(final RecordView write, final boolean isCopied) {
        final int handle = write.handle();
        final int sender = low(openers(handle, write.token()));
        int run = high(slot(handle, RUNS));
        if (run == 0 || senderOf(run) != sender) {
            // A run whose writes are all gone gives its place to the next.
            if (run <= runsStored || isCopied(run)) {
                run = addRun(handle);
            }
            setRun(run, write.position(), sender, previousOf(run));
        }
        if (isCopied) {
            setRun(run, positionOf(run) | COPIED, sender, previousOf(run));
        }
    }

    /** Returns who raised a handle's fence, if that has this token. */
    public Identity holder(final int handle, final long token) {
        return texts.identity(high(openers(handle, token)));
    }

    /** Returns who opened a handle last, if that was with this token. */
    public Identity sender(final int handle, final long token) {
        return texts.identity(low(openers(handle, token)));
    }

    /** Returns who sent a kept write. The table must be as it was read. */
    public Identity senderOfKept(final RecordView write) {
        final long runsOfHandle = slot(write.handle(), RUNS);
        final int before = high(runsOfHandle) - low(runsOfHandle);
        int first = before;
        int last = high(runsOfHandle);
        while (first < last) {
            final int middle = first + last + 1 >>> 1;
            if (positionOf(middle) <= write.position()) {
                first = middle;
            } else {
                last = middle - 1;
            }
        }
        return first == before ? null : texts.identity(senderOf(first));
    }

    /**
     * Appends the table to a new {@code trimmed} file, without the runs whose writes are gone. The file's summary must
     * follow. After a failure the file is deleted.
     *
     * @param handles the number of handles in that file
     * @param handleHere gives this table's number for each of them, or a negative one
     * @param positionKept gives the lowest position of a handle's records that were kept before the table was read
     */
    public void appendTo(
            final Path trimmed,
            final int handles,
            final IntUnaryOperator handleHere,
            final IntToLongFunction positionKept)
            throws IOException {
        try (SenderTable copy = new SenderTable();
                LongArray needed = new LongArray()) {
            copy.setTimes(timeFirstNs(), timeLastNs());
            for (int handle = 0; handle < handles; handle++) {
                final int here = handleHere.applyAsInt(handle);
                final long openers = slot(here, OPENERS);
                copy.setOpeners(
                        handle,
                        slot(here, TOKEN),
                        copy.texts.add(texts, high(openers)),
                        copy.texts.add(texts, low(openers)));
                findNeededRuns(here, positionKept, needed);
                for (int i = needed.size() - 1; i >= 0; i--) {
                    final int from = (int) needed.get(i);
                    final int run = copy.addRun(handle);
                    copy.setRun(run, positionOf(from), copy.texts.add(texts, senderOf(from)), copy.previousOf(run));
                }
            }
            SenderFile.append(trimmed, copy.arrays());
        }
    }

    /** Lists the newest first. That one has the last write, which may be copied later from a segment that it pins. */
    private void findNeededRuns(final int handle, final IntToLongFunction positionKept, final LongArray needed) {
        needed.clear();
        final int last = high(slot(handle, RUNS));
        final long positionFirst = last == 0 || previousOf(last) == 0 ? 0 : positionKept.applyAsLong(handle);
        long positionEnd = Long.MAX_VALUE;
        for (int run = last; run != 0; run = previousOf(run)) {
            if (run == last || isCopied(run) || positionEnd > positionFirst) {
                needed.add(run);
            }
            positionEnd = positionOf(run);
        }
    }

    private long openers(final int handle, final long token) {
        return slot(handle, TOKEN) == token ? slot(handle, OPENERS) : 0;
    }

    private void setOpeners(final int handle, final long token, final int holder, final int sender) {
        setSlot(handle, TOKEN, token);
        setSlot(handle, OPENERS, pair(holder, sender));
    }

    private long slot(final int handle, final int word) {
        return handle >= 0 && handle < slots.size() / SLOT_WORDS ? slots.get(handle * SLOT_WORDS + word) : 0;
    }

    private void setSlot(final int handle, final int word, final long value) {
        slots.growTo(Math.multiplyExact(handle + 1, SLOT_WORDS));
        slots.set(handle * SLOT_WORDS + word, value);
    }

    private int addRun(final int handle) {
        final long runsOfHandle = slot(handle, RUNS);
        runs.growTo(runs.size() + RUN_WORDS);
        setRun(runCount(), 0, IdentityTexts.UNKNOWN, high(runsOfHandle));
        setSlot(handle, RUNS, pair(runCount(), low(runsOfHandle) + 1));
        return runCount();
    }

    private void setRun(final int run, final long positionFirst, final int sender, final int previous) {
        runs.set((run - 1) * RUN_WORDS, positionFirst);
        runs.set((run - 1) * RUN_WORDS + 1, pair(sender, previous));
    }

    private int runCount() {
        return runs.size() / RUN_WORDS;
    }

    private long positionOf(final int run) {
        return runs.get((run - 1) * RUN_WORDS) & ~COPIED;
    }

    private boolean isCopied(final int run) {
        return runs.get((run - 1) * RUN_WORDS) < 0;
    }

    private int senderOf(final int run) {
        return high(runs.get((run - 1) * RUN_WORDS + 1));
    }

    private int previousOf(final int run) {
        return low(runs.get((run - 1) * RUN_WORDS + 1));
    }

    @Override
    public void close() {
        CloseHelper.closeAll(arrays());
    }
}
