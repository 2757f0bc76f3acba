package io.fencegate.replica.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.SealKey;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalCheckpoint;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.JournalReport;
import io.fencegate.journal.JournalRetention;
import io.fencegate.journal.JournalVerifier;
import io.fencegate.journal.chain.ChainAudit;
import io.fencegate.journal.chain.ChainCheckpoint;
import io.fencegate.journal.chain.ChainReport;
import io.fencegate.journal.chain.JournalChain;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.kept.KeptRecords;
import io.fencegate.journal.queue.SegmentLength;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.recovery.RecoveryHandler;
import io.fencegate.replica.state.LogPoint;
import io.fencegate.transport.link.Link;
import io.fencegate.transport.link.Sealing;
import io.fencegate.transport.link.WrongKeyException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import javax.crypto.SecretKey;
import org.agrona.checksum.Crc32c;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Copies a journal between members while its files change. */
class JournalTransferTest implements RecoveryHandler, LeaderStatus {
    private static final long CLUSTER_ID = 7;
    private static final SealKey KEY = SealKey.parse("11".repeat(SealKey.LENGTH));
    private static final Sealing SEALED = Sealing.of(purpose -> List.of(KEY.derive(purpose)), Sealing.State.SEALED);

    @Test
    void aCopyIsWholeWhenCheckpointAndRetentionFallBetweenItsSteps(@TempDir final Path directory) throws IOException {
        final Path source = directory.resolve("journal");
        final Path copy = Files.createDirectory(directory.resolve("copy"));
        final InetSocketAddress address = new InetSocketAddress("localhost", PortFinder.inARow("localhost", 1));
        try (Journal journal = Journal.open(new JournalConfig(source, 1 << 20, 0, 64 << 10), this);
                JournalServer server = new JournalServer(address, SEALED, new MemberJournalFiles(source), CLUSTER_ID);
                JournalReceiver receiver = new JournalReceiver(SEALED)) {
            fillSegments(journal);
            JournalCheckpoint.write(source, 0);
            new JournalRetention(source).keepFrom(30, Long.MAX_VALUE);
            server.offer(new RetainingDonor(journal, source), Partition.WHOLE, this);
            receiver.connect(address, CLUSTER_ID);
            receiver.copyTo(copy);

            assertTrue(JournalVerifier.verify(source).positionFirst() > 1);
            final JournalReport report = JournalVerifier.verify(copy);
            assertNull(report.violation());
            assertEquals(journal.position(), report.positionLast());

            try (KeptRecords kept = new KeptRecords(new JournalDirectory(copy), journal.journalId())) {
                kept.refresh();
                assertTrue(kept.read(0, 3, 0, new RecordView()), "the kept resource's first record");
            }

            final Path last = new JournalDirectory(copy).segmentFile(journal.generation(), journal.segment());
            assertEquals(
                    new SegmentLength().of(source.resolve(copy.relativize(last))),
                    Files.size(last),
                    "the last segment ends with its terminator");
        }
    }

    @Test
    void aCopyContinuesTheDonorsHashChain(@TempDir final Path directory) throws IOException {
        final Path source = directory.resolve("journal");
        final Path copy = Files.createDirectory(directory.resolve("copy"));
        final InetSocketAddress address = new InetSocketAddress("localhost", PortFinder.inARow("localhost", 1));
        try (Journal journal = Journal.open(new JournalConfig(source, 1 << 20, 0, 64 << 10), this);
                JournalServer server = new JournalServer(address, SEALED, new MemberJournalFiles(source), CLUSTER_ID);
                JournalReceiver receiver = new JournalReceiver(SEALED)) {
            fillSegments(journal);
            final Optional<ChainCheckpoint> checkpoint =
                    new JournalChain(source, journal.journalId()).extend(journal.sync(), _ -> true);
            JournalCheckpoint.write(source, 0);
            new JournalRetention(source).keepFrom(30, Long.MAX_VALUE);
            server.offer(new RetainingDonor(journal, source), Partition.WHOLE, this);
            receiver.connect(address, CLUSTER_ID);
            receiver.copyTo(copy);

            assertTrue(JournalVerifier.verify(copy).positionFirst() > 1);
            assertInstanceOf(ChainReport.Same.class, ChainAudit.verify(copy, checkpoint.orElseThrow(), false));
            assertEquals(checkpoint, new JournalChain(copy, journal.journalId()).extend(journal.position(), _ -> true));
        }
    }

    @Test
    void aReleaseWithoutTheHashChainIsSentNoFileOfIt(@TempDir final Path directory) throws IOException {
        final InetSocketAddress address = new InetSocketAddress("localhost", PortFinder.inARow("localhost", 1));
        try (Journal journal = Journal.open(new JournalConfig(directory, 1 << 20, 0, 64 << 10), this);
                JournalServer server =
                        new JournalServer(address, SEALED, new MemberJournalFiles(directory), CLUSTER_ID);
                Link link = new Link(SEALED)) {
            fillSegments(journal);
            new JournalChain(directory, journal.journalId()).extend(journal.sync(), _ -> true);
            server.offer(new ChangingDonor(journal), Partition.WHOLE, this);
            link.connect(address, Transfer.PURPOSE, Transfer.READ_TIMEOUT_MS, Transfer.READ_TIMEOUT_MS);
            link.out().writeInt(Transfer.MAGIC);
            link.out().writeLong(CLUSTER_ID);
            link.out().writeBoolean(true);
            link.out().flush();
            link.in().skipNBytes(Long.BYTES + 1);

            final List<String> names = new ArrayList<>();
            for (String name = link.in().readUTF();
                    !name.isEmpty();
                    name = link.in().readUTF()) {
                names.add(name);
                link.in().readLong();
                link.out().writeLong(Transfer.NO_FILE);
                link.out().flush();
                assertTrue(link.in().readBoolean());
                for (int count = link.in().readInt();
                        count > 0;
                        count = link.in().readInt()) {
                    link.in().skipNBytes(count);
                }
            }
            assertTrue(names.contains("writer.origin"), names::toString);
            assertTrue(names.stream().noneMatch(name -> name.startsWith("chain")), names::toString);
        }
    }

    @Test
    void aPeerWithAnotherKeyOrNoneOrThatOfBackupsGetsNothing(@TempDir final Path directory) throws IOException {
        final SealKey other = SealKey.parse("22".repeat(SealKey.LENGTH));
        final InetSocketAddress address = new InetSocketAddress("localhost", PortFinder.inARow("localhost", 1));
        try (Journal journal = Journal.open(new JournalConfig(directory, 1 << 20, 0, 64 << 10), this);
                JournalServer server =
                        new JournalServer(address, SEALED, new MemberJournalFiles(directory), CLUSTER_ID);
                JournalReceiver foreign = new JournalReceiver(
                        Sealing.of(purpose -> List.of(other.derive(purpose)), Sealing.State.PENDING));
                JournalReceiver keyless = new JournalReceiver(Sealing.NONE);
                Link backup = new Link(SEALED)) {
            server.offer(new ChangingDonor(journal), Partition.WHOLE, this);

            assertThrows(WrongKeyException.class, () -> foreign.connect(address, CLUSTER_ID));
            assertThrows(IOException.class, () -> keyless.connect(address, CLUSTER_ID));
            backup.connect(address, Peers.QUERY_PURPOSE, Transfer.READ_TIMEOUT_MS, Transfer.READ_TIMEOUT_MS);
            backup.out().writeInt(Transfer.MAGIC);
            backup.out().writeLong(CLUSTER_ID);
            backup.out().flush();
            assertThrows(IOException.class, backup.in()::readLong);
        }
    }

    @Test
    void onlyAMemberOfTheSameClusterSealsAnother(@TempDir final Path directory) throws IOException {
        final AtomicInteger seals = new AtomicInteger();
        final Sealing held = new Sealing() {
            @Override
            public List<SecretKey> keys(final String purpose) {
                return SEALED.keys(purpose);
            }

            @Override
            public State state() {
                return State.HELD;
            }

            @Override
            public void seal() {
                seals.incrementAndGet();
            }
        };
        final InetSocketAddress address = new InetSocketAddress("localhost", PortFinder.inARow("localhost", 1));
        try (JournalServer _ = new JournalServer(address, held, new MemberJournalFiles(directory), CLUSTER_ID);
                JournalReceiver otherPartition = new JournalReceiver(SEALED);
                JournalReceiver backup = new JournalReceiver(SEALED);
                JournalReceiver member = new JournalReceiver(SEALED)) {
            assertThrows(IOException.class, () -> otherPartition.connect(address, CLUSTER_ID + 1));
            backup.queryEnd(address, CLUSTER_ID);
            assertEquals(0, seals.get());

            member.connect(address, CLUSTER_ID);
            assertEquals(1, seals.get());
        }
    }

    @Test
    void aMembersOwnListOfKeptFilesIsReplacedThoughItHasTheSameNameAndLength(@TempDir final Path directory)
            throws IOException {
        final Path source = directory.resolve("journal");
        final Path copy = directory.resolve("copy");
        try (Journal journal = Journal.open(new JournalConfig(copy, 1 << 20, 0, 64 << 10), this)) {
            fillSegments(journal);
            new RetainingDonor(journal, copy).lastLocator();
        }
        final InetSocketAddress address = new InetSocketAddress("localhost", PortFinder.inARow("localhost", 1));
        try (Journal journal = Journal.open(new JournalConfig(source, 1 << 20, 0, 64 << 10), this);
                JournalServer server = new JournalServer(address, SEALED, new MemberJournalFiles(source), CLUSTER_ID);
                JournalReceiver receiver = new JournalReceiver(SEALED)) {
            fillSegments(journal);
            final Donor donor = new RetainingDonor(journal, source);
            donor.lastLocator();
            server.offer(donor, Partition.WHOLE, this);

            receiver.connect(address, CLUSTER_ID);
            receiver.copyTo(copy);
            assertNull(JournalVerifier.verify(copy).violation());
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileWhoseSyncHasFailedIsRemovedSoThatTheNextAttemptCopiesIt(@TempDir final Path directory)
            throws IOException {
        final Path source = directory.resolve("journal");
        final Path copy = Files.createDirectory(directory.resolve("copy"));
        // Linux accepts writes to this device, and fails its sync.
        final Path file = Files.createSymbolicLink(copy.resolve("writer.origin"), Path.of("/dev/null"));
        final InetSocketAddress address = new InetSocketAddress("localhost", PortFinder.inARow("localhost", 1));
        try (Journal journal = Journal.open(new JournalConfig(source, 1 << 20, 0, 64 << 10), this);
                JournalServer server = new JournalServer(address, SEALED, new MemberJournalFiles(source), CLUSTER_ID);
                JournalReceiver receiver = new JournalReceiver(SEALED)) {
            fillSegments(journal);
            server.offer(new RetainingDonor(journal, source), Partition.WHOLE, this);
            receiver.connect(address, CLUSTER_ID);

            assertThrows(SyncFailedException.class, () -> receiver.copyTo(copy));
            assertFalse(Files.exists(file));
        }
    }

    @Test
    void aMirrorTouchesOnlyWhatHasChangedSinceItsLastPass(@TempDir final Path directory) throws IOException {
        final Path source = directory.resolve("journal");
        final MemberJournalFiles target = new MemberJournalFiles(directory.resolve("joining/journal"));
        final InetSocketAddress address = new InetSocketAddress("localhost", PortFinder.inARow("localhost", 1));
        try (Journal journal = Journal.open(new JournalConfig(source, 1 << 20, 0, 64 << 10), this);
                JournalServer server = new JournalServer(address, SEALED, new MemberJournalFiles(source), CLUSTER_ID);
                JournalMirror mirror = new JournalMirror(target, address, CLUSTER_ID, SEALED)) {
            fillSegments(journal);
            final ChangingDonor donor = new ChangingDonor(journal);
            server.offer(donor, Partition.WHOLE, this);
            assertEquals(LogPoint.NONE, mirror.update());

            // A pass that sent these bytes again would repair them.
            final JournalDirectory copy = new JournalDirectory(target.copy());
            final List<Path> sent = List.of(
                    copy.segmentFile(journal.generation(), 1),
                    copy.segmentFile(journal.generation(), journal.segment()));
            for (final Path file : sent) {
                flipByte(file, 400_000);
            }
            append(journal, 61, 90);
            mirror.update();
            assertNotNull(JournalVerifier.verify(target.copy()).violation());
            for (final Path file : sent) {
                flipByte(file, 400_000);
            }
            assertNull(JournalVerifier.verify(target.copy()).violation());

            append(journal, 91, 95);
            JournalCheckpoint.write(source, 0);
            new JournalRetention(source).keepFrom(70, Long.MAX_VALUE);
            donor.end = new LogPoint(journal.journalId(), journal.position(), 1);
            assertEquals(donor.end, mirror.update());
            final JournalReport report = JournalVerifier.verify(target.copy());
            assertNull(report.violation());
            assertEquals(journal.position(), report.positionLast());
            assertFalse(Files.exists(sent.get(0)), "retention has removed it");
        }
    }

    private static void flipByte(final Path file, final long offset) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(offset);
            final int flipped = ~bytes.readByte();
            bytes.seek(offset);
            bytes.write(flipped);
        }
    }

    @Override
    public boolean isServing() {
        return false;
    }

    @Override
    public Future<LogPoint> confirmEnd() {
        return CompletableFuture.completedFuture(LogPoint.NONE);
    }

    @Override
    public void onRecovering() {
        throw new AssertionError("the journal is new");
    }

    @Override
    public void onResource(final FenceState resource) {
        onRecovering();
    }

    private static void fillSegments(final Journal journal) {
        final UnsafeBuffer bytes = new UnsafeBuffer(ByteBuffer.allocateDirect(60_000));
        final int nameLength = bytes.putStringWithoutLengthAscii(0, "orders");
        journal.appender().appendFenceRaised(0, 1, 1, 0, bytes, 0, nameLength);
        append(journal, 1, 60);
        journal.appender().appendTrimmed(0, 1, 0);
        journal.sync();
    }

    private static void append(final Journal journal, final int first, final int last) {
        final UnsafeBuffer bytes = new UnsafeBuffer(ByteBuffer.allocateDirect(60_000));
        final int crc = Crc32c.INSTANCE.compute(bytes.addressOffset(), 0, bytes.capacity());
        for (int sequence = first; sequence <= last; sequence++) {
            while (!journal.appender().hasRoom(bytes.capacity())) {
                journal.seal();
                journal.tend(System.nanoTime());
            }
            journal.appender().appendAccepted(0, 1, sequence, crc, bytes, 0, bytes.capacity());
        }
        journal.sync();
    }

    /** A member whose log is retired at some point. */
    private static final class ChangingDonor implements Donor {
        private final Journal journal;
        private volatile LogPoint end = LogPoint.NONE;

        ChangingDonor(final Journal journal) {
            this.journal = journal;
        }

        @Override
        public long position() {
            return journal.position();
        }

        @Override
        public long generation() {
            return journal.generation();
        }

        @Override
        public long lastLocator() {
            return journal.appender().lastLocator();
        }

        @Override
        public LogPoint retiredEnd() {
            return end;
        }
    }

    /** Runs a checkpoint and retention whenever the sender asks for the last record. */
    private record RetainingDonor(Journal journal, Path directory) implements Donor {
        @Override
        public long position() {
            return journal.position();
        }

        @Override
        public long generation() {
            return journal.generation();
        }

        @Override
        public long lastLocator() {
            JournalCheckpoint.write(directory, 0);
            new JournalRetention(directory).keepLast(0, Long.MAX_VALUE);
            return journal.appender().lastLocator();
        }
    }
}
