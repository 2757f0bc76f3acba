package io.fencegate.journal.kept;

import io.fencegate.journal.kept.CompactionPlan.Usage;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Internal: rewrites kept files without their dead records, and merges small ones. A damaged file is reported in the
 * log and left alone, so that it does not keep the others from being compacted.
 *
 * <p>Not thread-safe. Requires the retention lock.
 */
public final class Compaction {
    private static final Logger LOGGER = LoggerFactory.getLogger(Compaction.class);

    private final Map<KeptList.Item, Usage> usages = new HashMap<>();
    private final Map<KeptList.Item, KeptFile> files = new HashMap<>();
    private final KeptRecords kept;
    private final Liveness liveness;
    private List<Usage> chosen = List.of();

    /** Creates a compaction. It measures each file once, so it serves only as long as the liveness does not change. */
    public Compaction(final KeptRecords kept, final Liveness liveness) {
        this.kept = kept;
        this.liveness = liveness;
    }

    /**
     * Chooses the next files to rewrite.
     *
     * @param lengthMax the most bytes that their replacement may have
     * @param isDiskFull whether to free even a small share of dead records
     * @return false if there is nothing to do
     */
    public boolean plan(final long lengthMax, final boolean isDiskFull) {
        kept.refresh();
        files.clear();
        final List<Usage> all = new ArrayList<>();
        for (final KeptFile file : kept.files()) {
            files.put(file.item(), file);
            all.add(usages.computeIfAbsent(file.item(), item -> measure(file)));
        }
        chosen = CompactionPlan.next(all, lengthMax, isDiskFull);
        return !chosen.isEmpty();
    }

    private Usage measure(final KeptFile file) {
        final Run run = new Run();
        long length = 0;
        int runs = 0;
        try {
            for (int i = 0; i < file.runCount(); i++) {
                final long first = firstLive(file.run(i, run));
                if (first < run.offsetEnd()) {
                    length += run.lengthFrom(first);
                    runs++;
                }
            }
            return new Usage(file.item(), length, runs, true);
        } catch (final JournalCorruptException damaged) {
            return unusable(file.item(), damaged);
        }
    }

    private static Usage unusable(final KeptList.Item item, final JournalCorruptException damaged) {
        LOGGER.warn("cannot compact a kept file; see fencegate audit --verify: {}", damaged.getMessage());
        return new Usage(item, item.length() - KeptDescriptor.HEADER_LENGTH, 0, false);
    }

    private long firstLive(final Run run) {
        return liveness.firstLive(run.handle(), run.incarnation(), run.offsetFirst(), run.offsetEnd());
    }

    /** Writes the replacement of the chosen files. Returns false if one of them turns out to be damaged. */
    public boolean rewrite(final KeptChange change) throws IOException {
        final List<KeptList.Item> replaced = chosen.stream().map(Usage::item).toList();
        final int index = change.items().indexOf(replaced.get(0));
        change.items().removeAll(replaced);
        final long length = chosen.stream().mapToLong(Usage::liveLength).sum();
        if (length == 0) {
            return true;
        }
        final List<KeptFile> sources = replaced.stream().map(files::get).toList();
        int runs = 0;
        int records = 0;
        for (final Merge merge = new Merge(sources); merge.next(); runs++) {
            records += (int) (merge.live.get(0).offsetEnd() - merge.offsetFirst);
        }
        try (KeptFileWriter writer = change.newFile(runs, records, length);
                RunReader reader = new RunReader()) {
            final RecordView record = new RecordView();
            for (final Merge merge = new Merge(sources); merge.next(); ) {
                if (!copy(merge, reader, record, writer)) {
                    return false;
                }
            }
            change.items().add(index, writer.finish());
            return true;
        }
    }

    private boolean copy(
            final Merge merge, final RunReader reader, final RecordView record, final KeptFileWriter writer)
            throws IOException {
        long offset = merge.offsetFirst;
        for (int i = merge.live.size() - 1; i >= 0; i--) {
            final Run run = merge.live.get(i);
            try {
                for (; offset < run.offsetEnd(); offset++) {
                    reader.read(run, offset, record);
                    writer.append(record, run.incarnation(), offset, reader.salt());
                }
            } catch (final JournalCorruptException damaged) {
                usages.put(run.file().item(), unusable(run.file().item(), damaged));
                return false;
            }
        }
        return true;
    }

    /** Visits each handle that has live records in some files, in ascending order. */
    private final class Merge {
        private final List<KeptFile> sources;
        private final Run[] runs;
        private final int[] indexes;

        /** The handle's runs to copy, newest first. Records before a hole can never be read, and are left out. */
        private final List<Run> live = new ArrayList<>();

        private long offsetFirst;

        Merge(final List<KeptFile> sources) {
            this.sources = sources;
            runs = sources.stream().map(file -> new Run()).toArray(Run[]::new);
            indexes = new int[runs.length];
        }

        boolean next() {
            live.clear();
            while (live.isEmpty()) {
                int handle = Integer.MAX_VALUE;
                for (int i = 0; i < runs.length; i++) {
                    if (hasRun(i)) {
                        handle = Math.min(
                                handle, sources.get(i).run(indexes[i], runs[i]).handle());
                    }
                }
                if (handle == Integer.MAX_VALUE) {
                    return false;
                }
                for (int i = runs.length - 1; i >= 0; i--) {
                    if (hasRun(i) && runs[i].handle() == handle) {
                        indexes[i]++;
                        take(runs[i]);
                    }
                }
            }
            return true;
        }

        private boolean hasRun(final int source) {
            return indexes[source] < sources.get(source).runCount();
        }

        private void take(final Run run) {
            final long first = firstLive(run);
            if (first < run.offsetEnd() && (live.isEmpty() || run.offsetEnd() == offsetFirst)) {
                live.add(run);
                offsetFirst = first;
            }
        }
    }
}
