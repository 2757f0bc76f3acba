package io.fencegate.storage.replay;

import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.fencegate.codecs.ReplayModes;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.RecordRef;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.JournalTrimmedException;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.line.ClientChannel;
import io.fencegate.storage.line.ResourceInquiry;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionEnd;
import io.fencegate.storage.transport.FrameReader;
import java.io.UncheckedIOException;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/**
 * One client's replay. Back pressure stops only this client's reader.
 * <pre>
 *   REQUEST_AWAITED --Replay--> LOOKING_UP --lookup completed--> READING --all sent--> ENDING
 *          `------------------------`---------- refused ------------`--------------------^
 * </pre>
 *
 * <p>The replay agent's thread; does not allocate per record.
 */
final class ReplayClient implements AutoCloseable {
    /** The most journal records that one duty cycle reads for one client, whether or not they match. */
    static final int RECORDS_PER_CYCLE = 64;

    /** The interval between lookups while a client follows a resource that has no record yet. */
    private static final long LOOKUP_INTERVAL_NS = 100_000_000L;

    /** A durable record that stays unreadable for this long is damaged. A new file may be noticed a second late. */
    private static final long MISSING_NS = 3_000_000_000L;

    /** The interval between checks that retention has not removed the segment being read. */
    private static final long RETENTION_CHECK_INTERVAL_NS = 10_000_000_000L;

    private final RecordHandler records = this::onRecord;
    private final ReplayRequest request = new ReplayRequest();
    private final RecordView lastRecord = new RecordView();
    private final ClientChannel channel;
    private final FrameReader requests;
    private final long number;
    private final boolean hasRoom;
    private final ReplaySource source;
    private final ResourceInquiry inquiry;
    private final ReplayPublisher publisher;
    private State state = State.REQUEST_AWAITED;
    private JournalReader reader;

    /** Null unless the client asked for progress reports. */
    private ProgressReporter progress;

    /** How a replay that does not follow ends once it has read everything. */
    private Verdict verdictAtEnd;

    private long readPosition;
    private long positionLeast;
    private long positionEnd;
    private long lookupNs;
    private long missingSinceNs;
    private long retentionCheckedNs;
    private boolean isMissing;
    private boolean hasLookedUp;
    private boolean isLookupPending;
    private boolean isGapPossible;
    private Verdict verdict;
    private long positionFirst;
    private long positionGone;
    private boolean isEndPublished;

    /** The steps of a replay. */
    private enum State {
        /** The client has not sent its request. */
        REQUEST_AWAITED,
        /** The event loop is looking up the resource. */
        LOOKING_UP,
        /** Records are read and sent. */
        READING,
        /** Nothing more is read, and the last message is being sent. */
        ENDING
    }

    /**
     * Creates the replay of a client that has connected.
     *
     * @param number the replay's session number, positive
     * @param hasRoom false if the request is to be refused with {@code SESSION_LIMIT}
     */
    ReplayClient(
            final ClientChannel channel,
            final long number,
            final boolean hasRoom,
            final ReplaySource source,
            final ResourceInquiry inquiry) {
        this.channel = channel;
        requests = FrameReader.of(channel.requests(), this::onRequest, () -> end(Verdict.MALFORMED, 0));
        this.number = number;
        this.hasRoom = hasRoom;
        this.source = source;
        this.inquiry = inquiry;
        publisher = new ReplayPublisher(channel.answers());
    }

    /** Runs one duty cycle, and returns the work count. */
    int doWork(final long nowNs) {
        if (!source.isServing()) {
            end(Verdict.RECOVERING, 0);
        }
        final int work = requests.poll(1);
        try {
            closeRemoved(nowNs);
            return work + advance(nowNs);
        } catch (final JournalTrimmedException removed) {
            onTrimmed(removed.positionFirst());
        } catch (final JournalCorruptException damaged) {
            source.report(damaged);
            end(Verdict.CORRUPT_PAYLOAD, 0);
        } catch (final JournalForeignException | UncheckedIOException unreadable) {
            source.report(unreadable);
            end(Verdict.OVERLOADED, 0);
        }
        return 1;
    }

    /** A reader may begin before the requested position, to learn names. Losing that part loses no requested record. */
    private void onTrimmed(final long historyStart) {
        if (state == State.READING && historyStart <= positionLeast && reader.position() < positionLeast) {
            state = State.LOOKING_UP;
        } else {
            end(Verdict.TRIMMED, historyStart);
        }
    }

    /** Closes files that retention has removed, so that a slow client cannot keep their disk space in use. */
    private void closeRemoved(final long nowNs) {
        if (state == State.ENDING) {
            CloseHelper.close(reader);
            reader = null;
        } else if (state == State.READING
                && reader.position() < positionEnd
                && nowNs - retentionCheckedNs >= RETENTION_CHECK_INTERVAL_NS) {
            retentionCheckedNs = nowNs;
            reader.checkKept();
        }
    }

    private int advance(final long nowNs) {
        if (!isFlushed(nowNs)) {
            return 0;
        }
        switch (state) {
            case REQUEST_AWAITED:
                return 0;
            case LOOKING_UP:
                return lookUp(nowNs);
            case READING:
                return read(nowNs);
            case ENDING:
                return publishEnd();
            default:
                throw new IllegalStateException("state=" + state);
        }
    }

    private boolean isFlushed(final long nowNs) {
        final Session session = channel.session();
        if (!publisher.flush()) {
            final long read = channel.read().get();
            if (read > readPosition) {
                // The client is slow, but it is reading.
                readPosition = read;
                session.unblocked();
            }
            session.blocked(nowNs);
            return false;
        }
        session.unblocked();
        return true;
    }

    private Action onRequest(final DirectBuffer buffer, final int offset, final int length, final Header header) {
        final boolean isWhole = (header.flags() & FrameDescriptor.UNFRAGMENTED) == FrameDescriptor.UNFRAGMENTED;
        if (state != State.REQUEST_AWAITED || !isWhole || !request.decode(buffer, offset, length)) {
            end(Verdict.MALFORMED, 0);
        } else if (!channel.session().mayUse(request.name(), 0, request.nameLength())) {
            end(Verdict.NOT_ALLOWED, 0);
        } else if (!source.contains(request.name(), request.nameLength())) {
            end(Verdict.WRONG_PARTITION, 0);
        } else if (!hasRoom) {
            end(Verdict.SESSION_LIMIT, 0);
        } else {
            channel.session().welcome(number, request.clientId());
            publisher.putBegun(source.identity(), source.generation());
            positionLeast = request.position();
            state = State.LOOKING_UP;
        }
        return Action.CONTINUE;
    }

    private int lookUp(final long nowNs) {
        if (!isLookupPending) {
            final boolean isDue = !hasLookedUp || nowNs - lookupNs >= LOOKUP_INTERVAL_NS;
            if (!isDue || !source.mayOpen(nowNs) || !inquiry.ask(request.name(), request.nameLength())) {
                return 0;
            }
            isLookupPending = true;
            hasLookedUp = true;
            lookupNs = nowNs;
            return 1;
        }
        if (!inquiry.isAnswered()) {
            return 0;
        }
        isLookupPending = false;
        try {
            onResource(inquiry.last(), nowNs);
        } finally {
            inquiry.done();
        }
        return 1;
    }

    private void onResource(final RecordRef last, final long nowNs) {
        final Verdict absence = inquiry.handle() == FenceTable.NO_HANDLE ? Verdict.UNKNOWN_RESOURCE : Verdict.NO_RECORD;
        // Only a durable deletion is reclaimed, so the name has no record after this position.
        final long positionKnown = Math.max(last.position(), Math.min(inquiry.position(), source.durablePosition()));
        if (request.wantsProgress() && positionLeast == ReplayModes.POSITION_LAST) {
            positionLeast = last.position() == 0 || last.isDeletion() ? positionKnown + 1 : last.position();
        }
        // After reclaims, a name without a record may have had some, which only the journal can show.
        if (last.position() == 0 && !inquiry.hasReclaims()) {
            if (!request.isFollowing()) {
                end(absence, 0);
                return;
            }
            positionLeast = Math.max(positionLeast, positionKnown + 1);
            if (!request.wantsProgress()) {
                return;
            }
        }
        final long positionLast = last.position() == 0 ? positionKnown : last.position();
        positionEnd = request.isFollowing() ? Long.MAX_VALUE : positionLast;
        open(positionLeast, nowNs);
        final long historyStart = reader.positionFirst();
        final boolean isDeletionTrimmed = last.isDeletion() && last.position() < historyStart;
        final boolean isFromOldest = positionLeast == 0 && !request.hasFirst();
        verdictAtEnd = last.position() == 0 || isDeletionTrimmed && isFromOldest ? absence : Verdict.FOUND;
        if (last.position() < historyStart && last.position() > 0 && !last.isDeletion()) {
            startWithLast(last, nowNs);
        } else if (positionLeast > 0 && positionLeast < historyStart) {
            end(Verdict.TRIMMED, historyStart);
        } else {
            final boolean isAfterLast =
                    last.position() > 0 && !request.isInRange(inquiry.lastToken(), inquiry.lastSequence());
            isGapPossible = positionLeast == 0 && request.hasFirst() && historyStart > 1 && !isAfterLast;
            state = State.READING;
        }
    }

    /**
     * Sends the resource's last record, which retention has kept apart from the removed history, and continues at the
     * journal's end.
     */
    private void startWithLast(final RecordRef last, final long nowNs) {
        final long token = inquiry.lastToken();
        final long sequence = inquiry.lastSequence();
        if (positionLeast <= last.position() && request.isInRange(token, sequence)) {
            final boolean isAny = positionLeast == 0 && !request.hasFirst();
            if (!isAny && positionLeast != last.position() && !request.isFirst(token, sequence)) {
                end(Verdict.TRIMMED, reader.positionFirst());
                return;
            }
            if (source.stored().read(last.generation(), last.position(), last.locator(), lastRecord)) {
                publisher.putRecord(lastRecord);
            } else if (last.position() != positionGone) {
                // It may have been superseded. The next lookup would then return a later one.
                positionGone = last.position();
                return;
            } else if (!isAny || !request.isFollowing()) {
                // It was truncated. Only a follower without a start position may wait for the next write.
                end(Verdict.TRIMMED, reader.positionFirst());
                return;
            }
        }
        open(inquiry.position() + 1, nowNs);
        if (reader.positionFirst() > inquiry.position() + 1) {
            // Retention overtook this read, and may have removed records of this resource.
            end(Verdict.TRIMMED, reader.positionFirst());
        } else {
            state = State.READING;
        }
    }

    private void open(final long position, final long nowNs) {
        CloseHelper.close(reader);
        reader = source.open(
                request.name().getStringWithoutLengthUtf8(0, request.nameLength()),
                inquiry.hasReclaims() ? FenceTable.NO_HANDLE : inquiry.handle(),
                position,
                nowNs);
        progress =
                request.wantsProgress() ? new ProgressReporter(publisher, position, source.generationTrimmed()) : null;
    }

    private int read(final long nowNs) {
        int count = 0;
        while (count < RECORDS_PER_CYCLE && state == State.READING && isFlushed(nowNs)) {
            if (reader.position() >= positionEnd) {
                end(isGapPossible ? Verdict.TRIMMED : verdictAtEnd, isGapPossible ? reader.positionFirst() : 0);
            } else if (reportsProgress(nowNs)) {
                return count + 1;
            } else if (reader.position() >= source.durablePosition()) {
                isMissing = false;
                break;
            } else if (reader.poll(records, 1) == 0) {
                onMissing(nowNs);
                break;
            }
            isMissing = false;
            count++;
        }
        return count;
    }

    private boolean reportsProgress(final long nowNs) {
        return progress != null
                && !isGapPossible
                && progress.report(reader.position(), source.durablePosition(), nowNs);
    }

    /** Notes that a durable record could not be read. It either appears shortly, or the journal is damaged. */
    private void onMissing(final long nowNs) {
        if (!isMissing) {
            isMissing = true;
            missingSinceNs = nowNs;
        } else if (nowNs - missingSinceNs > MISSING_NS) {
            throw source.missing(reader.position() + 1);
        }
    }

    private void onRecord(final RecordView record) {
        verdictAtEnd = Verdict.FOUND;
        if (!request.isInRange(record.token(), record.sequence())) {
            isGapPossible = false;
        } else if (isGapPossible && !request.isFirst(record.token(), record.sequence())) {
            end(Verdict.TRIMMED, reader.positionFirst());
        } else {
            isGapPossible = false;
            publisher.putRecord(record);
        }
    }

    private void end(final Verdict reason, final long historyStart) {
        if (state != State.ENDING) {
            abandonInquiry();
            state = State.ENDING;
            verdict = reason;
            positionFirst = historyStart;
        }
    }

    private int publishEnd() {
        if (isEndPublished) {
            channel.session().leave(SessionEnd.REPLAYED);
            return 0;
        }
        isEndPublished = true;
        publisher.putEnded(verdict, positionFirst);
        return 1;
    }

    /** Returns why the session must end now, or null. */
    SessionEnd endDue(final long nowNs) {
        final Session session = channel.session();
        if (channel.answers().isConnected()) {
            // A following client sends nothing, so its connection counts as a keep-alive.
            session.heard(nowNs);
        }
        if (channel.requests().isClosed()) {
            return SessionEnd.CLIENT_GONE;
        }
        final SessionEnd due = session.endDue(nowNs);
        // A refused client did send its request, however late the gateway read it.
        return due == SessionEnd.NO_HELLO && state == State.ENDING ? null : due;
    }

    /** Returns the verdict with which the gateway refused or aborted this replay, or null. */
    Verdict refusal() {
        return verdict == Verdict.FOUND ? null : verdict;
    }

    ClientChannel channel() {
        return channel;
    }

    /** All replays share one lookup, so one that no longer needs the result must release it. */
    private void abandonInquiry() {
        if (isLookupPending) {
            isLookupPending = false;
            inquiry.abandon();
        }
    }

    @Override
    public void close() {
        abandonInquiry();
        CloseHelper.close(reader);
    }
}
