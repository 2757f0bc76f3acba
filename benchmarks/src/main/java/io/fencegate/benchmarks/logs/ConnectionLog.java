package io.fencegate.benchmarks.logs;

import io.fencegate.benchmarks.peers.load.PeerLog;
import io.fencegate.benchmarks.peers.load.RecordCheck;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.Follower;
import io.fencegate.client.connection.HeldLock;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;

/** A log through the thread-safe API. It does not close its connections. */
final class ConnectionLog implements PeerLog {
    private final FencegateConnection writing;
    private final FencegateConnection reading;
    private final String name;
    private HeldLock held;

    ConnectionLog(final FencegateConnection writing, final FencegateConnection reading, final String name) {
        this.writing = writing;
        this.reading = reading;
        this.name = name;
    }

    @Override
    public void append(final byte[] payload) {
        if (held == null) {
            held = writing.mutex(name).acquireAsync().join();
        }
        held.write(payload);
    }

    @Override
    public void read(final RecordCheck check) {
        reading.read(name, 0, record -> check.onRecord(record.payload()));
    }

    @Override
    public void follow(final RecordCheck check) {
        final CompletableFuture<Void> complete = new CompletableFuture<>();
        try (Follower follower = reading.follow(name, check.next(), record -> {
            check.onRecord(record.payload());
            if (check.isComplete()) {
                complete.complete(null);
            }
        })) {
            CompletableFuture.anyOf(complete, follower.completion()).join();
        }
    }

    @Override
    public void close() {
        CloseHelper.close(held);
    }
}
