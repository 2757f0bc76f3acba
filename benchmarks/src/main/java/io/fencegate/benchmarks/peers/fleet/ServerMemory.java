package io.fencegate.benchmarks.peers.fleet;

import io.fencegate.benchmarks.run.ProgramOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The memory of some JVMs together, in KiB. Immutable.
 *
 * @param heap in use after a full collection
 * @param direct direct buffers, and what {@code Unsafe} and native libraries have allocated
 * @param pss the proportional set size, which includes shared memory and mapped files
 */
record ServerMemory(long heap, long direct, long pss) {
    /** Makes a JVM count its direct memory. */
    static final String JVM_FLAG = "-XX:NativeMemoryTracking=summary";

    static ServerMemory of(final List<ProcessHandle> servers) throws IOException {
        final String jcmd =
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        long heap = 0;
        long direct = 0;
        long pss = 0;
        for (final ProcessHandle server : servers) {
            final String pid = Long.toString(server.pid());
            final String report = ProgramOutput.of(new ProcessBuilder(jcmd, pid, "GC.class_histogram\nVM.info"))
                    .checked("jcmd");
            heap += find("Total +\\d+ +(\\d+)", report) >> 10;
            direct += find("Other \\(reserved=\\d+KB, committed=(\\d+)", report);
            direct += find("C-Heap outstanding allocations: (\\d+)K", report) - find("malloc: (\\d+)KB", report);
            pss += find("Pss: +(\\d+)", Files.readString(Path.of("/proc", pid, "smaps_rollup")));
        }
        return new ServerMemory(heap, direct, pss);
    }

    long heapAndDirect() {
        return heap + direct;
    }

    private static long find(final String pattern, final String text) throws IOException {
        final Matcher matcher = Pattern.compile(pattern).matcher(text);
        if (!matcher.find()) {
            throw new IOException("cannot read a server's memory use: pattern=" + pattern);
        }
        return Long.parseLong(matcher.group(1));
    }

    @Override
    public String toString() {
        return "heapKiB=" + heap + " directKiB=" + direct + " pssKiB=" + pss;
    }
}
