package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.T1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.storage.Threading;
import io.fencegate.storage.durability.Durability;
import io.fencegate.storage.durability.SealingAgent;
import io.fencegate.storage.durability.SegmentAgent;
import io.fencegate.storage.durability.SyncAgent;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.storage.replay.ReplayAgent;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A gateway that shares its cores falls asleep, and every kind of work wakes whom it needs: no clock does it here. */
@Tag("system")
class SleepTest {
    private static final Set<String> ON_DEMAND = Set.of(
            SyncAgent.FENCES_ROLE_NAME,
            SyncAgent.RECORDS_ROLE_NAME,
            SegmentAgent.ROLE_NAME,
            SealingAgent.ROLE_NAME,
            ReplayAgent.ROLE_NAME);

    /** More segments than may wait to be sealed. */
    private static final int WRITES = 1_500;

    private final List<Thread> threads = new ArrayList<>();

    @ParameterizedTest
    @EnumSource
    void everyKindOfWorkWakesItsAgent(final Durability durability, @TempDir final Path directory) throws Exception {
        try (WireFixture fixture = new WireFixture(directory)) {
            fixture.durability = durability;
            fixture.threading = withoutAlarm(Threading.SHARED);
            try (WireClient alice = fixture.launch().welcomed(ALICE)) {
                awaitSleep();
                assertEquals("Opened", alice.open("old", T1).name);
                assertEquals("Opened", alice.open("bulk", T1).name);

                awaitSleep();
                final long position = alice.write(0, T1, 1, "first").get("position");
                Await.until(
                        "the position is counted",
                        () -> fixture.gateway.counters().get(GatewayCounter.JOURNAL_POSITION) == position);

                awaitSleep();
                final String payload = "x".repeat(WireFixture.PAYLOAD_LENGTH_MAX);
                for (int sequence = 1; sequence <= WRITES; sequence++) {
                    assertEquals(
                            "WriteAccepted ACCEPTED",
                            alice.write(1, T1, sequence, payload).brief());
                }

                awaitSleep();
                assertEquals("LastRecord", alice.read("old").name);

                awaitSleep();
                follow(fixture, alice);
            }
        }
    }

    /** For a resource that nobody has opened the agent waits long, and with nothing to do. */
    private static void follow(final WireFixture fixture, final WireClient writer) {
        try (WireClient reader = fixture.replaying(false)) {
            reader.sendReplay("new", 0, 0, 0, true);
            assertEquals("ReplayBegun", reader.reply().name);
            writer.open("new", T1);
            writer.write(2, T1, 1, "followed");
            assertEquals("ReplayedRecord", reader.reply().name);
        }
    }

    private Threading withoutAlarm(final Threading usual) {
        return new Threading(
                usual.mode(),
                TimeUnit.DAYS.toNanos(1),
                usual.eventLoop(),
                usual.sync(),
                usual.admission(),
                work -> {
                    final Thread thread = new Thread(work);
                    threads.add(thread);
                    return thread;
                },
                false);
    }

    private void awaitSleep() {
        Await.until(
                "all sleep",
                () -> threads.stream()
                        .filter(thread -> ON_DEMAND.contains(thread.getName()))
                        .allMatch(thread -> LockSupport.getBlocker(thread) != null));
    }
}
