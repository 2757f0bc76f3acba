package io.fencegate.journal.kept;

import java.util.Comparator;
import java.util.List;

/**
 * Chooses the kept files to rewrite. Stateless.
 *
 * <p>Dead records may take a tenth of the space of the live ones. Beyond that, the file with the highest share of them
 * is rewritten, which copies at most ten bytes for each that it frees. Neighbours of similar size are merged, so that
 * a lookup has few files to search; the result is at least half as large again as any of them, so that a record is
 * merged a logarithmic number of times.
 *
 * <p>On a full disk writes are refused, so dead records are freed whatever that costs.
 */
final class CompactionPlan {
    private static final int DEAD_DIVISOR = 10;

    /** Fewer bytes than this are neither worth freeing nor worth sparing a copy. */
    private static final long SMALL_LENGTH = 32 << 10;

    /** A merged file has at most this share of the live bytes, because it needs that space twice for a moment. */
    private static final int MERGED_DIVISOR = 16;

    private static final long MERGED_LENGTH_MIN = 512 << 10;
    private static final long MERGED_LENGTH_MAX = 1L << 30;

    /** Writing a file takes 20 bytes of heap for each run. */
    private static final int MERGED_RUNS_MAX = 1 << 19;

    /**
     * A file's content.
     *
     * @param liveLength the bytes that a rewrite would leave, without the header
     * @param isUsable false for a damaged file, which is left alone
     */
    record Usage(KeptList.Item item, long liveLength, int liveRuns, boolean isUsable) {
        long deadLength() {
            return item.length() - KeptDescriptor.HEADER_LENGTH - liveLength;
        }
    }

    private CompactionPlan() {}

    /**
     * Returns the neighbouring files to replace by one, or by none if nothing in them is live. The list is empty if
     * there is nothing to do.
     *
     * @param files oldest first
     * @param lengthMax the most bytes that the new file may have
     */
    static List<Usage> next(final List<Usage> files, final long lengthMax, final boolean isDiskFull) {
        final List<Usage> dead = files.stream()
                .filter(file -> file.isUsable && file.liveLength == 0)
                .toList();
        if (!dead.isEmpty()) {
            return dead;
        }
        final long live = files.stream().mapToLong(Usage::liveLength).sum();
        final long mergedLengthMax = Math.min(Math.max(live / MERGED_DIVISOR, MERGED_LENGTH_MIN), MERGED_LENGTH_MAX);
        for (int last = files.size() - 1; last > 0; last--) {
            final int first = firstToMerge(files, last, Math.min(mergedLengthMax, lengthMax));
            if (first < last) {
                return files.subList(first, last + 1);
            }
        }
        final boolean isWasteful =
                files.stream().mapToLong(Usage::deadLength).sum() > Math.max(live / DEAD_DIVISOR, SMALL_LENGTH);
        return files.stream()
                .filter(file -> file.isUsable && file.liveLength <= lengthMax)
                .filter(file -> isWasteful && file.deadLength() > file.liveLength / DEAD_DIVISOR
                        || isDiskFull && file.deadLength() > SMALL_LENGTH)
                .max(Comparator.comparingDouble(file -> (double) file.deadLength() / file.liveLength))
                .stream()
                .toList();
    }

    private static int firstToMerge(final List<Usage> files, final int last, final long lengthMax) {
        int first = last;
        long length = 0;
        long largest = 0;
        long runs = 0;
        for (int i = last; i >= 0 && files.get(i).isUsable; i--) {
            length += files.get(i).liveLength;
            largest = Math.max(largest, files.get(i).liveLength);
            runs += files.get(i).liveRuns;
            if (length > lengthMax || runs > MERGED_RUNS_MAX) {
                break;
            }
            first = length <= SMALL_LENGTH || 2 * length >= 3 * largest ? i : first;
        }
        return first;
    }
}
