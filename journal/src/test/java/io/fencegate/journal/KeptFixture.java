package io.fencegate.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.journal.kept.KeptList;
import io.fencegate.journal.kept.KeptRecords;
import io.fencegate.journal.recovery.RecordView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes resources to a journal, remembers their records, and compares the kept files with them. */
final class KeptFixture implements AutoCloseable {
    /** More than a record takes in a kept file besides its payload. */
    private static final int RECORD_OVERHEAD = 112;

    final Path path;
    final Journal journal;
    private final JournalFixture fixture = new JournalFixture();
    private final List<Resource> resources = new ArrayList<>();
    private final Resource filler;

    private record Written(long position, int length) {}

    KeptFixture(final Path path) {
        this(JournalFixture.config(path));
    }

    KeptFixture(final JournalConfig config) {
        path = config.directory();
        journal = Journal.open(config, fixture);
        filler = open();
    }

    Resource open() {
        final Resource resource = new Resource(resources.size());
        fixture.raise(journal, resource.handle, "resource-" + resource.handle, 1);
        resources.add(resource);
        return resource;
    }

    /** Writes records that need not be kept until a new segment has begun. */
    void nextSegment() {
        for (final int segment = journal.segment(); journal.segment() == segment; ) {
            filler.write(1, 60_000);
        }
        filler.write(1, 1);
    }

    void checkpoint() {
        while (journal.seal() > 0) {}
        journal.sync();
        JournalCheckpoint.write(path, 0);
    }

    /** Removes all history so far. */
    void retain() {
        nextSegment();
        checkpoint();
        new JournalRetention(path).keepFrom(Long.MAX_VALUE);
    }

    KeptRecords openKept(final Path copy) {
        final KeptRecords kept = new KeptRecords(new JournalDirectory(copy), journal.journalId());
        kept.refresh();
        return kept;
    }

    static KeptList list(final Path journal) {
        return KeptList.read(new KeptDirectory(new JournalDirectory(journal)));
    }

    /** Checks that a journal is intact, and has every record before its start of history that must be kept. */
    void assertKept(final Path copy) {
        assertNull(JournalVerifier.verify(copy).violation());
        try (KeptRecords kept = openKept(copy)) {
            resources.forEach(resource -> resource.assertKept(kept));
        }
    }

    /** Returns an upper bound of what the records that must be kept take in the kept files. */
    long liveLength() {
        return resources.stream()
                .flatMap(resource -> resource.records.stream().skip(resource.offsetNeeded()))
                .mapToLong(record -> record.length + RECORD_OVERHEAD)
                .sum();
    }

    @Override
    public void close() {
        journal.close();
    }

    /** A resource under one token. */
    final class Resource {
        final int handle;
        private final List<Written> records = new ArrayList<>();
        private long sequence;
        private int offsetTrimmed;
        private boolean isKept;

        private Resource(final int handle) {
            this.handle = handle;
        }

        /** Writes one record, or an atomic batch. */
        Resource write(final int count, final int length) {
            final long last = count == 1
                    ? fixture.writeBytes(journal, handle, 1, sequence + 1, new byte[length])
                    : fixture.batch(journal, handle, 1, sequence + 1, count, new byte[length]);
            sequence += count;
            for (long position = last - count + 1; position <= last; position++) {
                records.add(new Written(position, length));
            }
            return this;
        }

        Resource trim(final int offset) {
            makeRoom();
            journal.appender().appendTrimmed(handle, 1, offset);
            offsetTrimmed = Math.max(offsetTrimmed, offset);
            isKept = true;
            return this;
        }

        void delete() {
            makeRoom();
            fixture.delete(journal, handle, 1, ++sequence);
            records.clear();
            offsetTrimmed = 0;
        }

        private void makeRoom() {
            while (!journal.appender().hasRoom(0)) {
                journal.seal();
                journal.tend(System.nanoTime());
            }
        }

        int offsetNext() {
            return records.size();
        }

        long incarnation() {
            return records.get(0).position;
        }

        /** Returns the first offset that a reader gets. */
        long offsetFirst(final KeptRecords kept) {
            return kept.offsetFirst(handle, incarnation(), offsetTrimmed, offsetEnd(kept));
        }

        private int offsetEnd(final KeptRecords kept) {
            return (int) records.stream()
                    .filter(record -> record.position <= kept.positionStart())
                    .count();
        }

        private int offsetNeeded() {
            final int last = Math.max(0, records.size() - 1);
            return isKept ? Math.min(offsetTrimmed, last) : last;
        }

        void assertKept(final KeptRecords kept) {
            final RecordView record = new RecordView();
            final int end = offsetEnd(kept);
            long payloadLength = 0;
            for (int offset = offsetNeeded(); offset < end; offset++) {
                assertTrue(kept.read(handle, incarnation(), offset, record), "handle=" + handle + " offset=" + offset);
                assertEquals(
                        records.get(offset),
                        new Written(record.position(), record.bytes().capacity()));
                payloadLength += record.bytes().capacity();
            }
            if (offsetNeeded() < end) {
                assertEquals(payloadLength, kept.payloadLength(handle, incarnation(), offsetNeeded()));
                assertEquals(end - 1, kept.readLast(records.get(end - 1).position, record));
            }
            if (isKept && !records.isEmpty()) {
                assertEquals(offsetTrimmed, offsetFirst(kept));
            }
        }
    }
}
