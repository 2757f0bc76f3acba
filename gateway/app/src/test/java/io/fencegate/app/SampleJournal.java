package io.fencegate.app;

import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.RaisedFence;
import io.fencegate.journal.Refusal;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.index.IndexListener;
import io.fencegate.journal.index.JournalIndex;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.recovery.RecoveryHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/** Writes a journal with chosen times and holders. */
final class SampleJournal implements AutoCloseable, RecoveryHandler, IndexListener {
    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[64]);
    private final int crc = new PayloadCrc().compute(payload, 0, payload.capacity());
    private final Journal journal;

    SampleJournal(final Path directory, final int segmentLength) {
        this(directory, segmentLength, JournalConfig.FENCE_LOG_RESERVE_LENGTH_DEFAULT);
    }

    /** The fence log must have room for all fences. Each command that opens the journal reads all of it. */
    SampleJournal(final Path directory, final int segmentLength, final int fenceLogReserveLength) {
        journal = Journal.open(new JournalConfig(directory, segmentLength, 0, fenceLogReserveLength), this);
    }

    void at(final Instant time) {
        journal.appender().timestampNs(TimeUnit.SECONDS.toNanos(time.getEpochSecond()) + time.getNano());
    }

    void fence(final int handle, final String resource, final long token, final String label) {
        makeRoom();
        final UnsafeBuffer name = utf8(resource);
        journal.appender()
                .appendFenceRaised(new RaisedFence()
                        .grant(handle, token, token, 0)
                        .name(name, 0, name.capacity())
                        .identity(utf8(label), utf8("")));
        journal.fenceLog().append(handle, token, token, 0, name, 0, name.capacity());
    }

    void reopen(final int handle, final long token, final String label, final String principal) {
        makeRoom();
        journal.appender()
                .appendRefused(new Refusal()
                        .request(RecordView.REOPENED_VERDICT_CODE, token, 0, token)
                        .resource(handle, token)
                        .identity(utf8(label), utf8(principal)));
    }

    void write(final int handle, final long token, final int count) {
        write(handle, token, 1, count);
    }

    void write(final int handle, final long token, final int first, final int last) {
        for (int sequence = first; sequence <= last; sequence++) {
            makeRoom();
            journal.appender().appendAccepted(handle, token, sequence, crc, payload, 0, payload.capacity());
        }
    }

    void refuse(final int handle, final long token, final long fence, final String label) {
        makeRoom();
        journal.appender()
                .appendRefused(new Refusal()
                        .request(Verdict.STALE_TOKEN.code(), token, 7, token)
                        .payload(5, 0xCAFE)
                        .resource(handle, fence)
                        .identity(utf8(label), utf8("")));
    }

    /** Writes the index files, as a running gateway does. */
    void index(final Path directory) {
        journal.sync();
        try (JournalIndex index = new JournalIndex(journal, directory, 0, this)) {
            while (index.advance(journal.position()) || index.buildMissing() > 0) {}
        }
    }

    /** Reclaims the fence of a resource without records. */
    void reclaim(final int handle, final long token) {
        journal.appender().appendFenceReclaimed(handle, token);
        journal.fenceLog().appendReclaim(handle, token);
    }

    @Override
    public void onChange(final int key) {
        // Nobody reads.
    }

    @Override
    public void onReset() {
        // Nobody reads.
    }

    /** Leaves a journal as power loss does: with a token ceiling, and without its witness in shared memory. */
    static void losePower(final Path directory, final long ceiling, final Path sharedMemory) throws IOException {
        final Path file = new JournalDirectory(directory).ceiling();
        final byte[] stored;
        try (SampleJournal sample = new SampleJournal(directory, 1 << 20)) {
            sample.journal.createCeiling(sharedMemory).store(ceiling);
            stored = Files.readAllBytes(file);
        }
        Files.write(file, stored);
    }

    @Override
    public void onRecovering() {
        // The journal is new.
    }

    @Override
    public void onResource(final FenceState resource) {
        // The journal is new.
    }

    @Override
    public void close() {
        journal.fenceLog().sync();
        journal.sync();
        journal.close();
    }

    private void makeRoom() {
        while (!journal.appender().hasRoom(1024)) {
            journal.seal();
            journal.tend(System.nanoTime());
        }
    }

    private static UnsafeBuffer utf8(final String text) {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    }
}
