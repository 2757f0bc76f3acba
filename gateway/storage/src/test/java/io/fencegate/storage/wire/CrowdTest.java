package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.T1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.storage.replay.ReplayAgent;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.MutableInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients in their hundreds: whoever writes goes on meanwhile, and what they took comes back when they are gone. */
@Tag("system")
class CrowdTest {
    private static final int OVER_IPC = 1_000;
    private static final int OVER_UDP = 200;
    private static final int ROUNDS = 30;

    @TempDir
    Path directory;

    private WireFixture fixture;
    private WireClient alice;
    private long sequence;

    @BeforeEach
    void start() throws Exception {
        // On one thread a driver reads a datagram for each look at all its logs: too few for so many heartbeats.
        fixture = new WireFixture(directory, ThreadingMode.DEDICATED);
        fixture.limits = new SessionLimits(OVER_IPC + OVER_UDP + 1, 8, 60_000_000_000L, 30_000_000_000L, 2);
        fixture.launch();
        alice = fixture.welcomed(ALICE);
        alice.open("orders", T1);
    }

    @AfterEach
    void stop() {
        alice.close();
        fixture.close();
    }

    @Test
    @Tag("full")
    void aThousandSessionsOverIpcAndTwoHundredOverUdpAreServedAtOnce() {
        try (Crowd crowd = new Crowd(fixture, OVER_IPC, OVER_UDP)) {
            writeUntil(() -> crowd.welcomed() == OVER_IPC + OVER_UDP);
            assertEquals(OVER_IPC + OVER_UDP + 1, fixture.gateway.counters().get(GatewayCounter.SESSIONS));
            final long before = sequence;
            writeUntil(() -> sequence == before + 1_000);
        }
        writeUntil(this::isAlone);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("full")
    void whoComesAndGoesInALoopLeavesNothingBehind(final boolean isUdp) {
        final long takenAlone = taken();
        final MutableInteger rounds = new MutableInteger();
        writeUntil(() -> {
            try (Crowd one = new Crowd(fixture, isUdp ? 0 : 1, isUdp ? 1 : 0)) {
                Await.until("a welcome", () -> one.welcomed() == 1);
            }
            return ++rounds.value == ROUNDS;
        });
        writeUntil(this::isAlone);
        writeUntil(() -> taken() == takenAlone);
    }

    @Test
    void whoComesBehindACrowdOfStrangersIsServedBeforeTheyAreAllTurnedAway() {
        // The limit on readers follows the one on sessions.
        alice.close();
        fixture.closeGateway();
        fixture.limits = fixture.limits.withSessionsMax(4);
        fixture.launch();
        alice = fixture.welcomed(ALICE);
        alice.open("orders", T1);
        final int strangers = 2_000;
        final int turnedAway = strangers - ReplayAgent.CHANNELS_MAX;
        final LongArrayList asked = new LongArrayList();
        for (int i = 0; i < strangers; i++) {
            asked.addLong(fixture.aeron.asyncAddExclusivePublication("aeron:ipc?term-length=64k", 2003));
        }
        try (Crowd late = new Crowd(fixture, 1, 0)) {
            writeUntil(() -> late.welcomed() == 1);
            assertTrue(rejected() < turnedAway, "it waited for all of them");
        }
        writeUntil(() -> rejected() >= turnedAway);
        asked.forEachLong(fixture.aeron::asyncRemovePublication);
        writeUntil(this::isAlone);
    }

    @Test
    void aStopWithAThousandClientsIsOrderly() {
        try (Crowd crowd = new Crowd(fixture, OVER_IPC, 0)) {
            writeUntil(() -> crowd.welcomed() == OVER_IPC);
            final long before = rejected();
            fixture.closeGateway();
            assertEquals(List.of(), fixture.failures);
            // To ask the driver for each takes longer than a stop may.
            assertEquals(before, rejected());
        }
    }

    private void writeUntil(final BooleanSupplier condition) {
        do {
            sequence++;
            assertEquals(
                    "WriteAccepted ACCEPTED",
                    alice.write(0, T1, sequence, "on time").brief());
        } while (!condition.getAsBoolean());
    }

    private long rejected() {
        return fixture.aeron.countersReader().getCounterValue(SystemCounterDescriptor.IMAGES_REJECTED.id());
    }

    private boolean isAlone() {
        return fixture.gateway.counters().get(GatewayCounter.SESSIONS) == 1;
    }

    /** Log buffers and counters that the driver holds for its clients. */
    private long taken() {
        final MutableInteger count = new MutableInteger();
        fixture.aeron.countersReader().forEach((counterId, typeId, key, label) -> count.value++);
        for (final String folder : List.of("publications", "images")) {
            count.value += directory.resolve("driver").resolve(folder).toFile().list().length;
        }
        return count.value;
    }
}
