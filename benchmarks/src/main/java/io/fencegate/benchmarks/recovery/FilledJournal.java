package io.fencegate.benchmarks.recovery;

import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Token;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalAppender;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecoveryHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A journal of one generation that the product's appender has written: the fences, and then the writes. Immutable.
 *
 * @param directory that holds it
 * @param resources each with one fence
 * @param writesPerResource accepted under that fence, from sequence 1
 */
record FilledJournal(Path directory, int resources, long writesPerResource) {
    static final long TOKEN = Token.of(1, 1);
    static final long CLIENT_ID = 7;
    static final int PAYLOAD_LENGTH = 64;
    static final int NAME_LENGTH_MAX = 32;

    private static final int LOOK_INTERVAL = 10_000;

    /** The fence log's space ahead holds several times as many. */
    private static final int FENCES_PER_SYNC = 1_000;

    /** Name of a resource. */
    static String nameOf(final int handle) {
        return String.format("benchmarks/journal/%05d", handle);
    }

    /** Accepted writes in it. */
    long writes() {
        return resources * writesPerResource;
    }

    /** Records in it: the start of the generation, the fences, the writes. */
    long records() {
        return 1 + resources + writes();
    }

    /** Writes to every resource in turn, and syncs at the end. Returns null if it was stopped. */
    static FilledJournal fill(
            final Path directory, final int resources, final long writes, final BooleanSupplier stopped)
            throws IOException {
        final FilledJournal filled = new FilledJournal(directory, resources, writes / resources);
        try (Journal journal = Journal.open(JournalConfig.of(directory), new NothingToRecover())) {
            final JournalAppender appender = journal.appender();
            if (!filled.raiseFences(journal, stopped)) {
                return null;
            }
            final UnsafeBuffer payload = new UnsafeBuffer(BufferUtil.allocateDirectAligned(PAYLOAD_LENGTH, Long.BYTES));
            final PayloadCrc crc = new PayloadCrc();
            for (long i = 0; i < filled.writes(); i++) {
                if (i % LOOK_INTERVAL == 0 && !look(journal, stopped)) {
                    return null;
                }
                payload.putLong(0, i);
                payload.putLong(PAYLOAD_LENGTH - Long.BYTES, i);
                appender.appendAccepted(
                        (int) (i % resources),
                        TOKEN,
                        i / resources + 1,
                        crc.compute(payload, 0, PAYLOAD_LENGTH),
                        payload,
                        0,
                        PAYLOAD_LENGTH);
            }
        }
        return filled;
    }

    private static boolean look(final Journal journal, final BooleanSupplier stopped) throws IOException {
        final JournalAppender appender = journal.appender();
        journal.tend(System.nanoTime());
        journal.seal();
        if (!appender.hasRoom(LOOK_INTERVAL * 4 * PAYLOAD_LENGTH)) {
            throw new IOException("the disk is full: position=" + appender.position());
        }
        appender.timestampNs(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
        return !stopped.getAsBoolean();
    }

    private boolean raiseFences(final Journal journal, final BooleanSupplier stopped) throws IOException {
        final UnsafeBuffer name = new UnsafeBuffer(new byte[NAME_LENGTH_MAX]);
        for (int handle = 0; handle < resources; handle++) {
            if (handle % FENCES_PER_SYNC == 0) {
                journal.fenceLog().sync();
                if (!look(journal, stopped)) {
                    return false;
                }
            }
            final int length = name.putStringWithoutLengthAscii(0, nameOf(handle));
            journal.appender().appendFenceRaised(handle, TOKEN, CLIENT_ID, 0, name, 0, length);
            journal.fenceLog().append(handle, TOKEN, CLIENT_ID, 0, name, 0, length);
        }
        journal.fenceLog().sync();
        return true;
    }

    /** A new journal has nothing to recover. */
    private static final class NothingToRecover implements RecoveryHandler {
        @Override
        public void onRecovering() {
            throw new IllegalStateException("the journal is not new");
        }

        @Override
        public void onResource(final FenceState resource) {
            throw new IllegalStateException("the journal is not new: token=" + resource.token());
        }
    }
}
