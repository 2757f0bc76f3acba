package io.fencegate.cluster.aeron.files;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.fencegate.cluster.integrity.CommitMark;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.integrity.StoredBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/** Verifies a node's log, snapshots and metadata, individually and against each other, before Aeron opens them. */
public final class DirectoryCheck {
    private final Path archive;
    private final Path index;
    private final Path catalog;

    /** Null before the archive's first start. */
    private final CatalogFile catalogFile;

    private final List<IndexEntry> entries;
    private final Map<Long, Recording> recordings;
    private final Map<Long, Long> ends = new TreeMap<>();

    private DirectoryCheck(final Path archive, final Path cluster) throws IOException {
        this.archive = archive;
        index = cluster.resolve(RecordingLog.RECORDING_LOG_FILE_NAME);
        catalog = archive.resolve(CatalogFile.NAME);
        final ByteBuffer bytes = StoredBytes.read(index);
        entries = IndexEntry.decode(bytes);
        if (bytes.capacity() % IndexEntry.LENGTH != 0 || !entries.stream().allMatch(IndexEntry::isWellFormed)) {
            throw new CorruptFileException(index, "an entry is invalid or truncated");
        }
        catalogFile = entries.isEmpty() && !Files.exists(catalog) ? null : new CatalogFile(catalog);
        recordings = catalogFile == null ? Map.of() : catalogFile.recordings();
    }

    /**
     * Verifies a stopped node's files, erases a torn last frame and any {@link LogLeftovers}, and puts on disk what
     * may be only in the page cache. Afterwards the catalog has the end of every recording.
     *
     * @param archive the directory of the catalog and the segments
     * @param cluster the directory of the vote and {@code recording.log}
     * @param run the directory of the {@link MetadataCopy} and the {@link CommitMark}
     * @throws CorruptFileException for the first damaged file; nothing has been changed
     * @throws IOException if a file cannot be read, written or synced
     */
    public static void verify(final Path archive, final Path cluster, final Path run) throws IOException {
        new DirectoryCheck(archive, cluster).verifyAll(cluster, run);
    }

    private void verifyAll(final Path cluster, final Path run) throws IOException {
        final List<RecordingScan> scans = new ArrayList<>();
        long logEnd = 0;
        for (final Recording recording : recordings.values()) {
            final RecordingScan scan = new RecordingScan(archive, recording);
            final long end = scan.verify();
            scans.add(scan);
            ends.put(recording.id(), end);
            logEnd = recording.isLog() ? end : logEnd;
        }
        final MetadataCopy copy = new MetadataCopy(cluster, run);
        copy.verify(Vote.read(cluster), entries, logEnd);
        final Recording log = verifyTerms();
        final LogLeftovers leftovers = log == null ? null : new LogLeftovers(archive, log);
        if (log != null) {
            if (!Files.exists(cluster.resolve(NodeStateFile.FILENAME))) {
                throw new CorruptFileException(cluster.resolve(NodeStateFile.FILENAME), "missing");
            }
            // Committed data after the stop position may show that the catalog is out of date.
            final boolean isEndCertain = log.isStopVerified() && !leftovers.followStop();
            verifyExtent(log, verifyNewestSnapshot(), isEndCertain ? 0 : CommitMark.read(run));
        } else if (logEnd > 0 && !copy.exists()) {
            throw new CorruptFileException(index, "lists no term, but the archive has a log");
        }
        rewriteUnsynced(cluster, run);
        for (final RecordingScan scan : scans) {
            scan.eraseTornFrame();
        }
        if (leftovers != null) {
            leftovers.erase();
        }
        if (catalogFile != null) {
            repairCatalog();
        }
    }

    /** Comes last, because a recording with a stored end must have all its frames on disk, and none that is torn. */
    private void repairCatalog() throws IOException {
        catalogFile.eraseUnfinishedEntry();
        for (final Recording recording : recordings.values()) {
            catalogFile.storeExtent(recording, ends.get(recording.id()));
        }
    }

    /**
     * The node will report all that it has read as durable, although the last sync may have failed or never run. The
     * archive syncs each block before it writes the next, and a block lies within one term buffer and one segment.
     */
    private void rewriteUnsynced(final Path cluster, final Path run) throws IOException {
        for (final Recording recording : recordings.values()) {
            final long end = ends.get(recording.id());
            if ((recording.isLog() || recording.isOpen()) && end > recording.start()) {
                final long base = recording.segmentBase(end - 1);
                final long committed = recording.isLog() ? CommitMark.read(run) : 0;
                final long synced =
                        recording.isStopVerified() ? end : Math.max(committed, end - recording.termLength());
                FileRewrite.rewrite(
                        recording.segment(archive, end - 1), Math.max(0, Math.min(synced, end) - base), end - base);
            }
        }
        FileRewrite.rewrite(catalog);
        FileRewrite.rewrite(index);
        FileRewrite.rewrite(cluster.resolve(NodeStateFile.FILENAME));
    }

    /** Returns the log, or null before the first term. */
    private Recording verifyTerms() {
        Recording log = null;
        long previous = Aeron.NULL_VALUE;
        for (final IndexEntry entry : entries) {
            if (entry.isTerm()) {
                log = recordingOf(entry);
                if (!log.isLog() || entry.term() <= previous) {
                    throw new CorruptFileException(index, "invalid entry for term " + entry.term());
                }
                previous = entry.term();
            }
        }
        return log;
    }

    /** Returns the position from which the log is replayed. The consensus module's part is listed last. */
    private long verifyNewestSnapshot() throws IOException {
        long newest = 0;
        for (final IndexEntry entry : entries) {
            if (entry.isSnapshot() && entry.serviceId() == ConsensusModule.Configuration.SERVICE_ID) {
                newest = Math.max(newest, entry.position());
            }
        }
        for (final IndexEntry entry : entries) {
            if (entry.isSnapshot() && (entry.position() >= newest || recordings.containsKey(entry.recordingId()))) {
                verifyMarker(entry);
            }
        }
        return newest;
    }

    /** A snapshot's first frame repeats its term and position, under a checksum. */
    private void verifyMarker(final IndexEntry entry) throws IOException {
        final Recording snapshot = recordingOf(entry);
        final Path segment = snapshot.segment(archive, snapshot.start());
        if (ends.get(snapshot.id()) == snapshot.start()) {
            throw new CorruptFileException(segment, "the snapshot is empty");
        }
        final int offset = (int) (snapshot.start() - snapshot.segmentBase(snapshot.start()))
                + DataHeaderFlyweight.HEADER_LENGTH
                + MessageHeaderDecoder.ENCODED_LENGTH;
        final ByteBuffer bytes = StoredBytes.read(segment, offset + SnapshotMarkerDecoder.BLOCK_LENGTH);
        final SnapshotMarkerDecoder marker = new SnapshotMarkerDecoder()
                .wrap(
                        new UnsafeBuffer(bytes),
                        offset,
                        SnapshotMarkerDecoder.BLOCK_LENGTH,
                        SnapshotMarkerDecoder.SCHEMA_VERSION);
        final boolean isConsensusPart = marker.typeId() == ConsensusModule.Configuration.SNAPSHOT_TYPE_ID;
        if (marker.logPosition() != entry.position()
                || marker.leadershipTermId() != entry.term()
                || isConsensusPart != (entry.serviceId() == ConsensusModule.Configuration.SERVICE_ID)) {
            throw new CorruptFileException(index, "a snapshot entry does not match " + segment);
        }
    }

    private void verifyExtent(final Recording log, final long snapshot, final long committed) {
        if (snapshot < log.start()) {
            throw new CorruptFileException(index, "lists no snapshot for a log that starts at " + log.start());
        }
        final long end = ends.get(log.id());
        final long required = Math.max(snapshot, committed);
        if (end < required) {
            throw new CorruptFileException(
                    log.segment(archive, end), "the log ends at " + end + ", but was committed up to " + required);
        }
    }

    private Recording recordingOf(final IndexEntry entry) {
        final Recording recording = recordings.get(entry.recordingId());
        if (recording == null) {
            throw new CorruptFileException(catalog, "lacks recording " + entry.recordingId() + ", listed in " + index);
        }
        return recording;
    }
}
