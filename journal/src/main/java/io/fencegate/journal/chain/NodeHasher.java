package io.fencegate.journal.chain;

import io.fencegate.journal.disk.Background;
import io.fencegate.journal.queue.AcceptedRecord;
import io.fencegate.journal.recovery.RecordView;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * The three hashes of the chain. Their inputs differ in the first byte, so that none can pass for another.
 *
 * <p>Not thread-safe. Allocates only for a checkpoint.
 */
final class NodeHasher {
    private static final byte PARENT = 1;
    private static final byte CHECKPOINT = 2;
    private static final int CHUNK_LENGTH = 2048;

    /** Hashing this much of the smallest records takes about as long as one step of a {@link Background} thread. */
    private static final int REST_LENGTH = 16 << 10;

    private final MessageDigest sha256;
    private final byte[] chunk = new byte[CHUNK_LENGTH];
    private final Node leaf = new Node();
    private int lengthSinceRest;

    NodeHasher() {
        try {
            sha256 = MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not provide SHA-256", e);
        }
    }

    /** Hashes a record with zeros for the fields in which members differ. The node is valid until the next call. */
    Node leafOf(final RecordView record) {
        final DirectBuffer encoded = record.encoded();
        for (int offset = 0; offset < encoded.capacity(); offset += CHUNK_LENGTH) {
            final int length = Math.min(CHUNK_LENGTH, encoded.capacity() - offset);
            encoded.getBytes(offset, chunk, 0, length);
            if (offset == 0) {
                clear(AcceptedRecord.CRC, Integer.BYTES);
                clear(AcceptedRecord.SYNCED_POSITION, Long.BYTES);
                clear(AcceptedRecord.PREVIOUS_CRC, Integer.BYTES);
            }
            sha256.update(chunk, 0, length);
        }
        finish(leaf);
        leaf.last = record.position();
        lengthSinceRest += encoded.capacity();
        if (lengthSinceRest >= REST_LENGTH) {
            lengthSinceRest = 0;
            Background.rest();
        }
        return leaf;
    }

    private void clear(final int offset, final int length) {
        Arrays.fill(chunk, offset, offset + length, (byte) 0);
    }

    /** Replaces the first of four consecutive nodes by their parent. */
    void merge(final List<Node> nodes, final int index) {
        chunk[0] = PARENT;
        for (int i = 0; i < Node.CHILDREN; i++) {
            System.arraycopy(nodes.get(index + i).hash, 0, chunk, 1 + i * Node.HASH_LENGTH, Node.HASH_LENGTH);
        }
        sha256.update(chunk, 0, 1 + Node.CHILDREN * Node.HASH_LENGTH);
        final Node parent = nodes.get(index);
        finish(parent);
        parent.level++;
        parent.last = nodes.get(index + Node.CHILDREN - 1).last;
    }

    /** Returns the checkpoint of a range, given the fewest nodes that cover it. */
    ChainCheckpoint checkpointOf(final long journalId, final List<Node> nodes) {
        final long first = nodes.getFirst().first();
        final long last = nodes.getLast().last;
        sha256.update(ByteBuffer.wrap(chunk)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(CHECKPOINT)
                .putLong(journalId)
                .putLong(first)
                .putLong(last)
                .flip());
        nodes.forEach(node -> sha256.update(node.hash));
        return new ChainCheckpoint(journalId, first, last, HexFormat.of().formatHex(sha256.digest()));
    }

    private void finish(final Node node) {
        try {
            sha256.digest(node.hash, 0, Node.HASH_LENGTH);
        } catch (final DigestException e) {
            throw new IllegalStateException("SHA-256 has an unexpected length", e);
        }
    }
}
