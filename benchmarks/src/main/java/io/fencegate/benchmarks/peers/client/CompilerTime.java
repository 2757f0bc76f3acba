package io.fencegate.benchmarks.peers.client;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The CPU time of the JIT compiler threads of a system's servers and clients, from {@code /proc}. One thread. */
public final class CompilerTime {
    private final List<Path> processes;
    private final Map<Path, Long> threadNs = new HashMap<>();

    /** Watches a system's processes. */
    public CompilerTime(final MeasuredSystem subject) {
        processes = Stream.concat(
                        subject.servers().stream(), subject.loads().stream().map(LoadProcess::handle))
                .map(process -> Path.of("/proc", Long.toString(process.pid()), "task"))
                .filter(Files::isDirectory)
                .toList();
    }

    /** Returns the nanoseconds that were used since the last call; 0 where the system does not report them. */
    public long advanceNs() throws IOException {
        long usedNs = 0;
        for (final Path process : processes) {
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(process)) {
                for (final Path thread : threads) {
                    usedNs += advanceNs(thread);
                }
            }
        }
        return usedNs;
    }

    private long advanceNs(final Path thread) {
        try {
            if (!Files.readString(thread.resolve("comm")).contains("CompilerThre")) {
                return 0;
            }
            final long totalNs =
                    Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ")[0]);
            final Long beforeNs = threadNs.put(thread, totalNs);
            return beforeNs == null ? totalNs : totalNs - beforeNs;
        } catch (final IOException ended) {
            return 0;
        }
    }
}
