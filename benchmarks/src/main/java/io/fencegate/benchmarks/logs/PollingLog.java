package io.fencegate.benchmarks.logs;

import io.fencegate.benchmarks.peers.load.PeerLog;
import io.fencegate.benchmarks.peers.load.RecordCheck;
import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.LogReader;
import io.fencegate.client.RecordView;
import io.fencegate.core.grant.Grant;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Iterator;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A log through the polling client's blocking calls. It does not close its clients. */
final class PollingLog implements PeerLog {
    private final FencegateClient writing;
    private final FencegateClient reading;
    private final String name;
    private FencedWriter writer;

    PollingLog(final FencegateClient writing, final FencegateClient reading, final String name) {
        this.writing = writing;
        this.reading = reading;
        this.name = name;
    }

    /** Raises the fence, and releases the lease at once. The writer can write until the next holder opens. */
    static FencedWriter open(final FencegateClient client, final String name) {
        final Grant grant = client.acquire(name, Duration.ofMinutes(1), Duration.ofMinutes(1))
                .grant();
        final FencedWriter opened = client.open(grant);
        client.release(grant);
        return opened;
    }

    private FencedWriter writer() {
        if (writer == null) {
            writer = open(writing, name);
        }
        return writer;
    }

    @Override
    public void append(final byte[] payload) {
        writer().write(payload);
    }

    @Override
    public void appendAll(final Iterator<byte[]> payloads) {
        final Iterator<DirectBuffer> buffers = new Iterator<>() {
            @Override
            public boolean hasNext() {
                return payloads.hasNext();
            }

            @Override
            public DirectBuffer next() {
                return new UnsafeBuffer(payloads.next());
            }
        };
        writer().writeAll(buffers, receipt -> {});
    }

    @Override
    public void read(final RecordCheck check) {
        try (LogReader reader = reading.read(name, 0)) {
            reader.readAll(record -> deliver(record, check));
        }
    }

    @Override
    public void follow(final RecordCheck check) {
        final LogReader reader = reading.follow(name, check.next());
        reader.readAll(record -> {
            deliver(record, check);
            if (check.isComplete()) {
                reader.close();
            }
        });
    }

    private static void deliver(final RecordView record, final RecordCheck check) {
        final DirectBuffer payload = record.payload();
        check.onRecord(
                payload.capacity(),
                payload.getLong(0, ByteOrder.LITTLE_ENDIAN),
                payload.getLong(RecordCheck.TAIL, ByteOrder.LITTLE_ENDIAN));
    }

    @Override
    public void close() {
        CloseHelper.close(writer);
    }
}
