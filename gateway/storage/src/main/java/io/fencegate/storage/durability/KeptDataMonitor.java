package io.fencegate.storage.durability;

import io.fencegate.codecs.text.NameText;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.retention.KeptUsage;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the size of the kept files, which retention cannot bound, and warns while it exceeds the retention limit.
 *
 * <p>The checkpoint agent's thread.
 */
final class KeptDataMonitor {
    static final long WARNING_INTERVAL_NS = TimeUnit.HOURS.toNanos(1);

    private static final Logger LOGGER = LoggerFactory.getLogger(CheckpointAgent.class);
    private static final int RESOURCES_NAMED = 5;

    private final JournalConfig config;
    private final CheckpointCounters counters;
    private final Consumer<String> warnings;
    private long length;
    private boolean hasWarned;
    private long warnedNs;

    KeptDataMonitor(final JournalConfig config, final CheckpointCounters counters) {
        this(config, counters, warning -> LOGGER.warn("{}", warning));
    }

    KeptDataMonitor(final JournalConfig config, final CheckpointCounters counters, final Consumer<String> warnings) {
        this.config = config;
        this.counters = counters;
        this.warnings = warnings;
    }

    void update(final long nowNs) {
        try {
            length = KeptUsage.total(config.directory());
            counters.kept(
                    length, config.retainedBytes() == JournalConfig.RETAINED_BYTES_ALL ? 0 : config.retainedBytes());
            if (length > config.retainedBytes() && (!hasWarned || nowNs - warnedNs >= WARNING_INTERVAL_NS)) {
                hasWarned = true;
                warnedNs = nowNs;
                warnings.accept("kept data exceeds journal.retain.length, and retention cannot remove it: keptBytes="
                        + length + " retainBytes=" + config.retainedBytes() + " largest=" + largest()
                        + "; see fencegate list, and let the holders trim or delete these resources");
            }
        } catch (final UncheckedIOException | JournalCorruptException | JournalForeignException e) {
            if (!Thread.currentThread().isInterrupted()) {
                warnings.accept("cannot measure the kept files: " + e.getMessage());
            }
        }
    }

    /** Returns the total length of the kept files at the last update, in bytes. */
    long length() {
        return length;
    }

    private String largest() {
        return KeptUsage.largest(config.directory(), RESOURCES_NAMED).stream()
                .map(usage -> NameText.printable(usage.name()) + " (" + usage.length() + ")")
                .collect(Collectors.joining(", ", "[", "]"));
    }
}
