package io.fencegate.transport.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.testsupport.Await;
import io.fencegate.transport.driver.client.ClientEndpoints;
import io.fencegate.transport.driver.server.ValidatingReceiveEndpoint;
import io.fencegate.transport.driver.server.WakingReceiveEndpoint;
import io.fencegate.transport.wakeup.Doorbell;
import io.fencegate.transport.wakeup.LocalDriver;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A driver that sends to itself, and to which the test's thread is attached. */
class DriverPollerTest {
    private static final int STREAM_ID = ConsensusModule.Configuration.consensusStreamId();

    private final Doorbell doorbell = new Doorbell();
    private LocalDriver local;
    private MediaDriver driver;
    private Aeron aeron;
    private DriverPoller poller;
    private Subscription input;
    private Publication output;
    private int datagramsOfThisThread;

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        local.detach(doorbell);
        CloseHelper.closeAll(aeron, driver, doorbell);
    }

    @Test
    void onlyCommitPositionsWaitForTheWholeDutyCycle() {
        launch(context -> WakingReceiveEndpoint.install(context, local, 0));
        for (int i = 0; i < 10; i++) {
            assertFalse(isSentByFlush(CommitPositionEncoder.TEMPLATE_ID));
        }
        Await.until(() -> isSentByFlush(AppendPositionEncoder.TEMPLATE_ID));
    }

    @Test
    void aDatagramThatTheDriversOwnThreadTakesWakesAProxysThread() {
        launch(context -> ClientEndpoints.install(ValidatingReceiveEndpoint.install(context), local));
        assertTrue(local.waiters().isEnabled());
        doorbell.arm();

        offer(AppendPositionEncoder.TEMPLATE_ID);

        Await.until(() -> !doorbell.isArmed());
        assertEquals(1, poll());
    }

    /** In either case, the message must arrive. */
    private boolean isSentByFlush(final int templateId) {
        offer(templateId);
        datagramsOfThisThread = 0;
        poller.tryFlush();
        final boolean isSent = datagramsOfThisThread > 0;
        doorbell.watchSockets(true);
        Await.until(() -> {
            poller.send();
            doorbell.awaitSockets(0);
            poller.receive();
            return poll() == 1;
        });
        return isSent;
    }

    private void offer(final int templateId) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH]);
        new MessageHeaderEncoder().wrap(message, 0).templateId(templateId);
        Await.until(() -> output.offer(message) > 0);
    }

    private int poll() {
        return input.poll((buffer, offset, length, header) -> {}, 1);
    }

    private void launch(final Consumer<MediaDriver.Context> endpoints) {
        local = new LocalDriver(directory.resolve("aeron").toString());
        final MediaDriver.Context context = new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve("aeron").toString())
                .threadingMode(ThreadingMode.SHARED)
                .sharedThreadFactory(local.threadFactory(Thread::new))
                .sharedIdleStrategy(local.idleStrategy());
        endpoints.accept(context);
        driver = MediaDriver.launch(context);
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
        input = aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", STREAM_ID);
        output = aeron.addExclusivePublication(
                "aeron:udp?term-length=64k|endpoint=" + Await.value(input::resolvedEndpoint, input::toString),
                STREAM_ID);
        Await.until(input::isConnected);
        poller = local.attach(doorbell, this::onTraffic).orElseThrow();
    }

    private void onTraffic(final int streamId) {
        if (local.isPollersThread()) {
            datagramsOfThisThread++;
        }
    }
}
