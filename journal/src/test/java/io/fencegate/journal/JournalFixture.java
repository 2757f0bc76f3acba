package io.fencegate.journal;

import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecoveryHandler;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.checksum.Crc32c;
import org.agrona.concurrent.UnsafeBuffer;

/** Opens journals with small files, appends readable records, and collects what recovery reports. */
final class JournalFixture implements RecoveryHandler {
    private static final int SCRATCH_LENGTH = 64 << 10;

    final List<String> told = new ArrayList<>();

    /** For each recovered name: offsetTrimmed..offsetNext@incarnation, and whether it is kept. */
    final Map<String, String> offsets = new TreeMap<>();

    boolean isNumbered;
    private final UnsafeBuffer scratch = new UnsafeBuffer(ByteBuffer.allocateDirect(SCRATCH_LENGTH));
    private final UnsafeBuffer nameBytes = new UnsafeBuffer(ByteBuffer.allocateDirect(256));

    static JournalConfig config(final Path directory) {
        return new JournalConfig(directory, 1 << 20, 0, 64 << 10);
    }

    static Journal open(final Path directory) {
        return Journal.open(config(directory), new JournalFixture());
    }

    Journal openTold(final Path directory) {
        told.clear();
        return Journal.open(config(directory), this);
    }

    /** Raises a fence as a gateway does: in the journal and in the fence log; synced. */
    long raise(final Journal journal, final int handle, final String name, final long token) {
        return raise(journal, handle, name, token, "", "");
    }

    long raise(
            final Journal journal,
            final int handle,
            final String name,
            final long token,
            final String label,
            final String principal) {
        final byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        nameBytes.putBytes(0, bytes);
        if (!journal.appender().hasRoomForFence()) {
            journal.tend(System.nanoTime());
        }
        final long position = journal.appender()
                .appendFenceRaised(new RaisedFence()
                        .grant(handle, token, token + 1, token + 2)
                        .name(nameBytes, 0, bytes.length)
                        .identity(utf8(label), utf8(principal)));
        journal.fenceLog().append(handle, token, token + 1, token + 2, nameBytes, 0, bytes.length);
        journal.fenceLog().sync();
        return position;
    }

    /** Raises a fence only in the fence log, as power loss of the journal leaves it. */
    void raiseLogged(final Journal journal, final int handle, final String name, final long token) {
        appendLogged(journal, handle, name, token);
        journal.fenceLog().sync();
    }

    void appendLogged(final Journal journal, final int handle, final String name, final long token) {
        final byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        nameBytes.putBytes(0, bytes);
        journal.fenceLog().append(handle, token, token + 1, token + 2, nameBytes, 0, bytes.length);
    }

    long write(final Journal journal, final int handle, final long token, final long sequence, final String payload) {
        return writeBytes(journal, handle, token, sequence, payload.getBytes(StandardCharsets.UTF_8));
    }

    long writeBytes(
            final Journal journal, final int handle, final long token, final long sequence, final byte[] bytes) {
        scratch.putBytes(0, bytes);
        final int crc = Crc32c.INSTANCE.compute(scratch.addressOffset(), 0, bytes.length);
        if (!journal.appender().hasRoom(bytes.length)) {
            journal.tend(System.nanoTime());
        }
        if (!journal.appender().hasRoom(bytes.length)) {
            while (journal.seal() > 0) {}
            journal.tend(System.nanoTime());
        }
        return journal.appender().appendAccepted(handle, token, sequence, crc, scratch, 0, bytes.length);
    }

    /** Appends a batch of equal records, and returns its last position. */
    long batch(
            final Journal journal,
            final int handle,
            final long token,
            final long sequenceFirst,
            final int count,
            final byte[] payload) {
        beginBatch(journal, count, payload.length);
        for (int i = 0; i < count; i++) {
            inBatch(journal, handle, token, sequenceFirst + i, payload);
        }
        return journal.position();
    }

    void beginBatch(final Journal journal, final int count, final int recordLength) {
        if (!journal.appender().hasRoomForBatch(count, count * recordLength)) {
            while (journal.seal() > 0) {}
            journal.tend(System.nanoTime());
        }
        journal.appender().beginBatch(count, count * recordLength, 0);
    }

    long inBatch(final Journal journal, final int handle, final long token, final long sequence, final byte[] bytes) {
        scratch.putBytes(0, bytes);
        final int crc = Crc32c.INSTANCE.compute(scratch.addressOffset(), 0, bytes.length);
        return journal.appender().appendInBatch(handle, token, sequence, crc, scratch, 0, bytes.length);
    }

    void delete(final Journal journal, final int handle, final long token, final long sequence) {
        journal.appender().appendAccepted(handle, token, sequence, -1, scratch, 0, 0);
    }

    static DirectBuffer utf8(final String text) {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    }

    static String text(final DirectBuffer bytes) {
        return bytes.getStringWithoutLengthUtf8(0, bytes.capacity());
    }

    @Override
    public void onRecovering() {
        told.clear();
        offsets.clear();
        isNumbered = false;
    }

    @Override
    public void onNumbered() {
        isNumbered = true;
    }

    @Override
    public void onResource(final FenceState resource) {
        final String last = resource.lastPosition() == 0
                ? ""
                : " last=" + resource.lastToken() + "/" + resource.lastSequence() + " at " + resource.lastGeneration()
                        + "/" + resource.lastPosition();
        told.add(resource.nameText() + " token=" + resource.token() + last);
        offsets.put(
                resource.nameText(),
                resource.offsetTrimmed() + ".." + resource.offsetNext() + "@" + resource.incarnation()
                        + (resource.isKept() ? " kept" : ""));
    }
}
