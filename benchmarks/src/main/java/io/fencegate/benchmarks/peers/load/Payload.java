package io.fencegate.benchmarks.peers.load;

import io.fencegate.benchmarks.driver.WrongResponseException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A writer's payload, with the numbers of the writer and of the message at both ends. One thread. */
final class Payload {
    static final int LENGTH_MIN = 2 * Long.BYTES;

    private static final int WRITER_SHIFT = 48;

    private final byte[] bytes;
    private final ByteBuffer view;
    private final long writer;
    private long number;

    Payload(final int writer, final int length) {
        if (length < LENGTH_MIN) {
            throw new IllegalArgumentException("too short to be told from another: length=" + length);
        }
        this.writer = (long) writer << WRITER_SHIFT;
        bytes = new byte[length];
        Arrays.fill(bytes, (byte) 'x');
        view = ByteBuffer.wrap(bytes);
    }

    /** Returns the next message, in the same array each time. */
    byte[] next() {
        number++;
        view.putLong(0, writer | number);
        view.putLong(bytes.length - Long.BYTES, writer | number);
        return bytes;
    }

    /** Checks that a resource ends with the latest message and, if the peer keeps records, has one of each message. */
    void checkStored(final PeerClient client, final String resource) throws Exception {
        check(client.read(resource));
        final long records = client.records(resource).orElse(number);
        if (records != number) {
            throw new WrongResponseException("the records are not the acknowledged writes: resource=" + resource
                    + " writes=" + number + " records=" + records);
        }
    }

    /** Checks that what was read is the latest message, or null if there is none yet. */
    void check(final byte[] read) {
        if (!Arrays.equals(number == 0 ? null : bytes, read)) {
            throw new WrongResponseException("what was read is not what was written last: length=" + bytes.length
                    + " lengthRead=" + (read == null ? -1 : read.length) + " number=" + number + " first="
                    + (read == null || read.length < Long.BYTES
                            ? -1
                            : ByteBuffer.wrap(read).getLong()));
        }
    }
}
