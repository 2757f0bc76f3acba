package io.fencegate.benchmarks.logs;

import io.fencegate.benchmarks.driver.WrongResponseException;
import io.fencegate.benchmarks.peers.load.RecordCheck;
import io.fencegate.client.connection.ReplicatedLog;
import io.fencegate.client.log.LogRecord;
import io.fencegate.client.log.LogState;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** A state that checks and counts its records. Its snapshot is the count, padded to 1 MiB. */
final class CountingState implements LogState {
    private final byte[] padding = new byte[(1 << 20) - Long.BYTES];
    private RecordCheck check = new RecordCheck(0, () -> {});

    @Override
    public void apply(final LogRecord record) {
        check.onRecord(record.payload());
    }

    @Override
    public void save(final DataOutputStream out) throws IOException {
        out.write(padding);
        out.writeLong(check.next());
    }

    @Override
    public void load(final DataInputStream in) throws IOException {
        in.readFully(padding);
        check = new RecordCheck(in.readLong(), () -> {});
    }

    /** Throws unless this state, which {@code log} maintains, reflects exactly this many records. */
    void require(final ReplicatedLog log, final long records) {
        final long applied = log.query(() -> check.next());
        if (applied != records) {
            throw new WrongResponseException("resource=" + log.name() + " written=" + records + " applied=" + applied);
        }
    }
}
