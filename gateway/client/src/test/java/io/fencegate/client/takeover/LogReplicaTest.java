package io.fencegate.client.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.error.HistoryChangedException;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.StateFailedException;
import io.fencegate.client.error.UnsafeTrimException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.client.fetch.CursorRequest;
import io.fencegate.client.log.LogState;
import io.fencegate.client.session.reader.ModelResource;
import io.fencegate.client.session.reader.RecordQueue;
import io.fencegate.client.session.writer.Batch;
import io.fencegate.client.session.writer.GatewayIdentity;
import io.fencegate.client.session.writer.Request;
import io.fencegate.client.session.writer.ResourceTail;
import io.fencegate.client.session.writer.Trim;
import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.LoginRefusal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The faults of a take-over that need exact timing, against a resource that is a list. */
class LogReplicaTest {
    private final ModelResource resource = new ModelResource();
    private final Node holder = new Node();
    private final Node standby = new Node();
    private boolean isGatewayDown;
    private boolean isLoginRefused;
    private boolean forbidsWaits;
    private Error atStart;
    private Error afterPoll;

    @Test
    void aWriteInDoubtEndsTheTenureAndIsAppliedOnceIfItWasStored() {
        final Writer writer = holder.takeOver();
        holder.append(writer, "a");
        writer.afterAppend = new InDoubtException("r", 1, 2, 2, Verdict.STALE_TOKEN, 2, 2);
        assertThrows(InDoubtException.class, () -> holder.append(writer, "b", "c"));
        assertEquals(List.of("a"), holder.entries);
        assertFalse(holder.replica.isHeldBy(writer));
        assertThrows(IllegalStateException.class, () -> holder.append(writer, "d"));

        holder.replica.poll(true);
        assertEquals(List.of("a", "b", "c"), holder.entries);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void theFirstTakeOverWithRoomMarksTheResourceAsALog(final int recordsBefore) {
        for (int i = 0; i < recordsBefore; i++) {
            resource.append("old");
        }
        final Writer full = new Writer();
        full.chunksLeft = 0;
        holder.replica.takeOver(full, () -> {});
        assertTrue(holder.replica.isHeldBy(full));
        holder.replica.stepDown(full);

        assertEquals(recordsBefore + 1, holder.append(holder.takeOver(), "a"));
        standby.takeOver();
        new Node().takeOver();
        assertEquals(recordsBefore + 2, resource.records.size(), "one mark is enough");
        assertEquals(holder.entries, standby.entries);

        final TrimGuard trims = new TrimGuard("r", (request, isFollowing) -> new Feed(request));
        for (long offset = 1; offset <= resource.records.size(); offset++) {
            final long before = offset;
            assertThrows(UnsafeTrimException.class, () -> trims.check(before, resource.records::size));
        }
    }

    @Test
    void aTimeoutAdvisesToTakeOverAgain() {
        final WriteUnansweredException ofLock = WriteUnansweredException.ofHeldLock("r", 1, 2, 3, " members=none");
        final Writer appending = holder.takeOver();
        appending.afterAppend = ofLock;
        assertAdvisesTakeOver(ofLock, () -> holder.append(appending, "a", "b"));
        assertFalse(holder.replica.isHeldBy(appending));

        final Writer saving = holder.takeOver();
        saving.afterAppend = ofLock;
        assertAdvisesTakeOver(ofLock, () -> holder.replica.snapshot(saving));
        assertFalse(holder.replica.isHeldBy(saving));
    }

    private static void assertAdvisesTakeOver(final WriteUnansweredException ofWriter, final Executable call) {
        final WriteUnansweredException thrown = assertThrows(WriteUnansweredException.class, call);
        assertTrue(thrown.getMessage().contains("Take the log over again"), thrown.getMessage());
        assertFalse(thrown.getMessage().contains("it is retried"), thrown.getMessage());
        assertEquals(ofWriter.details(), thrown.details());
        assertEquals(List.of(2L, 3L), List.of(thrown.sequence(), thrown.sequenceLast()));
    }

    @Test
    void aSnapshotTrimsAtThePreviousCompleteOne() {
        final Writer writer = holder.takeOver();
        holder.append(writer, "a");
        final long first = holder.replica.snapshot(writer);
        assertEquals(0, resource.offsetFirst);

        holder.append(writer, "b");
        writer.chunksLeft = 1;
        writer.refusal = Verdict.TOO_LARGE;
        assertThrows(RefusedException.class, () -> holder.replica.snapshot(writer));
        writer.chunksLeft = Integer.MAX_VALUE;
        final long second = holder.replica.snapshot(writer);
        assertEquals(first, resource.offsetFirst);

        final int size = resource.records.size();
        assertEquals(second, holder.replica.snapshot(writer));
        assertEquals(first, resource.offsetFirst);
        assertEquals(second, holder.replica.snapshotAndTrim(writer));
        assertEquals(second, resource.offsetFirst);
        assertEquals(size, resource.records.size(), "the same state is not stored twice");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void historyStaysBoundedIfEveryTenureTakesOneSnapshot(final boolean isNewProcess) {
        resource.countMax = 1;
        long previous = 0;
        for (int tenure = 0; tenure < 5; tenure++) {
            final Node node = isNewProcess ? new Node() : tenure % 2 == 0 ? holder : standby;
            final Writer writer = node.takeOver();
            node.append(writer, "a");
            final long offset = node.replica.snapshot(writer);
            assertEquals(previous, resource.offsetFirst);
            previous = offset;
            node.replica.stepDown(writer);
        }
    }

    @Test
    void aFullDiskTrimsAtTheNewestSnapshotUntilAnAppendIsAccepted() {
        final Writer writer = holder.takeOver();
        holder.append(writer, "a");
        final long first = holder.replica.snapshot(writer);
        holder.append(writer, "b");
        writer.isFull = true;
        assertThrows(RefusedException.class, () -> holder.append(writer, "refused"));
        assertEquals(first, resource.offsetFirst);
        final long second = holder.replica.snapshot(writer);
        assertEquals(second, resource.offsetFirst);

        writer.isFull = false;
        holder.append(writer, "b");
        holder.replica.snapshot(writer);
        assertEquals(second, resource.offsetFirst);
    }

    @Test
    void aLeaderThatTookOverOnAFullDiskFreesIt() {
        holder.append(holder.takeOver(), "a");
        final Writer writer = standby.takeOver();
        writer.isFull = true;
        final long offset = standby.replica.snapshot(writer);
        assertThrows(RefusedException.class, () -> standby.append(writer, "refused"));
        assertEquals(offset, resource.offsetFirst);
        assertTrue(standby.replica.isHeldBy(writer));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFaultySnapshotShowsAtOnceAndIsReplacedFromTheHistory(final boolean hasPrevious) {
        final Writer faulty = holder.takeOver();
        holder.append(faulty, "a");
        final long previous = hasPrevious ? holder.replica.snapshot(faulty) : 0;
        holder.append(faulty, "b");
        holder.saved = entry -> "wrong";
        final long offset = holder.replica.snapshot(faulty);
        holder.append(faulty, "c");

        standby.replica.catchUp();
        assertEquals(List.of("wrong", "wrong", "c"), standby.entries);
        assertEquals(OptionalLong.of(offset), standby.replica.loadedSnapshot());
        final Node strict = new Node();
        strict.onApply = entry -> assertEquals(1, entry.length());
        final StateFailedException failure = assertThrows(StateFailedException.class, strict.replica::catchUp);
        assertEquals(offset, failure.offset());
        assertTrue(failure.getMessage().contains("withoutSnapshot(" + offset + ")"), failure.getMessage());

        final Node recovered = new Node(state -> state.withoutSnapshot(offset));
        final long repair = resource.records.size();
        final Writer writer = recovered.takeOver();
        assertEquals(List.of("a", "b", "c"), recovered.entries);
        assertEquals(previous, resource.offsetFirst);

        // A successor that knows nothing of the fault does not load it, and does not trim at it.
        recovered.replica.stepDown(writer);
        final Node later = new Node();
        final Writer next = later.takeOver();
        assertEquals(List.of("a", "b", "c"), later.entries);
        later.append(next, "d");
        later.replica.snapshot(next);
        assertEquals(repair, resource.offsetFirst);
    }

    @Test
    void theFirstHolderOfALogSkipsItsSuccessorsSnapshotLikeAnyStandby() {
        final Writer first = holder.takeOver();
        holder.append(first, "a");
        holder.replica.stepDown(first);
        standby.saved = entry -> "wrong";
        standby.replica.snapshot(standby.takeOver());

        holder.replica.catchUp();
        assertEquals(List.of("a"), holder.entries);
        assertEquals(OptionalLong.empty(), holder.replica.loadedSnapshot());
    }

    /** The offsets were those of faulty snapshots in another resource, or before a deletion. */
    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    void aHolderNeverTrimsAtAnOffsetThatItsStateRejects(final long rejectedLast) {
        final UnaryOperator<LogState> option = state -> state.withoutSnapshot(2).withoutSnapshot(rejectedLast);
        final Node first = new Node(option);
        final Writer writer = first.takeOver();
        first.append(writer, "a");
        assertEquals(3, first.replica.snapshotAndTrim(writer));
        assertEquals(rejectedLast == 2 ? 3 : 0, resource.offsetFirst);

        final Node next = new Node(option);
        next.takeOver();
        assertEquals(List.of("a"), next.entries);
    }

    @Test
    void aRecoveryWithoutTheEarlierHistoryFails() {
        final Writer writer = holder.takeOver();
        holder.append(writer, "a");
        final long offset = holder.replica.snapshotAndTrim(writer);
        final Node recovered = new Node(state -> state.withoutSnapshot(offset));
        assertThrows(HistoryTrimmedException.class, recovered.replica::catchUp);
        assertEquals(List.of(), recovered.entries);
    }

    @Test
    void aNewStandbyNeedsNoSnapshotAtTheFirstOffset() {
        final Writer writer = holder.takeOver();
        holder.append(writer, "a");
        holder.append(writer, "b");
        holder.replica.snapshot(writer);
        holder.append(writer, "c");
        // As at a member whose retention had removed a record before the mark.
        resource.offsetFirst = 2;
        standby.replica.catchUp();
        assertEquals(List.of("a", "b", "c"), standby.entries);
    }

    @Test
    void aLoadThatATrimOvertakesStartsAgain() {
        final Writer writer = holder.takeOver();
        holder.append(writer, "a", "b", "c");
        holder.replica.snapshotAndTrim(writer);
        resource.countMax = 1;
        standby.onApply = entry -> {
            standby.onApply = next -> {};
            holder.append(writer, "d");
            holder.replica.snapshotAndTrim(writer);
        };
        standby.replica.catchUp();
        assertEquals(List.of("a", "b", "c", "d"), standby.entries);
        assertEquals(resource.records.size(), standby.replica.nextOffset());
    }

    /** A load is either interrupted by the next trim, or complete and outdated by it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStandbyThatSnapshotsOutpaceSaysSoAndCanStillTakeOver(final boolean isLoadComplete) {
        final Writer writer = holder.takeOver();
        holder.append(writer, "a", "b", "c");
        final long first = holder.replica.snapshotAndTrim(writer);
        resource.countMax = isLoadComplete ? resource.records.size() - (int) first : 1;
        holder.append(writer, "d");
        standby.onApply = entry -> {
            assertTrue(resource.records.size() < 1000, "the call never ends");
            if (entry.equals("a")) {
                final long offset = holder.replica.snapshotAndTrim(writer);
                resource.countMax = isLoadComplete ? resource.records.size() - (int) offset : 1;
                holder.append(writer, "d");
            }
        };
        assertOutpaced(standby.replica::catchUp);
        assertOutpaced(standby.replica::checkReadable);

        standby.onApply = entry -> {};
        standby.takeOver();
        assertEquals(holder.entries, standby.entries);
    }

    private static void assertOutpaced(final Runnable call) {
        final String message =
                assertThrows(NotReachableException.class, call::run).getMessage();
        assertTrue(message.contains("takes snapshots faster"), message);
    }

    @Test
    void aFailoverToAMemberThatHadRemovedRecordsBeforeTheMarkNeverYieldsAPartialState() {
        resource.append("a");
        resource.append("b");
        holder.append(holder.takeOver(), "c");
        standby.replica.catchUp();
        resource.offsetFirst = 1;

        final Node cold = new Node();
        assertThrows(HistoryTrimmedException.class, cold::takeOver);
        assertEquals(List.of(), cold.entries);

        standby.takeOver();
        final Node later = new Node();
        later.takeOver();
        assertEquals(List.of("a", "b", "c"), later.entries, "the hot standby has stored what was missing");
    }

    @Test
    void aLoadThatAnOutageInterruptsLeavesNoReadableState() {
        final Writer writer = holder.takeOver();
        holder.append(writer, "a", "b", "c");
        holder.replica.snapshotAndTrim(writer);
        resource.countMax = 1;
        standby.onApply = entry -> isGatewayDown = true;
        assertThrows(NotReachableException.class, standby.replica::catchUp);
        assertEquals(List.of("a"), standby.entries);
        assertThrows(NotReachableException.class, standby.replica::checkReadable);

        standby.onApply = entry -> {};
        isGatewayDown = false;
        // Even if power loss has undone the trim, records must not be applied to half a snapshot.
        final long first = resource.offsetFirst;
        resource.offsetFirst = 0;
        standby.replica.catchUp();
        assertEquals(List.of("a", "b", "c"), standby.entries);

        resource.offsetFirst = first;
        final Node other = new Node();
        other.onApply = entry -> isGatewayDown = true;
        assertThrows(NotReachableException.class, other.replica::catchUp);
        other.onApply = entry -> {};
        isGatewayDown = false;
        other.replica.poll(true);
        other.replica.checkReadable();
        assertEquals(List.of("a", "b", "c"), other.entries);
    }

    @Test
    void aFullDiskFailsASnapshotButNotTheTenure() {
        final Writer writer = holder.takeOver();
        holder.append(writer, "a", "b", "c");
        writer.chunksLeft = 2;
        assertThrows(RefusedException.class, () -> holder.replica.snapshot(writer));
        assertEquals(0, resource.offsetFirst);

        assertEquals(6, holder.append(writer, "d"));
        standby.replica.catchUp();
        assertEquals(List.of("a", "b", "c", "d"), standby.entries);
    }

    @Test
    void aStandbyThatAloneHasTheHistoryStoresItWhenItTakesOver() {
        resource.append("a");
        resource.append("b");
        standby.replica.poll(true);
        resource.offsetFirst = 1;
        standby.takeOver();
        holder.replica.catchUp();
        assertEquals(List.of("a", "b"), holder.entries);

        final int size = resource.records.size();
        holder.takeOver();
        assertEquals(size, resource.records.size(), "a history that starts with a snapshot needs no other");
    }

    @Test
    void aTakeOverEndsAtTheRecordThatTheOpenReported() {
        resource.append("a");
        resource.append("lost");
        final Writer writer = new Writer();
        resource.records.remove(1);
        resource.append("other");
        assertThrows(HistoryChangedException.class, () -> holder.replica.takeOver(writer, () -> {}));
        assertFalse(holder.replica.isHeldBy(writer));
        assertThrows(HistoryChangedException.class, holder.replica::checkReadable);
    }

    @Test
    void aStateMustNotUseItsLog() {
        final Writer writer = holder.takeOver();
        holder.onApply = entry -> holder.append(writer, "nested");
        final StateFailedException failure = assertThrows(StateFailedException.class, () -> holder.append(writer, "a"));
        assertInstanceOf(IllegalStateException.class, failure.getCause());
        assertEquals(2, resource.records.size());
        assertTrue(holder.replica.failure() == failure);
    }

    @Test
    void recordsThatAFullHeapDropsAreFetchedAgain() {
        resource.append("a");
        afterPoll = new OutOfMemoryError("planted");
        assertThrows(OutOfMemoryError.class, () -> standby.replica.poll(true));
        afterPoll = null;
        resource.append("b");
        standby.replica.poll(true);
        assertEquals(List.of("a", "b"), standby.entries);
    }

    @Test
    void aLogCatchesUpOnceItsRefusedLoginIsCorrected() {
        resource.append("a");
        isLoginRefused = true;
        assertThrows(LoginRefusedException.class, standby.replica::catchUp);
        isLoginRefused = false;
        standby.replica.catchUp();
        assertEquals(List.of("a"), standby.entries);
    }

    @Test
    void aHolderThatCouldNotStartToFollowDoesSoLater() {
        final Writer writer = holder.takeOver();
        atStart = new OutOfMemoryError("planted");
        assertThrows(OutOfMemoryError.class, () -> holder.replica.stepDown(writer));
        atStart = null;
        resource.append("a");
        holder.replica.poll(true);
        assertEquals(List.of("a"), holder.entries);
    }

    @Test
    void anyExceptionDuringAWriteEndsTheTenure() {
        final Writer writer = holder.takeOver();
        assertThrows(IllegalArgumentException.class, () -> holder.append(writer));
        assertTrue(holder.replica.isHeldBy(writer));

        // A polling client runs the application's listeners while it waits for the response.
        writer.afterAppend = new NullPointerException("planted");
        assertThrows(NullPointerException.class, () -> holder.append(writer, "a"));
        assertFalse(holder.replica.isHeldBy(writer));
        holder.replica.poll(true);
        assertEquals(List.of("a"), holder.entries);
    }

    @Test
    void aTenureThatEndsInsideApplyFollowsFromTheEndOfTheBatch() {
        final Writer writer = holder.takeOver();
        holder.onApply = entry -> holder.replica.stepDown(writer);
        holder.append(writer, "a", "b");
        resource.append("c");
        holder.replica.poll(true);
        assertEquals(List.of("a", "b", "c"), holder.entries);
    }

    @Test
    void offersAreAppliedInOrderOnceTheyAreAcknowledged() {
        forbidsWaits = true;
        final LogTenure tenure = holder.takeOverByPolls(new Writer());
        assertEquals(List.of(1L, 3L, 4L), List.of(offer(tenure, "a", "b"), offer(tenure, "c"), offer(tenure, "d")));
        assertEquals(-1, offer(tenure, "no room"));
        assertEquals(List.of(), holder.entries);

        tenure.poll();
        assertEquals(List.of("a", "b"), holder.entries);
        assertEquals(2, tenure.pending());
        assertEquals(5, offer(tenure, "e"));
        pollUntil(tenure, () -> tenure.pending() == 0);
        assertEquals(List.of("a", "b", "c", "d", "e"), holder.entries);
    }

    @Test
    void aPolledSnapshotHasThePendingRecordsAndLoadsWithoutAPartialState() {
        forbidsWaits = true;
        final LogTenure tenure = holder.takeOverByPolls(new Writer());
        offer(tenure, "a", "b");
        offer(tenure, "c");
        tenure.startSnapshot(true);
        assertFalse(tenure.acceptsOffers());
        pollUntil(tenure, tenure::acceptsOffers);
        assertEquals(4, resource.offsetFirst);

        resource.countMax = 1;
        for (int polls = 0; standby.replica.nextOffset() < resource.records.size(); polls++) {
            assertTrue(polls < 1000);
            standby.replica.checkReadable();
            assertEquals(List.of(), standby.entries);
            standby.replica.poll(false);
        }
        assertEquals(List.of("a", "b", "c"), standby.entries);
        assertEquals(OptionalLong.of(4), standby.replica.loadedSnapshot());
    }

    @Test
    void aPolledLoadThatATrimOvertakesStartsAgain() {
        final Writer writer = holder.takeOver();
        holder.append(writer, "a", "b", "c");
        holder.replica.snapshotAndTrim(writer);
        resource.countMax = 1;
        for (int polls = 0; standby.replica.nextOffset() < resource.records.size(); polls++) {
            assertTrue(polls < 1000);
            if (polls < 100 && polls % 11 == 0) {
                holder.append(writer, "d");
                holder.replica.snapshotAndTrim(writer);
            }
            standby.replica.poll(false);
        }
        assertEquals(holder.entries, standby.entries);
    }

    @Test
    void aRefusalDropsThePendingRecordsAndTheSnapshotButNotTheTenure() {
        forbidsWaits = true;
        final Writer writer = new Writer();
        final LogTenure tenure = holder.takeOverByPolls(writer);
        offer(tenure, "a");
        offer(tenure, "refused");
        offer(tenure, "after it");
        tenure.startSnapshot(false);
        tenure.poll();
        writer.isFull = true;
        assertThrows(RefusedException.class, () -> pollUntil(tenure, () -> false));

        writer.isFull = false;
        assertTrue(tenure.isLeading() && tenure.acceptsOffers());
        assertEquals(2, offer(tenure, "b"));
        pollUntil(tenure, () -> tenure.pending() == 0);
        assertEquals(List.of("a", "b"), holder.entries);
    }

    @Test
    void recordsThatArePendingAtTheEndOfATenureAreAppliedOnceIfTheyWereStored() {
        final Writer writer = new Writer();
        final LogTenure tenure = holder.takeOverByPolls(writer);
        offer(tenure, "a");
        offer(tenure, "b");
        tenure.poll();
        holder.replica.stepDown(writer);
        writer.settle(true);
        assertEquals(List.of("a"), holder.entries);

        holder.replica.poll(false);
        assertEquals(List.of("a", "b"), holder.entries);
    }

    @ParameterizedTest
    @ValueSource(strings = {"takeOver", "append", "snapshot"})
    void aBlockingCallThrowsIfAListenerStepsDownMeanwhile(final String call) {
        final Writer writer = call.equals("takeOver") ? new Writer() : holder.takeOver();
        if (call.equals("snapshot")) {
            holder.append(writer, "a");
        }
        final int size = resource.records.size();
        writer.whileWaiting = () -> {
            writer.pending.clear();
            holder.replica.stepDown(writer);
        };
        assertThrows(NotReachableException.class, () -> {
            switch (call) {
                case "takeOver" -> holder.replica.takeOver(writer, () -> {});
                case "append" -> holder.append(writer, "lost");
                default -> holder.replica.snapshot(writer);
            }
        });
        assertEquals(size, resource.records.size());
        assertFalse(holder.replica.isHeldBy(writer));
    }

    @Test
    void aHolderThatCatchesUpDoesNotReadItsPendingRecords() {
        final LogTenure tenure = holder.takeOverByPolls(new Writer());
        offer(tenure, "a");
        holder.replica.catchUp();
        tenure.poll();
        assertEquals(List.of("a"), holder.entries);
    }

    private static long offer(final LogTenure tenure, final String... texts) {
        return tenure.offer(tenure.newBatch().addArrays(LogRecords.payloadsOf(texts)));
    }

    private static void pollUntil(final LogTenure tenure, final BooleanSupplier isOver) {
        for (int polls = 0; !isOver.getAsBoolean(); polls++) {
            assertTrue(polls < 1000, "the tenure makes no progress");
            tenure.poll();
        }
    }

    /** A process with a list as its state. */
    private final class Node {
        private final List<String> entries = new ArrayList<>();
        private Consumer<String> onApply = entry -> {};
        private UnaryOperator<String> saved = UnaryOperator.identity();
        private final LogReplica replica;

        Node() {
            this(UnaryOperator.identity());
        }

        Node(final UnaryOperator<LogState> option) {
            replica = new LogReplica(
                    "r",
                    option.apply(
                            LogState.ofText(this::apply, () -> entries.stream().map(saved), entries::clear)),
                    (request, isFollowing) -> new Feed(request));
            replica.follow();
        }

        private void apply(final String entry) {
            entries.add(entry);
            onApply.accept(entry);
        }

        Writer takeOver() {
            final Writer writer = new Writer();
            replica.takeOver(writer, () -> {});
            return writer;
        }

        LogTenure takeOverByPolls(final Writer writer) {
            final LogTenure tenure = replica.startTakeOver(writer, () -> {});
            pollUntil(tenure, tenure::isLeading);
            return tenure;
        }

        long append(final Writer writer, final String... texts) {
            return replica.append(writer, LogRecords.payloadsOf(texts));
        }
    }

    private final class Feed implements RecordFeed {
        private final CursorRequest request;

        Feed(final CursorRequest request) {
            this.request = request;
            if (atStart != null) {
                throw atStart;
            }
        }

        @Override
        public RecordQueue poll() {
            resource.serve(request.cursor());
            final RecordQueue records = request.takeReady();
            if (afterPoll != null) {
                throw afterPoll;
            }
            return records;
        }

        @Override
        public boolean isComplete() {
            return request.cursor().isComplete();
        }

        @Override
        public RecordQueue take() {
            assertFalse(forbidsWaits, "the call has waited");
            if (isLoginRefused) {
                throw new LoginRefusedException(LoginRefusal.WRONG_CREDENTIALS, "alice", "refusedBy=proxy");
            }
            RecordQueue records;
            do {
                if (isGatewayDown) {
                    throw request.unreachable();
                }
                records = poll();
            } while (records == null && !request.cursor().isEnded());
            return records;
        }

        @Override
        public long offsetFirst() {
            return request.cursor().offsetFirst();
        }

        @Override
        public long offsetNext() {
            return request.cursor().offsetNext();
        }

        @Override
        public void close() {}
    }

    /** Stores a request when it is settled, and has room for a few. */
    private final class Writer implements LogWriter {
        private static final int WINDOW = 3;

        private final ResourceTail tail = currentTail();
        private final Queue<Request> pending = new ArrayDeque<>();
        private Runnable whileWaiting = () -> {};
        private Listener listener;
        private RuntimeException afterAppend;
        private int chunksLeft = Integer.MAX_VALUE;
        private Verdict refusal = Verdict.STORAGE_FULL;
        private boolean isFull;

        private ResourceTail currentTail() {
            final GatewayIdentity gateway = new GatewayIdentity(resource.journalId, resource.generation);
            if (resource.records.isEmpty()) {
                return new ResourceTail(gateway, 0, 0, 0);
            }
            final ModelResource.Stored last = resource.records.get(resource.records.size() - 1);
            return new ResourceTail(gateway, resource.records.size(), last.generation(), last.position());
        }

        @Override
        public void reportTo(final Listener tenure) {
            listener = tenure;
        }

        @Override
        public long token() {
            return 1;
        }

        @Override
        public ResourceTail tail() {
            return tail;
        }

        @Override
        public int chunkLengthMax() {
            return 5;
        }

        @Override
        public boolean offer(final Request request, final boolean waits) {
            if (waits) {
                settle(true);
            }
            return pending.size() < WINDOW && pending.add(request);
        }

        /** Without waiting, it settles one request. */
        @Override
        public boolean settle(final boolean waits) {
            assertFalse(waits && forbidsWaits, "the call has waited");
            if (!pending.isEmpty()) {
                whileWaiting.run();
            }
            try {
                for (boolean isDue = true; isDue && !pending.isEmpty(); isDue = waits) {
                    store(pending.remove());
                }
            } catch (final RuntimeException failure) {
                pending.clear();
                throw failure;
            }
            return pending.isEmpty();
        }

        private void store(final Request request) {
            if (!(request instanceof Batch batch)) {
                resource.offsetFirst = Math.max(resource.offsetFirst, ((Trim) request).before());
                return;
            }
            final boolean isChunk = batch.flags() != RecordFlags.NONE;
            if (isChunk ? chunksLeft-- <= 0 : isFull) {
                throw new RefusedException(isChunk ? refusal : Verdict.STORAGE_FULL, "r", 1, "");
            }
            assertEquals(resource.records.size(), batch.offsetExpected());
            resource.append(batch.flags(), payloadsOf(batch));
            if (afterAppend != null) {
                throw afterAppend;
            }
            final ResourceTail end = currentTail();
            if (isChunk) {
                listener.onChunk(end.offsetNext() - 1, end.lastGeneration(), end.lastPosition());
            } else {
                listener.onRecords(batch, end.offsetNext() - 1, end.lastGeneration(), end.lastPosition());
            }
        }

        private List<byte[]> payloadsOf(final Batch batch) {
            final List<byte[]> payloads = new ArrayList<>();
            final AppendRecords records = new AppendRecords();
            records.wrap(batch.packed(), 0, batch.packedLength());
            while (records.next()) {
                final byte[] payload = new byte[records.payloadLength()];
                batch.packed().getBytes(records.payloadOffset(), payload);
                payloads.add(payload);
            }
            return payloads;
        }
    }
}
