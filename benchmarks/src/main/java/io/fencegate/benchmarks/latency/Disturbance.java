package io.fencegate.benchmarks.latency;

import io.fencegate.benchmarks.local.InProcessGateway;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.journal.JournalCheckpoint;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.disk.JournalDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Background work on a journal, repeated on its own thread while the gateway is measured. The work is counted, because
 * a disturbance that did nothing would give a flattering figure.
 */
final class Disturbance {
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SEGMENTS_PARK_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long JOIN_MS = TimeUnit.SECONDS.toMillis(10);
    private static final int RECORDS_MAX = 256;

    private final Work work;
    private Thread thread;
    private volatile boolean isOver;
    private volatile Exception failure;
    private volatile long done;

    private Disturbance(final Work work) {
        this.work = work;
    }

    /** Syncs each of the journal's files, with a millisecond between two passes. */
    static Disturbance sync(final Path journal) {
        return new Disturbance(disturbance -> {
            final List<Path> files = files(journal);
            for (final Path file : files) {
                try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
                    channel.force(false);
                }
            }
            LockSupport.parkNanos(PARK_NS);
            return files.size();
        });
    }

    /** Reads the journal from its start and verifies every checksum, as an audit does. */
    static Disturbance audit(final Path journal) {
        return new Disturbance(disturbance -> {
            long records = 0;
            try (JournalReader reader = JournalReader.open(journal)) {
                int polled;
                do {
                    polled = reader.poll(record -> {}, RECORDS_MAX);
                    records += polled;
                } while (polled > 0 && !disturbance.isOver);
            }
            return records;
        });
    }

    /** Has the gateway replay all records of its first writer to another client. */
    static Disturbance replay(final InProcessGateway gateway) {
        final ClientConfig client = gateway.client();
        final ReplayRange all = ReplayRange.of(gateway.resource());
        return new Disturbance(disturbance -> {
            final long[] records = {0};
            try (FencegateClient reader = FencegateClient.connect(client);
                    RecordReplay replay = reader.replay(all)) {
                while (!replay.isDone() && (records[0] == 0 || !disturbance.isOver)) {
                    if (replay.poll(record -> records[0]++, RECORDS_MAX) == 0) {
                        LockSupport.parkNanos(PARK_NS);
                    }
                }
            }
            return records[0];
        });
    }

    /** Writes a checkpoint whenever the journal has grown. */
    static Disturbance checkpoint(final Path journal) {
        final long[] position = new long[1];
        return new Disturbance(disturbance -> {
            final long before = position[0];
            position[0] = JournalCheckpoint.write(journal, 0).position();
            LockSupport.parkNanos(PARK_NS);
            return position[0] > before ? 1 : 0;
        });
    }

    /** Counts the segments that the gateway began, but only at the end: looking earlier would disturb more. */
    static Disturbance segments(final Path journal) {
        final int[] files = {files(journal).size()};
        return new Disturbance(disturbance -> {
            while (!disturbance.isOver) {
                LockSupport.parkNanos(SEGMENTS_PARK_NS);
            }
            final int before = files[0];
            files[0] = files(journal).size();
            return files[0] - before;
        });
    }

    private static List<Path> files(final Path journal) {
        final JournalDirectory directory = new JournalDirectory(journal);
        return directory.segments(1).stream()
                .map(segment -> directory.segmentFile(1, segment))
                .filter(Files::exists)
                .toList();
    }

    void begin() {
        isOver = false;
        done = 0;
        thread = new Thread(this::run, "disturbance");
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try {
            // Where cores are busy a short block may be over before this has begun.
            do {
                done += work.once(this);
            } while (!isOver);
        } catch (final IOException | RuntimeException e) {
            failure = e;
        }
    }

    /** Ends it, and returns the number of files synced, records read, segments begun or checkpoints written. */
    long end() throws InterruptedException {
        isOver = true;
        thread.join(JOIN_MS);
        if (thread.isAlive() || failure != null || done == 0) {
            throw new IllegalStateException(
                    "the background load did not run: done=" + done + " isAlive=" + thread.isAlive(), failure);
        }
        return done;
    }

    /** One repetition. */
    private interface Work {
        long once(Disturbance disturbance) throws IOException;
    }
}
