package io.fencegate.client.gateway;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.transport.wakeup.Doorbell;
import io.fencegate.transport.wakeup.DoorbellAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When a client wakes the media driver's conductor. */
@Timeout(60)
class IpcWakeUpsTest {
    private static final int TERM_LENGTH = 1 << 20;
    private static final String CHANNEL = "aeron:ipc?term-length=" + TERM_LENGTH;

    private final UnsafeBuffer request = new UnsafeBuffer(new byte[1024]);

    @TempDir
    private Path directory;

    @Test
    void theConductorIsWokenBeforeTheWindowIsUsedUpAndNotWhileItIsWide() throws Exception {
        final String aeronDirectory = directory.resolve("aeron").toString();
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
                        .aeronDirectoryName(aeronDirectory)
                        .threadingMode(ThreadingMode.SHARED));
                Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
                Subscription unread = aeron.addSubscription(CHANNEL, 1);
                ExclusivePublication requests = aeron.addExclusivePublication(CHANNEL, 1);
                Doorbell conductor = new Doorbell();
                IpcWakeUps wakeUps = new IpcWakeUps(aeronDirectory)) {
            assertTrue(conductor.listen(DoorbellAddress.ofConductor(aeronDirectory)));
            conductor.arm();
            while (!unread.isConnected() || requests.availableWindow() <= 0) {
                Thread.yield();
            }

            sendUntil(TERM_LENGTH / 4, requests, wakeUps);
            assertTrue(isArmed());

            sendUntil(TERM_LENGTH / 32, requests, wakeUps);
            assertFalse(isArmed());
        }
    }

    private void sendUntil(final int window, final ExclusivePublication requests, final IpcWakeUps wakeUps) {
        while (requests.availableWindow() > window) {
            wakeUps.onSent(requests, requests.offer(request));
        }
    }

    private boolean isArmed() throws Exception {
        return Files.readAllBytes(directory.resolve("aeron/conductor.wake"))[0] != 0;
    }
}
