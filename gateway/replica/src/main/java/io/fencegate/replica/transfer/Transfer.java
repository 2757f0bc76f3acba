package io.fencegate.replica.transfer;

import io.fencegate.journal.chain.ChainFiles;
import io.fencegate.journal.kept.KeptDirectory;
import io.fencegate.replica.state.LogPoint;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The protocol for copying a journal, on a sealed link, in the encoding of {@link java.io.DataOutput}.
 *
 * <pre>
 *   receiver   MAGIC, clusterId
 *   donor      the position of its last record, NO_JOURNAL or UNAVAILABLE; whether it leads
 *   receiver   WITH_CHAIN, or it closes; a release without the hash chain sends 1, and gets none of its files
 *   for each file:
 *     donor      name, length
 *     receiver   the CRC-32C of its file of that name and length, or NO_FILE
 *     donor      false if that is its own file's; else true, and chunks of (length, bytes) until a length of 0
 *   donor      an empty name
 * </pre>
 *
 * <p>A host that is about to join sends {@code PASSES_MAGIC} instead, and gets no greeting. Each such byte starts a
 * pass: the end of the retired log as after {@code END_QUERY}, or zeros, and then the files that are not complete yet. A
 * name after {@code DISCARD} is no longer part of the copy. A negative length of a chunk keeps the bytes of the last pass.
 *
 * <p>The same port takes two queries. {@link Peers#QUERY_PURPOSE} allows only the second.
 *
 * <pre>
 *   PARTITION_QUERY, clusterId   the index and count of the member's partition
 *   END_QUERY, clusterId         journalId, position and fingerprint of a record that is not before any acknowledged
 *                                one; zeros unless a majority has confirmed, after the query, that the member leads
 * </pre>
 */
final class Transfer {
    /** The purpose of the members' keys. */
    static final String PURPOSE = "journal";

    static final int MAGIC = 0x4647_0401;
    static final int PASSES_MAGIC = 0x4647_0402;
    static final int WITH_CHAIN = 2;
    static final String DISCARD = "-";
    static final int PARTITION_QUERY = 0x4647_0501;
    static final int END_QUERY = 0x4647_0601;
    static final long NO_JOURNAL = 0;
    static final long UNAVAILABLE = -1;
    static final long NO_FILE = -1;
    static final int CHUNK_LENGTH = 256 << 10;

    /** How long a member may take to respond to a greeting or a query. */
    static final int RESPONSE_TIMEOUT_MS = 2000;

    /** The peer may be computing the checksum of a whole segment. */
    static final int READ_TIMEOUT_MS = 30_000;

    /** The files that are copied, relative to the journal. No such name leads out of it. */
    static final Pattern FILE_NAME = Pattern.compile("writer\\.origin|(checkpoint|trimmed)-\\d+|fence-\\d+\\.log"
            + "|gen-\\d+/seg-\\d+/(metadata\\.cq4t|20000101F\\.cq4)|" + KeptDirectory.PATHS + "|" + ChainFiles.NAMES);

    private Transfer() {}

    static void write(final LogPoint point, final DataOutput out) throws IOException {
        out.writeLong(point.journalId());
        out.writeLong(point.position());
        out.writeInt(point.fingerprint());
    }

    static LogPoint readPoint(final DataInput in) throws IOException {
        return new LogPoint(in.readLong(), in.readLong(), in.readInt());
    }

    static long checksum(final Path file, final long length) throws IOException {
        final CRC32C crc = new CRC32C();
        final byte[] chunk = new byte[CHUNK_LENGTH];
        try (InputStream in = Files.newInputStream(file)) {
            long left = length;
            int count;
            while ((count = in.readNBytes(chunk, 0, (int) Math.min(left, chunk.length))) > 0) {
                crc.update(chunk, 0, count);
                left -= count;
            }
        }
        return crc.getValue();
    }
}
