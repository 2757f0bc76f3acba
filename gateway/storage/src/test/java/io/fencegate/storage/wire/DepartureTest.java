package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.BOB;
import static io.fencegate.storage.wire.WireFixture.T1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.AeronCounters;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.fencegate.storage.SchedulerMode;
import io.fencegate.storage.Threading;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.CloseHelper;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.IdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that leave without reading what they were told: the media driver keeps no log for them. */
@Tag("system")
class DepartureTest {
    private static final int ROUNDS = 10;
    private static final int READS = 60;
    private static final int ANSWERS_STREAM_ID = 2002;
    private static final int STREAM_ID_OFFSET = 12;

    @TempDir
    Path directory;

    private final List<Subscription> unread = new ArrayList<>();
    private WireFixture fixture;

    @BeforeEach
    void start() throws IOException {
        fixture = new WireFixture(directory);
        fixture.limits = new SessionLimits(2, 8, 30_000_000_000L, 1_000_000_000L, 2);
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(unread);
        fixture.close();
    }

    @Test
    void whoCameAndWentWhileTheGatewayStoodStillIsForgotten() {
        final AtomicBoolean standsStill = new AtomicBoolean();
        fixture.threading = new Threading(
                SchedulerMode.DEDICATED,
                Threading.SHARED.sleepMaxNs(),
                Threading.SHARED.eventLoop(),
                Threading.SHARED.sync(),
                () -> standing(standsStill),
                Thread::new,
                false);
        fixture.launch();
        standsStill.set(true);
        fixture.aeron.addExclusivePublication("aeron:ipc?term-length=64k", 2001).close();
        final Path logs = directory.resolve("driver").resolve("publications");
        Await.until("the driver removes its log", () -> logs.toFile().list().length == 0);
        standsStill.set(false);
        fixture.welcomed(ALICE).close();
    }

    static IdleStrategy standing(final AtomicBoolean standsStill) {
        return new IdleStrategy() {
            private final IdleStrategy idle = WireFixture.idle();

            @Override
            public void idle(final int workCount) {
                idle();
            }

            @Override
            public void idle() {
                do {
                    idle.idle();
                } while (standsStill.get());
            }

            @Override
            public void reset() {
                idle.reset();
            }
        };
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("full")
    void whoSaysGoodbyeAndReadsNothingLeavesNoLog(final boolean isUdp) {
        fixture.isUdp = isUdp;
        fixture.launch();
        try (WireClient bob = fixture.welcomed(BOB)) {
            bob.open("orders", T1);
            bob.sendWrite(0, T1, 1, new byte[4096]);
            assertEquals("WriteAccepted ACCEPTED", bob.reply().brief());
        }
        for (int i = 0; i < ROUNDS; i++) {
            final WireClient deaf = fixture.welcomed(ALICE);
            for (int read = 0; read < READS; read++) {
                deaf.sendRead("orders");
            }
            deaf.sendGoodbye();
            Await.until("the session's end", () -> fixture.gateway.counters().get(GatewayCounter.SESSIONS) == 0);
            leaveUnread(deaf);
        }
        Await.until("the logs' end", () -> answersLogs() == 0);
    }

    /** It needs longer for all of them than a client may take nothing. */
    @Test
    @Tag("full")
    void whoReadsSlowlyHearsTheLastWord() {
        final long responseTimeoutNs = 4_000_000_000L;
        final int reads = 5;
        fixture.limits = new SessionLimits(2, 8, 30_000_000_000L, responseTimeoutNs, 2);
        fixture.launch();
        try (WireClient slow = fixture.welcomed(ALICE)) {
            slow.open("orders", T1);
            assertEquals("WriteAccepted ACCEPTED", slow.write(0, T1, 1, "x").brief());
            for (int read = 0; read < reads; read++) {
                slow.sendRead("orders");
            }
            slow.sendGoodbye();
            for (int read = 0; read < reads; read++) {
                final long beginNs = System.nanoTime();
                Await.until("a while", () -> System.nanoTime() - beginNs > responseTimeoutNs / (reads - 1));
                Await.until("an answer", () -> slow.answers.poll((buffer, offset, length, header) -> {}, 1) == 1);
            }
        }
    }

    @Test
    void whoDoesNotLogInAndReadsNothingLeavesNoLog() {
        fixture.credentials = WireLogin.BOOK;
        fixture.launch();
        for (int i = 0; i < ROUNDS; i++) {
            final WireClient deaf = fixture.client(ALICE);
            deaf.sendHello(1);
            deaf.sendHello(1);
            Await.until("being sent away", () -> !deaf.requests.isConnected());
            leaveUnread(deaf);
        }
        Await.until("the logs' end", () -> answersLogs() == 0);
    }

    private void leaveUnread(final WireClient client) {
        client.requests.close();
        unread.add(client.answers);
    }

    private int answersLogs() {
        final MutableInteger count = new MutableInteger();
        fixture.aeron.countersReader().forEach((counterId, typeId, key, label) -> {
            if (typeId == AeronCounters.DRIVER_PUBLISHER_POS_TYPE_ID
                    && key.getInt(STREAM_ID_OFFSET) == ANSWERS_STREAM_ID) {
                count.value++;
            }
        });
        return count.value;
    }

    /** With a driver that takes logs whole, as in the profile server. */
    @Test
    void aStrangerDoesNotSayHowMuchMemoryIsTaken() throws IOException {
        final Path aeronDirectory = directory.resolve("whole");
        final MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(aeronDirectory.toString())
                .threadingMode(ThreadingMode.SHARED)
                .termBufferSparseFile(false)
                .dirDeleteOnStart(true)
                .errorHandler(ignored -> {}));
        try (WireFixture whole = new WireFixture(directory, driver, aeronDirectory.toString())) {
            whole.launch();
            try (WireClient stranger = longWinded(whole, "16m")) {
                assertEquals("Welcome", stranger.hello().name);
                final long takenKib = takenKib(aeronDirectory.resolve("images"));
                assertTrue(takenKib < 4 << 10, () -> "takenKib=" + takenKib);
            }
        }
    }

    @Test
    void whoseLogIsTooLongIsTurnedAway() {
        // Else it would be, for saying nothing.
        fixture.limits = new SessionLimits(2, 8, 60_000_000_000L, 60_000_000_000L, 2);
        fixture.launch();
        try (WireClient stranger = longWinded(fixture, "32m")) {
            Await.until("coming", stranger.requests::isConnected);
            Await.until("being turned away", () -> !stranger.requests.isConnected());
            assertEquals(0, fixture.gateway.counters().get(GatewayCounter.SESSIONS));
        }
    }

    private static WireClient longWinded(final WireFixture fixture, final String termLength) {
        return WireClient.udp(fixture.aeron, fixture.udpRequests, fixture.udpResponses, termLength, 2001, ALICE);
    }

    private static long takenKib(final Path folder) throws IOException {
        final Process du = new ProcessBuilder("du", "-sk", folder.toString()).start();
        return Long.parseLong(
                new String(du.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).split("\\s")[0]);
    }
}
