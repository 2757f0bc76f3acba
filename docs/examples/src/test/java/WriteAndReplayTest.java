import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.fencegate.client.FencegateClient;
import io.fencegate.journal.AcceptedWrites;
import io.fencegate.testkit.EmbeddedFencegate;
import io.fencegate.testkit.FencegateExtension;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Writes with the polling client, and reads the journal back. */
@ExtendWith(FencegateExtension.class)
class WriteAndReplayTest {
    @Test
    void theJournalHasEveryWrite(EmbeddedFencegate fencegate) throws Exception {
        ZeroAllocationWriter.main(fencegate.url());

        var count = new AtomicLong();
        AcceptedWrites.readAll(fencegate.journalDirectory(), write -> {
            if (write.resource().equals("ticks")) {
                assertEquals(count.getAndIncrement(), new UnsafeBuffer(write.payload()).getLong(0));
            }
        });
        assertEquals(100_000, count.get());
    }

    @Test
    void theWriterAllocatesNothingPerWrite(EmbeddedFencegate fencegate) {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (var client = FencegateClient.connect(fencegate.clientConfig());
                var writer = client.open(client.acquire("probe", Duration.ofMinutes(1), Duration.ZERO)
                        .grant())) {
            var example = new ZeroAllocationWriter();
            example.write(writer, 50_000);
            long before = threads.getCurrentThreadAllocatedBytes();
            example.write(writer, 100_000);
            long allocated = threads.getCurrentThreadAllocatedBytes() - before;
            assertTrue(allocated < 100_000, allocated + " bytes for 100,000 writes");
        }
    }
}
