package io.fencegate.storage.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.Outlet;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A table with much room keeps a bounded number of idle fences, and uses its room for resources with records. */
class IdleFencesTest {
    private static final int IDLE_MAX = 100;

    private final MemoryRecorder recorder = new MemoryRecorder(new ArrayList<>());
    private final OffHeapFenceTable fences = new OffHeapFenceTable(10_000, 1 << 20, 8, 1);
    private final ListTally counters = new ListTally();
    private final Session session = new Session(SessionLimits.DEFAULT, 0);
    private ServingRules rules;
    private long token;

    @BeforeEach
    void start() {
        fences.idleMax(IDLE_MAX);
        rules = new ServingRules(
                new RulesContext(fences, Sealer.none(), recorder, recorder, false),
                SessionLimits.DEFAULT,
                (receiver, response, position) -> Outlet.Result.SENT,
                counters);
        rules.requests().onHello(session, 1, 7, 1);
    }

    @AfterEach
    void freeTable() {
        fences.close();
    }

    @Test
    void shortLivedNamesReplaceTheOldestIdleFences() {
        for (int i = 0; i < 5_000; i++) {
            close(open());
        }

        assertEquals(IDLE_MAX, fences.size());
        assertEquals(token - IDLE_MAX, fences.reclaimedToken());
    }

    @Test
    void resourcesWithRecordsFillTheRest() {
        for (int i = 0; i < 4_000; i++) {
            close(open());
            final int handle = open();
            fences.accepted(handle, token, 1, 0, new RecordRef().set(1, 1, 1));
            close(handle);
        }

        assertEquals(4_000, fences.usage().stored());
        assertEquals(4_000 + IDLE_MAX - 1, fences.size());
        assertEquals(
                List.of(Verdict.OPENED), counters.verdicts.stream().distinct().toList());
    }

    @Test
    void heldLocksDoNotShortenTheLifeOfIdleFences() {
        for (int i = 0; i < 3 * IDLE_MAX; i++) {
            open();
        }
        for (int i = 0; i < IDLE_MAX / 2; i++) {
            close(open());
        }
        assertEquals(0, fences.reclaimedToken());

        for (int i = 0; i < 5_000; i++) {
            close(open());
        }
        assertEquals(4 * IDLE_MAX, fences.size());
    }

    private int open() {
        final byte[] name = ("order/" + ++token).getBytes(StandardCharsets.US_ASCII);
        final OpenRequest open =
                new OpenRequest().name(new UnsafeBuffer(name), 0, name.length).grant(token, 7, 0);
        rules.requests().onOpen(session, token, open);
        session.answers().release(session, Long.MAX_VALUE, Long.MAX_VALUE, rules.outlet());
        return fences.find(open);
    }

    private void close(final int handle) {
        rules.requests().onClose(session, handle, fences.token(handle));
    }
}
