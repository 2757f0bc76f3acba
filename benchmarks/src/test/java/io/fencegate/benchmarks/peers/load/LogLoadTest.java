package io.fencegate.benchmarks.peers.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.fencegate.benchmarks.driver.WrongResponseException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The load of logs, on a list in memory. */
@Timeout(120)
class LogLoadTest implements PeerLog {
    private final List<byte[]> records = new CopyOnWriteArrayList<>();
    private boolean isRepeating;

    @Test
    void aMissingOrRepeatedRecordFailsTheMeasurement() throws Exception {
        final LogLoad load = new LogLoad(this);
        load.fill(5);
        assertEquals(1, load.follow(0, 0).exchanges());
        load.read(8);
        assertThrows(WrongResponseException.class, () -> load.read(9));

        isRepeating = true;
        final ExecutionException failure = assertThrows(ExecutionException.class, () -> load.follow(0, 0));
        assertInstanceOf(WrongResponseException.class, failure.getCause());
    }

    @Override
    public void append(final byte[] payload) {
        records.add(isRepeating ? records.get(records.size() - 1) : payload);
    }

    @Override
    public void read(final RecordCheck check) {
        records.forEach(check::onRecord);
    }

    @Override
    public void follow(final RecordCheck check) {
        while (!check.isComplete()) {
            if (check.next() < records.size()) {
                check.onRecord(records.get((int) check.next()));
            }
            Thread.yield();
        }
    }

    @Override
    public void close() {
        records.clear();
    }
}
