package io.fencegate.sequencer.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.transport.idle.WorkCountIdleStrategy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes snapshot records to a real publication. */
final class SnapshotChannelTest {
    private static final String CHANNEL = "aeron:ipc?term-length=64k";
    private static final int STREAM_ID = 1;

    private final List<Integer> received = new ArrayList<>();
    private MediaDriver driver;
    private Aeron aeron;
    private Subscription subscription;
    private ExclusivePublication publication;
    private int idleCalls;

    @BeforeEach
    void connect(@TempDir final Path directory) {
        driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("aeron").toString())
                .threadingMode(ThreadingMode.SHARED));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
        subscription = aeron.addSubscription(CHANNEL, STREAM_ID);
        publication = aeron.addExclusivePublication(CHANNEL, STREAM_ID);
        while (!publication.isConnected() || publication.availableWindow() <= 0) {
            Thread.yield();
        }
    }

    @AfterEach
    void disconnect() {
        CloseHelper.closeAll(aeron, driver);
    }

    @Test
    void recordsThatAreAcceptedAtOnceDoNotCallTheIdleStrategy() {
        write(100);

        assertEquals(0, idleCalls);
    }

    @Test
    void aSnapshotThatIsLargerThanTheWindowArrivesWholeAndInOrder() {
        final int count = 10_000;

        write(count);
        while (subscription.imageCount() == 0 || subscription.imageAtIndex(0).position() < publication.position()) {
            receive();
        }

        assertEquals(IntStream.range(0, count).boxed().toList(), received);
    }

    private void write(final int count) {
        final RecordSink sink = SnapshotChannel.sink(publication, new WorkCountIdleStrategy(workCount -> {
            idleCalls++;
            receive();
        }));
        final UnsafeBuffer record = new UnsafeBuffer(new byte[Integer.BYTES]);
        for (int number = 0; number < count; number++) {
            record.putInt(0, number);
            sink.onRecord(record, 0, Integer.BYTES);
        }
    }

    private void receive() {
        subscription.poll((buffer, offset, length, header) -> received.add(buffer.getInt(offset)), Integer.MAX_VALUE);
    }
}
