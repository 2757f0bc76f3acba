package io.fencegate.benchmarks.steps;

import io.fencegate.core.fence.OffHeapFenceTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A process that fills a fence table with names of 24 bytes. It prints one line of {@code name=value}: the table's own
 * account, the growth of anonymous memory, and the heap in use beyond that of a small table. The heap is touched at the
 * start and a table is built beforehand, so that the collector and class loading do not count.
 */
public final class TableMemory {
    private static final int REHEARSAL = 1_000;
    private static final int PAYLOAD_LENGTH_MAX = 1 << 16;

    private TableMemory() {}

    /** The argument is the number of resources. */
    public static void main(final String[] args) throws IOException {
        final int resources = Integer.parseInt(args[0]);
        FenceWalk.openAll(REHEARSAL, PAYLOAD_LENGTH_MAX).close();
        heapInUse();
        anonymousMemory();

        final long heapBefore;
        try (OffHeapFenceTable small = FenceWalk.openAll(REHEARSAL, PAYLOAD_LENGTH_MAX)) {
            heapBefore = heapInUse();
            small.size();
        }
        final long anonymousBefore = anonymousMemory();
        try (OffHeapFenceTable fences = FenceWalk.openAll(resources, PAYLOAD_LENGTH_MAX)) {
            final long heap = heapInUse() - heapBefore;
            final long anonymous = anonymousMemory() - anonymousBefore;
            System.out.println("resources=" + fences.size() + " accounted=" + fences.memoryLength() + " anonymous="
                    + anonymous + " heap=" + heap);
        }
    }

    private static long heapInUse() {
        System.gc();
        System.gc();
        final Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }

    private static long anonymousMemory() throws IOException {
        for (final String line : Files.readAllLines(Path.of("/proc/self/status"))) {
            if (line.startsWith("RssAnon:")) {
                return Long.parseLong(line.replaceAll("\\D", "")) << 10;
            }
        }
        throw new IOException("Linux does not report RssAnon: file=/proc/self/status");
    }
}
