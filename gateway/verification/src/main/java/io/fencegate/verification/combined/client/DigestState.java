package io.fencegate.verification.combined.client;

import io.fencegate.client.log.LogRecord;
import io.fencegate.client.log.LogState;
import io.fencegate.verification.checker.model.LogModel;
import io.fencegate.verification.checker.model.StoredRecord;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;

/** A state that is a digest of all records. Its snapshot is padded to as many as four chunks. Not thread-safe. */
final class DigestState implements LogState {
    private static final int CHUNK_LENGTH = 32 << 10;
    private static final int PADDING_LENGTH_MAX = 100 << 10;

    private long digest;

    long digest() {
        return digest;
    }

    /** Returns the number of chunks that a snapshot would now take. */
    int chunks() {
        return (Long.BYTES + padding().length + CHUNK_LENGTH - 1) / CHUNK_LENGTH;
    }

    @Override
    public void apply(final LogRecord record) {
        digest = LogModel.digest(digest, record.offset(), record.token(), StoredRecord.contentOf(record.payload()));
    }

    @Override
    public void save(final DataOutputStream out) throws IOException {
        out.writeLong(digest);
        out.write(padding());
    }

    @Override
    public void load(final DataInputStream in) throws IOException {
        digest = in.readLong();
        if (!Arrays.equals(padding(), in.readAllBytes())) {
            throw new IOException("the snapshot differs from the one that was saved");
        }
    }

    private byte[] padding() {
        final Random random = new Random(digest);
        final byte[] padding = new byte[random.nextInt(PADDING_LENGTH_MAX)];
        random.nextBytes(padding);
        return padding;
    }
}
