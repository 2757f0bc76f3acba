package io.fencegate.storage.flow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.session.PendingResponse;
import io.fencegate.storage.session.Permit;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.session.SessionLimits;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The duty cycle with writers that never run out of writes, and a log that commits 100 MB a second after each sync. */
class BulkWritesTest {
    private static final long MICROSECOND = 1_000;
    private static final long SECOND = 1_000_000_000;
    private static final long CYCLE_NS = 100 * MICROSECOND;
    private static final long NS_PER_BYTE = 10;
    private static final long BYTES_PER_SECOND = SECOND / NS_PER_BYTE;
    private static final int LARGE = 60_000;
    private static final long QUIET_PAUSE_NS = 5_000 * MICROSECOND;

    private final Log log = new Log();
    private final DutyCycle duty = new DutyCycle(log, new ListCounters(), 0);
    private long nowNs;

    @ParameterizedTest
    @CsvSource({"500, 4600", "500, 60000", "5000, 4600", "5000, 60000"})
    void aLoneWriterFillsTheLog(final long syncUs, final int length) {
        log.syncNs = syncUs * MICROSECOND;
        final Writer bulk = new Writer(length);
        run(3 * SECOND);
        assertTrue(bulk.lengthRead > 0.7 * 3 * BYTES_PER_SECOND, "bytes=" + bulk.lengthRead);
        assertTrue(log.backlogMax < CommitWindow.LENGTH_MAX + length, "backlog=" + log.backlogMax);
    }

    @ParameterizedTest
    @CsvSource({
        "500, 4600, 1, 64",
        "500, 60000, 4, 64",
        "500, 60000, 200, 64",
        "5000, 4600, 4, 64",
        "5000, 60000, 200, 20000"
    })
    void aQuietWriteTakesAFewCommitsBesideBulkWritersThatShareTheRest(
            final long syncUs, final int length, final int writers, final int quietLength) {
        log.syncNs = syncUs * MICROSECOND;
        final Writer quiet = new Writer(quietLength).pausing();
        run(SECOND / 10);
        final long aloneNs = quiet.waitMaxNs;

        final List<Writer> bulk =
                Stream.generate(() -> new Writer(length)).limit(writers).toList();
        run(3 * SECOND);
        assertTrue(quiet.waitMaxNs < 8 * aloneNs, "beside=" + quiet.waitMaxNs + " alone=" + aloneNs);
        final LongSummaryStatistics read =
                bulk.stream().mapToLong(writer -> writer.lengthRead).summaryStatistics();
        assertTrue(read.getSum() > 0.5 * 3 * BYTES_PER_SECOND, read.toString());
        assertTrue(read.getMin() > read.getMax() / 2, read.toString());
    }

    @Test
    void theLimitFollowsADiskThatBecomesFaster() {
        log.syncNs = 20_000 * MICROSECOND;
        final Writer quiet = new Writer(64).pausing();
        new Writer(LARGE);
        run(SECOND);
        log.syncNs = 2_000 * MICROSECOND;
        run(5 * CommitWindow.PROBE_INTERVAL_NS);
        quiet.waitMaxNs = 0;
        run(SECOND);
        assertTrue(quiet.waitMaxNs < 8 * log.syncNs, "waited=" + quiet.waitMaxNs);
    }

    @Test
    void commitsThatTheLoadItselfSlowsRaiseTheLimitOnlyOnceThatHasLasted() {
        final long aloneNs = 500 * MICROSECOND;
        log.syncNs = aloneNs;
        new Writer(64).pausing();
        run(SECOND / 10);

        log.syncNs = 10 * aloneNs;
        final Writer bulk = new Writer(LARGE);
        run(CommitWindow.FASTEST_MEMORY_NS / 2);
        final long limit = CommitWindow.SHARED_COMMITS * 2 * (aloneNs + CYCLE_NS) / NS_PER_BYTE;
        assertTrue(log.backlogMax < limit + LARGE, "backlog=" + log.backlogMax);

        run(CommitWindow.FASTEST_MEMORY_NS);
        final long before = bulk.lengthRead;
        run(SECOND);
        assertTrue(bulk.lengthRead - before > BYTES_PER_SECOND / 2, "bytes=" + (bulk.lengthRead - before));
    }

    @Test
    void aWriterThatLeavesOrStopsReadingHoldsUpNobody() {
        log.syncNs = 500 * MICROSECOND;
        final Writer leaving = new Writer(LARGE);
        final Writer blocked = new Writer(LARGE);
        final Writer staying = new Writer(LARGE);
        while (!leaving.session.awaitsTurn()) {
            run(CYCLE_NS);
        }
        leaving.isClosed = true;
        blocked.isBlocked = true;
        while (blocked.session.isRead()) {
            run(CYCLE_NS);
        }
        final long leavingBefore = leaving.lengthRead;
        final long stayingBefore = staying.lengthRead;
        run(SECOND);
        assertEquals(leavingBefore, leaving.lengthRead);
        assertTrue(staying.lengthRead - stayingBefore > BYTES_PER_SECOND / 2);
    }

    @Test
    void recordsOfEarlierRulesThatNeverCommitDoNotCount() {
        log.syncNs = 1_000 * SECOND;
        final Writer deposed = new Writer(LARGE);
        run(SECOND);
        assertEquals(LARGE, deposed.lengthRead);

        duty.endSessions(SessionEnd.NOT_LEADER);
        duty.setRules(log, 0);
        final Writer next = new Writer(LARGE);
        run(CYCLE_NS);
        assertEquals(LARGE, next.lengthRead);
    }

    private void run(final long durationNs) {
        for (final long endNs = nowNs + durationNs; nowNs < endNs; nowNs += CYCLE_NS) {
            duty.startCycle(nowNs, nowNs);
            duty.serve();
            if (duty.isSessionCheckDue()) {
                duty.checkSessions();
            }
        }
    }

    /** Commits everything that it has, one commit at a time. A position is a number of bytes. */
    private final class Log implements GatewayRules, ResponseSink {
        long syncNs;
        long position;
        long backlogMax;
        Writer selected;
        private long committing;
        private long committedNs;
        private long durable;

        @Override
        public void onTurn(final long timeNs, final long epochNs) {
            backlogMax = Math.max(backlogMax, position - durable);
            if (timeNs >= committedNs) {
                durable = committing;
            }
            if (durable == committing && position > durable) {
                committing = position;
                committedNs = timeNs + syncNs + (position - durable) * NS_PER_BYTE;
            }
        }

        @Override
        public Result onResponse(final Session session, final PendingResponse response, final long durablePosition) {
            selected.waitMaxNs = Math.max(selected.waitMaxNs, nowNs - selected.sentNs);
            selected.dueNs = selected.isPausing ? nowNs + QUIET_PAUSE_NS : 0;
            return selected.isBlocked ? Result.BLOCKED : Result.SENT;
        }

        @Override
        public RequestHandler requests() {
            throw new UnsupportedOperationException();
        }

        @Override
        public int recordsMax() {
            return Integer.MAX_VALUE;
        }

        @Override
        public boolean hasRoomForFence() {
            return true;
        }

        @Override
        public ResponseSink sink() {
            return this;
        }

        @Override
        public long durablePosition() {
            return durable;
        }

        @Override
        public long fenceOffsetSynced() {
            return 0;
        }

        @Override
        public void onEnd(final Session session, final SessionEnd reason) {
            session.end(reason);
        }
    }

    private final class Writer implements SessionConnection {
        final Session session = Session.relayed(SessionLimits.DEFAULT.withResponseSlots(1024), nowNs, Permit.ANONYMOUS);
        final int length;
        long lengthRead;
        long dueNs;
        long sentNs;
        long waitMaxNs;
        boolean isPausing;
        boolean isClosed;
        boolean isBlocked;

        Writer(final int length) {
            this.length = length;
            session.welcome(1, 1);
            duty.admit(this);
        }

        /** Makes it await each response, and then pause. */
        Writer pausing() {
            isPausing = true;
            return this;
        }

        @Override
        public int poll(final int limit, final RequestFilter filter) {
            int count = 0;
            while (count < limit
                    && nowNs >= dueNs
                    && session.isRead()
                    && duty.bulkWrites().mayRead(session, length)) {
                log.position += length;
                lengthRead += length;
                session.responses().reserve().writeAccepted(Verdict.ACCEPTED, 0, 1, 1, log.position);
                session.responses().add();
                duty.bulkWrites().onRead(session, length);
                sentNs = dueNs;
                dueNs = isPausing ? Long.MAX_VALUE : 0;
                count++;
            }
            return count;
        }

        @Override
        public Session session() {
            return session;
        }

        @Override
        public boolean isClosed() {
            return isClosed;
        }

        @Override
        public void selectForResponses() {
            log.selected = this;
        }

        @Override
        public void onEnd(final SessionEnd reason) {
            isClosed = true;
        }
    }
}
