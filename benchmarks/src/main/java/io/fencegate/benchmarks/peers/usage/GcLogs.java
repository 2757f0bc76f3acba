package io.fencegate.benchmarks.peers.usage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Follows the garbage collection logs of some JVMs. One thread. */
public final class GcLogs {
    private static final String FILE = "gc.log";

    /** Makes a JVM write the log in its working directory. */
    public static final String JVM_FLAG = "-Xlog:gc:file=" + FILE + "::filecount=0";

    private static final Pattern PAUSE = Pattern.compile("Pause .* (\\d+\\.\\d+)ms");

    private final Map<Path, Long> positions = new HashMap<>();

    /** Starts at the current end of the logs in some working directories. Those without a log are ignored. */
    public GcLogs(final List<Path> directories) throws IOException {
        for (final Path directory : directories) {
            final Path log = directory.resolve(FILE);
            if (Files.exists(log)) {
                positions.put(log, Files.size(log));
            }
        }
    }

    public boolean isEmpty() {
        return positions.isEmpty();
    }

    /** Returns the pauses since then, in milliseconds. */
    public DoubleSummaryStatistics pauses() throws IOException {
        final DoubleSummaryStatistics pauses = new DoubleSummaryStatistics();
        for (final Map.Entry<Path, Long> position : positions.entrySet()) {
            try (InputStream log = Files.newInputStream(position.getKey())) {
                log.skipNBytes(position.getValue());
                final String lines = new String(log.readAllBytes(), StandardCharsets.UTF_8);
                PAUSE.matcher(lines).results().forEach(pause -> pauses.accept(Double.parseDouble(pause.group(1))));
            }
        }
        return pauses;
    }
}
