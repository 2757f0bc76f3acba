package io.fencegate.journal.retention;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.FenceLogFiles;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.journal.kept.KeptList;
import io.fencegate.journal.kept.KeptRecords;
import io.fencegate.journal.recovery.FenceState;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Internal: the space that a resource takes in the kept files.
 *
 * @param length in bytes, including dead records that compaction has not removed yet
 */
public record KeptUsage(String name, long length) {
    /** Returns the total length of a journal's kept files in bytes. Reads only their list. */
    public static long total(final Path journal) {
        return KeptList.read(new KeptDirectory(new JournalDirectory(journal))).length();
    }

    /** Returns up to {@code count} resources that take the most space, largest first. Reads the whole checkpoint. */
    public static List<KeptUsage> largest(final Path journal, final int count) {
        final JournalDirectory directory = new JournalDirectory(journal);
        final Comparator<KeptUsage> byLength = Comparator.comparingLong(KeptUsage::length);
        final PriorityQueue<KeptUsage> largest = new PriorityQueue<>(byLength);
        try (FenceLogFiles fenceLog = FenceLogFiles.open(directory);
                KeptRecords kept = new KeptRecords(directory, fenceLog.journalId())) {
            final long[] lengths = new long[fenceLog.checkpoint().resources()];
            kept.refresh();
            kept.addLengths(lengths);
            final FenceState resource = new FenceState();
            for (int handle = 0; handle < lengths.length && fenceLog.nextResource(resource); handle++) {
                if (resource.hasRecord() && lengths[handle] > (largest.size() < count ? 0 : largest.element().length)) {
                    largest.add(new KeptUsage(resource.nameText(), lengths[handle]));
                }
                if (largest.size() > count) {
                    largest.remove();
                }
            }
        }
        return largest.stream().sorted(byLength.reversed()).toList();
    }
}
