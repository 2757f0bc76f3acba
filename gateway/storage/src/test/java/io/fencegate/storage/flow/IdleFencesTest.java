package io.fencegate.storage.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.fence.OpenRequest;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.session.SessionLimits;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A table with much room keeps a bounded number of idle fences, and uses its room for resources with records. */
class IdleFencesTest {
    private static final int IDLE_MAX = 100;

    private final MemoryRecorder recorder = new MemoryRecorder(new ArrayList<>());
    private final OffHeapFenceTable fences = new OffHeapFenceTable(10_000, 1 << 20, 8, 1);
    private final ListCounters counters = new ListCounters();
    private FenceTable table = fences;
    private Session session;
    private ServingRules rules;
    private long token;
    private long nowNs = TimeUnit.HOURS.toNanos(1);
    private int tableCalls;

    /** How a holder loses its session. */
    enum Loss {
        NEW_LEADER,
        SESSION_ENDED,
        PIN_ENDED,
        WRITE_BEFORE_REOPEN
    }

    @BeforeEach
    void start() {
        fences.idleMax(IDLE_MAX);
        lead();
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

    @ParameterizedTest
    @EnumSource
    void aHolderHasTwoMinutesToReconnect(final Loss loss) {
        passSeconds(600);
        lose(open(), loss);

        passSeconds(119);
        churn(1_000);
        assertTrue(hasFence(1));
    }

    @ParameterizedTest
    @EnumSource
    void theGracePeriodEndsAfterTwoMinutes(final Loss loss) {
        lose(open(), loss);

        passSeconds(120);
        churn(IDLE_MAX);

        assertFalse(hasFence(1));
    }

    @Test
    void aFenceThatWasAlreadyChosenGetsItsGracePeriod() {
        churn(IDLE_MAX + 1);
        lose(open(2), Loss.SESSION_ENDED);

        churn(1_000);

        assertTrue(hasFence(2));
    }

    @ParameterizedTest
    @EnumSource
    void aFullTableTakesOtherIdleFencesFirst(final Loss loss) {
        fences.limit(2, 1 << 20);
        lose(open(), loss);

        churn(50);
        open();
        assertTrue(hasFence(1));

        open();
        assertFalse(hasFence(1));
        assertTrue(hasFence(token));
    }

    @Test
    void clientsThatNeverCloseDoNotFillTheTable() {
        for (int i = 0; i < 5_000; i++) {
            lose(open(), Loss.SESSION_ENDED);
            assertTrue(hasFence(Math.max(1, token - 119)));
            passSeconds(1);
        }

        assertTrue(fences.size() <= 120 + 2 * IDLE_MAX, () -> "size=" + fences.size());
    }

    @Test
    void changesOfLeaderDoNotFillTheTable() {
        for (int term = 0; term < 20; term++) {
            lead();
            churn(IDLE_MAX / 2);
            passSeconds(120);
            churn(IDLE_MAX);
        }

        assertTrue(fences.size() <= 2 * IDLE_MAX, () -> "size=" + fences.size());
    }

    @ParameterizedTest
    @ValueSource(ints = {2_000, 10_000})
    void gracePeriodsCauseNoScanPerOpen(final int capacity) {
        fences.limit(capacity, 1 << 20);
        for (int i = 0; i < 2_000; i++) {
            open();
        }
        table = (FenceTable) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {FenceTable.class}, (proxy, method, args) -> {
                    tableCalls++;
                    return method.invoke(fences, args);
                });
        lead();

        for (int i = 0; i < 200; i++) {
            churn(1);
            lose(open(), Loss.SESSION_ENDED);
        }

        assertTrue(tableCalls / 400 < 2_000, () -> "calls per open: " + tableCalls / 400);
    }

    @Test
    void aFollowerTakesVacantHandlesInTheOrderOfItsLeader() {
        churn(6);
        for (int handle = 0; handle < 6; handle++) {
            fences.reclaim(handle);
        }

        for (final int handle : List.of(3, 2, 0, 5)) {
            assertEquals(handle, fences.raise(request(++token), handle));
        }

        assertEquals(List.of(4, 1, 6), List.of(open(), open(), open()));
    }

    /** Starts new rules on the table, which then has no owners, like that of a new leader. */
    private void lead() {
        for (int handle = 0; handle < fences.size(); handle++) {
            fences.disown(handle, fences.owner(handle));
        }
        rules = new ServingRules(
                new RulesContext(table, Sealer.none(), recorder, recorder, false, GatewayScope.DEFAULT),
                SessionLimits.DEFAULT,
                (receiver, response, position) -> ResponseSink.Result.SENT,
                counters);
        rules.onTurn(nowNs, 0);
        connect();
    }

    private void connect() {
        session = new Session(SessionLimits.DEFAULT, nowNs);
        rules.requests().onHello(session, 1, 7, 1);
    }

    private void lose(final int handle, final Loss loss) {
        if (loss == Loss.NEW_LEADER) {
            lead();
            return;
        }
        if (loss == Loss.PIN_ENDED) {
            rules.requests().onPin(session, fences.token(handle));
            close(handle);
        }
        rules.onEnd(session, SessionEnd.CLIENT_GONE);
        connect();
        if (loss == Loss.WRITE_BEFORE_REOPEN) {
            final WriteRequest write = new WriteRequest().header(handle, fences.token(handle), 1, 0);
            rules.requests().onWrite(session, write.payload(new UnsafeBuffer(new byte[0]), 0, 0));
        }
    }

    private void passSeconds(final int seconds) {
        nowNs += TimeUnit.SECONDS.toNanos(seconds);
        rules.onTurn(nowNs, 0);
    }

    private void churn(final int names) {
        for (int i = 0; i < names; i++) {
            close(open());
        }
    }

    private boolean hasFence(final long grantToken) {
        return fences.find(request(grantToken)) != FenceTable.NO_HANDLE;
    }

    private static OpenRequest request(final long grantToken) {
        final byte[] name = ("order/" + grantToken).getBytes(StandardCharsets.US_ASCII);
        return new OpenRequest().name(new UnsafeBuffer(name), 0, name.length).grant(grantToken, 7, 0);
    }

    private int open() {
        return open(++token);
    }

    private int open(final long grantToken) {
        final OpenRequest open = request(grantToken);
        rules.requests().onOpen(session, token, open);
        session.responses().release(session, Long.MAX_VALUE, Long.MAX_VALUE, rules.sink());
        return fences.find(open);
    }

    private void close(final int handle) {
        rules.requests().onClose(session, handle, fences.token(handle));
    }
}
