package io.fencegate.client.session.writer;

import io.fencegate.client.session.Backoff;
import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.Jitter;
import io.fencegate.codecs.WireLimits;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Verdict;
import org.agrona.DirectBuffer;

/**
 * The writer state machine. It queues writes in its {@link WriteWindow}, sends them in order, and gives each exactly
 * one outcome, across any number of gateway sessions.
 *
 * <p>After a session is lost or in doubt, the writer opens the resource again and sends nothing until the response
 * arrives. It validates the response against earlier acknowledgements, accepts the writes that the gateway has, and
 * resends the rest. After a transient refusal the gateway also refuses the later writes in flight, as a sequence gap;
 * the writer skips those responses and resends from the refused write.
 *
 * <p>Batches and trims go through the same queue. They need offsets: if the last open reported none, the writer opens
 * again, and refuses them with {@code UNSUPPORTED} if the gateway still has none. A trim is sent alone, once every
 * earlier write is accepted.
 *
 * <p>Time, randomness and the transport are arguments. Offers, responses and duty cycles do not allocate once the
 * window has its size. Not thread-safe.
 */
public final class WriterSession {
    /** The offset base of an open at a gateway that has no offsets. */
    public static final long NO_OFFSETS = Long.MIN_VALUE;

    private static final int SEND_LIMIT = 64;
    private static final long NO_SESSION = -1;

    private final WriterLife life = new WriterLife();
    private final OpenValidator validator = new OpenValidator();
    private final Offsets offsets = new Offsets();
    private final WriterTimes times;
    private final Jitter jitter;

    /** Null if the writer has a window of its own. */
    private final WindowPool pool;

    private Grant grant;
    private WriteWindow window;
    private Runnable observer;

    /** Null for the client's label. */
    private String label;

    /** Null until the first transient refusal. */
    private Backoff backoff;

    /** Null until an open is lost. */
    private LostOpens lostOpens;

    /** Null until the first trim. */
    private TrimTracker trims;

    /** Null unless a write may be queued before the first open. */
    private FirstWrite firstWrite;

    private GatewayIdentity openIdentity;
    private long sequenceNext = 1;
    private long openId;
    private long sessionNumber = SessionPort.NONE;
    private long sentInSession = NO_SESSION;
    private long timeNs;
    private int responsesToSkip;
    private boolean hasSettled = true;
    private boolean hasResponse;
    private boolean isReopening;
    private boolean wantsLargeWindow;
    private boolean hasRefusal;

    /** Whether a request was refused or lost since the last success. */
    private boolean isRetrying;

    // These belong to the WriterSessions that drives this writer.
    WriterSessions group;
    WriterSession nextWithToken;
    boolean isInBusyQueue;
    boolean isInRoomQueue;
    boolean isInOpenQueue;

    /**
     * Creates a writer that opens its resource in its first duty cycle.
     *
     * @param grant the grant to write under
     * @param window an empty window
     * @param callTimes the attempt timeouts and the backoff
     * @param writeTimeoutNs how long the writer retries before it stops
     * @param jitter randomizes the backoff
     */
    public WriterSession(
            final Grant grant,
            final WriteWindow window,
            final CallTimes callTimes,
            final long writeTimeoutNs,
            final Jitter jitter) {
        this(grant, window, null, new WriterTimes(callTimes, writeTimeoutNs), jitter);
    }

    /** Creates a writer that borrows a window at an offer, and keeps it until {@link #recycleWindow()}. */
    public WriterSession(
            final Grant grant,
            final WindowPool pool,
            final CallTimes callTimes,
            final long writeTimeoutNs,
            final Jitter jitter) {
        this(grant, pool.placeholder(), pool, new WriterTimes(callTimes, writeTimeoutNs), jitter);
    }

    private WriterSession(
            final Grant grant,
            final WriteWindow window,
            final WindowPool pool,
            final WriterTimes times,
            final Jitter jitter) {
        this.grant = grant;
        this.window = window;
        this.pool = pool;
        this.times = times;
        this.jitter = jitter;
    }

    /** Sets a valid label under which the journal records this writer, before it opens. Null means the client's. */
    public void label(final String value) {
        label = value;
    }

    public String label() {
        return label;
    }

    /** Sets a callback for when the writer has opened, has stopped or has an outcome. It must not call the writer. */
    public void observe(final Runnable callback) {
        observer = callback;
    }

    /**
     * Lets a writer whose token is unused queue writes before its first open, which then carries the oldest.
     *
     * @param mark the grant's mark if it is valid at this gateway, or else {@link Marks#NONE}
     */
    public void allowWriteWithOpen(final long mark) {
        firstWrite = new FirstWrite(mark);
    }

    /**
     * Returns the mark for a release that follows if this writer is closed now. That is {@link Marks#NONE} unless its fence
     * is in force, and all its writes and trims were accepted.
     */
    public long settledMark() {
        if (!life.isActive() || life.stops() > 0 || hasRefusal || window.unsettled() > 0 || isTrimRepeatDue()) {
            return Marks.NONE;
        }
        return life.opened() != null ? Marks.of(life.identity(), offsetNext() > 0) : grantMark();
    }

    /** {@return the mark that was passed to {@link #allowWriteWithOpen}, or {@link Marks#NONE}} */
    public long grantMark() {
        return firstWrite == null ? Marks.NONE : firstWrite.mark;
    }

    private boolean acceptsOffers() {
        return life.acceptsOffers(window)
                || firstWrite != null && life.state() == WriterState.OPENING && !window.hasAbandoned();
    }

    /**
     * Queues a copy of a write, and sends it unless earlier ones are still unsent.
     *
     * @return its sequence, or an {@link OfferCode}
     */
    public long offer(final SessionPort port, final DirectBuffer buffer, final int offset, final int length) {
        final long refusal = prepareOffer(port, length);
        if (refusal < 0) {
            return refusal;
        }
        final boolean isAdded = window.add(sequenceNext, buffer, offset, length)
                || tryEnlargeWindow() && window.add(sequenceNext, buffer, offset, length);
        return isAdded ? onQueued(port, 1) : OfferCode.BACK_PRESSURED;
    }

    /** Queues a deletion of the resource, as {@link #offer} queues a write. */
    public long offerDeletion(final SessionPort port) {
        final long refusal = prepareOffer(port, 0);
        if (refusal < 0) {
            return refusal;
        }
        window.addDeletion(sequenceNext);
        return onQueued(port, 1);
    }

    /**
     * Queues a batch or a trim, as {@link #offer} queues a write. The window refers to it until it is removed.
     *
     * @return the sequence of a batch's last record; for a trim, that of the last write before it, or 0; or an
     *     {@link OfferCode}
     * @throws IllegalArgumentException if a batch is empty
     */
    public long offer(final SessionPort port, final Request request) {
        if (request instanceof Batch batch) {
            if (batch.count() == 0) {
                throw new IllegalArgumentException("a batch needs at least one record: resource=" + grant.resource());
            }
            if (acceptsOffers() && batch.exceeds(port.batchPayloadLengthMax())) {
                return OfferCode.TOO_LARGE;
            }
        } else if (trims == null) {
            trims = new TrimTracker();
        }
        final long refusal = prepareOffer(port, 0);
        if (refusal < 0) {
            return refusal;
        }
        if (!window.add(sequenceNext, request)) {
            return OfferCode.BACK_PRESSURED;
        }
        askForOffsets();
        return onQueued(port, request.count());
    }

    /** Opens the resource again if the last open reported no offsets, since the gateway may have them by now. */
    public void askForOffsets() {
        if (!offsets.areKnown() && life.state() == WriterState.OPEN) {
            askAgain();
        }
    }

    /** Returns an {@link OfferCode}, or 0 if the window has a free entry. */
    private long prepareOffer(final SessionPort port, final int length) {
        if (!acceptsOffers()) {
            return life.state() == WriterState.CLOSED ? OfferCode.CLOSED : OfferCode.NOT_OPEN;
        }
        if (length > Math.min(port.payloadLengthMax(), window.payloadsLength())) {
            return OfferCode.TOO_LARGE;
        }
        if (pool != null && window == pool.placeholder()) {
            window = pool.borrow(wantsLargeWindow);
        }
        hasSettled |= window.unsettled() == 0;
        return window.isFull() && !tryEnlargeWindow() ? OfferCode.WINDOW_FULL : 0;
    }

    private boolean tryEnlargeWindow() {
        wantsLargeWindow = true;
        return pool != null && pool.tryEnlarge(window);
    }

    private long onQueued(final SessionPort port, final int count) {
        sequenceNext += count;
        final long sequence = sequenceNext - 1;
        wake();
        if (window.unsent() == 1 && maySend(port) && !isTrimRepeatDue()) {
            sendOne(port);
        }
        return sequence;
    }

    /** Returns a borrowed window to its pool, if it is empty. */
    public void recycleWindow() {
        final boolean isAbandoned = life.state() == WriterState.CLOSED && window.isLarge();
        if (pool != null
                && window != pool.placeholder()
                && window.size() == 0
                && !window.hasAbandoned()
                && !isAbandoned) {
            final WriteWindow borrowed = window;
            window = pool.placeholder();
            pool.recycle(borrowed);
        }
    }

    /**
     * Runs one duty cycle: detects a lost session, applies the timeouts, opens and sends.
     *
     * @param nowNs the time of a {@code PatientClock}
     * @return the work count
     */
    public int work(final long nowNs, final SessionPort port) {
        timeNs = nowNs;
        if (!life.isActive()) {
            return 0;
        }
        if (sessionNumber != SessionPort.NONE && sessionNumber != port.number()) {
            onSessionLost(port.lossReason());
        }
        if (checkTimeouts(port)) {
            stop(StopReason.TIMED_OUT, null, 0, 0);
            return 1;
        }
        return life.state() == WriterState.OPEN ? send(port) : open(port);
    }

    /** Ends the session if a response is overdue, and returns whether the write timeout has passed. */
    private boolean checkTimeouts(final SessionPort port) {
        final boolean mustSettle = window.unsettled() > 0 || isReopening || life.state() == WriterState.OPENING;
        if (hasSettled || !mustSettle) {
            times.onSettled(timeNs);
        } else if (times.isWriteTimedOut(timeNs)) {
            return true;
        }
        final boolean expectsResponse = openId != 0 || responsesToSkip > 0 || window.inFlight() > 0 || isTrimInFlight();
        if (hasResponse || hasSettled || sessionNumber == SessionPort.NONE || !expectsResponse) {
            times.onResponse(timeNs);
        } else if (times.isAttemptTimedOut(timeNs, port)
                && port.onOverdue(openId != 0 ? "timedOut=open" : "timedOut=write")) {
            onSessionLost(port.lossReason());
        }
        hasSettled = false;
        hasResponse = false;
        return false;
    }

    private int open(final SessionPort port) {
        if (port.refusal() != null) {
            stop(StopReason.REFUSED, port.refusal(), 0, 0);
            return 1;
        }
        if (openId != 0 || port.number() == SessionPort.NONE) {
            return 0;
        }
        if (life.identity() != null && !life.identity().mayBecome(port.identity())) {
            stop(StopReason.GATEWAY_WENT_BACK, null, 0, 0);
            return 1;
        }
        final long correlationId = isBackingOff() || !port.tryUseLabel(label) ? 0 : offerOpen(port);
        if (correlationId <= 0) {
            return 0;
        }
        openIdentity = port.identity();
        openId = correlationId;
        sessionNumber = port.number();
        return 1;
    }

    private long offerOpen(final SessionPort port) {
        return firstWrite == null ? port.offerOpen(this) : firstWrite.offerOpen(this, port);
    }

    private int send(final SessionPort port) {
        if (isTrimRepeatDue()) {
            return maySend(port) && port.tryUseLabel(label) && sendTrim(port, trims.dueRepeat()) ? 1 : 0;
        }
        int count = 0;
        while (window.unsent() > 0 && count < SEND_LIMIT && maySend(port) && sendOne(port)) {
            count++;
        }
        return count;
    }

    private boolean maySend(final SessionPort port) {
        return life.state() == WriterState.OPEN
                && responsesToSkip == 0
                && sessionNumber == port.number()
                && !isBackingOff()
                && !isTrimInFlight();
    }

    private boolean sendOne(final SessionPort port) {
        final Request request = window.unsentRequest();
        return port.tryUseLabel(label) && (request == null ? onOffered(sendWrite(port)) : sendRequest(port, request));
    }

    private boolean sendRequest(final SessionPort port, final Request request) {
        if (offsets.areKnown() && request instanceof Batch batch) {
            return onOffered(port.offerAppend(life.opened().handle(), grant.token(), window.unsentSequence(), batch));
        }
        if (window.inFlight() > 0) {
            return false;
        }
        if (offsets.areKnown()) {
            return sendTrim(port, (Trim) request);
        }
        refuse(Verdict.UNSUPPORTED, 0);
        return true;
    }

    private boolean sendTrim(final SessionPort port, final Trim trim) {
        final long correlationId = port.offerTrim(this, life.opened().handle(), sequenceAcknowledged(), trim.before());
        if (correlationId > 0) {
            trims.onSent(trim, correlationId);
        }
        return correlationId > 0;
    }

    private boolean isTrimInFlight() {
        return trims != null && trims.isInFlight();
    }

    private boolean isTrimRepeatDue() {
        return trims != null && trims.dueRepeat() != null;
    }

    private boolean sendWrite(final SessionPort port) {
        return port.offerWrite(
                life.opened().handle(),
                grant.token(),
                window.unsentSequence(),
                window.unsentCrc(),
                window.payloads(),
                window.unsentOffset(),
                window.unsentLength());
    }

    private boolean onOffered(final boolean isSent) {
        if (isSent) {
            window.onSent();
            sentInSession = sessionNumber;
        }
        return isSent;
    }

    /** Catches up after duty cycles that skipped this writer. Its next response may arrive before the next one. */
    void advanceTime(final long nowNs) {
        if (nowNs - timeNs > 0) {
            timeNs = nowNs;
        }
    }

    boolean isBackingOff() {
        return backoff != null && !backoff.mayTry(timeNs);
    }

    private void backOff() {
        isRetrying = true;
        if (backoff == null) {
            backoff = times.callTimes().newBackoff(jitter);
        }
        backoff.onFailure(timeNs);
    }

    private void resetBackoff() {
        isRetrying = false;
        if (backoff != null) {
            backoff.onSuccess();
        }
    }

    private void onSessionLost(final String reason) {
        isRetrying |= openId != 0 || window.inFlight() > 0 || isTrimInFlight();
        abandonOpen();
        if (trims != null) {
            trims.abandon();
        }
        sessionNumber = SessionPort.NONE;
        sentInSession = NO_SESSION;
        responsesToSkip = 0;
        life.onSessionLost(reason);
    }

    private void abandonOpen() {
        if (openId != 0) {
            lostOpens().add(openIdentity, sessionNumber, timeNs);
            openId = 0;
        }
    }

    /** Opens the resource again before anything more is sent, because the session may have ended. */
    public void askAgain() {
        if (life.state() == WriterState.OPEN) {
            life.resume();
            wake();
        } else if (firstWrite != null) {
            firstWrite.openAlone();
        }
    }

    /** Opens the resource again, also after a stop whose reason allows that. */
    public void reopen() {
        if (life.mayReopen()) {
            final boolean wasActive = life.isActive();
            life.resume();
            abandonOpen();
            isReopening = true;
            hasSettled = true;
            resetBackoff();
            if (group != null && !wasActive) {
                group.onActivated();
            }
            wake();
        }
    }

    /** Times out the unsettled writes, and stops the writer. */
    public void giveUp() {
        stop(StopReason.TIMED_OUT, null, 0, 0);
    }

    /** Removes the newest write. Returns false if it may be at the gateway. */
    public boolean withdraw() {
        if (window.unsent() == 0 || window.unsettled() == 1 && isTrimInDoubt()) {
            return false;
        }
        sequenceNext = window.withdrawNewest();
        return true;
    }

    private boolean isTrimInDoubt() {
        return trims != null && trims.isInDoubt();
    }

    /** Makes the writer stop at a gateway that cannot have the records of the given one, which may be null. */
    public void expect(final GatewayIdentity known) {
        life.expect(known);
    }

    /** Shares the lost opens of an earlier writer with the same grant. */
    void inherit(final LostOpens earlier) {
        lostOpens = earlier;
    }

    LostOpens lostOpens() {
        if (lostOpens == null) {
            lostOpens = new LostOpens();
        }
        return lostOpens;
    }

    /** Whether the gateway may still serve an open that this writer or a predecessor gave up. */
    boolean hasLostOpens() {
        return lostOpens != null && !lostOpens.isExpired(timeNs);
    }

    private boolean isCausedByLostOpen(final Verdict refusal, final GatewayIdentity gateway) {
        return lostOpens != null && lostOpens.explain(refusal, gateway, timeNs);
    }

    /** Closes the writer for good. */
    public void close() {
        if (life.state() == WriterState.CLOSED) {
            return;
        }
        final boolean wasActive = life.isActive();
        abandonOpen();
        life.close();
        if (pool != null) {
            pool.abandon(window);
        }
        if (group != null) {
            group.onClosed(this, wasActive);
        }
    }

    /**
     * Handles {@code Opened} and {@code OpenedWithOffsets}: settles the writes in flight, or stops if the gateway contradicts itself.
     *
     * @param offsetBase the resource's next offset minus {@code found.sequenceLast()}, or {@link #NO_OFFSETS}
     */
    public void onOpened(final long correlationId, final Opened found, final long offsetBase) {
        if (acceptOpenResponse(correlationId)) {
            onNotWritten();
            validateOpen(found, offsetBase, Verdict.DUPLICATE);
        }
    }

    /** Handles {@code OpenedAndWritten}. The arguments describe the resource after the write. */
    public void onOpenedAndWritten(final long correlationId, final Opened found, final long offsetBase) {
        if (firstWrite != null && acceptOpenResponse(correlationId)) {
            validateOpen(found, offsetBase, Verdict.ACCEPTED);
        }
    }

    private void onNotWritten() {
        if (firstWrite != null) {
            firstWrite.onNotWritten(window);
        }
    }

    private void validateOpen(final Opened found, final long offsetBase, final Verdict acceptance) {
        if (life.opened() == null) {
            // A write that went with the first open has no earlier offsets to count from.
            offsets.onOpened(offsetBase, found.sequenceLast());
        }
        final OpenJudgement result = validator.validate(life.opened(), found, window);
        life.onOpened(found, openIdentity, result == OpenJudgement.CONSISTENT);
        switch (result) {
            case ACKNOWLEDGED_LOST -> stop(StopReason.ACKNOWLEDGED_WRITES_LOST, Verdict.OPENED, 0, 0);
            case FOREIGN -> stop(StopReason.FOREIGN_WRITES, Verdict.OPENED, 0, 0);
            default -> resume(found, offsetBase, acceptance);
        }
    }

    private void resume(final Opened found, final long offsetBase, final Verdict acceptance) {
        final int unsettled = window.unsettled();
        window.reconcile(found, offsets, acceptance);
        offsets.onOpened(offsetBase, found.sequenceLast());
        if (trims != null) {
            trims.onOpened(found, life.identity().generation(), offsets.areKnown());
        }
        validator.onSettled(found.sequenceLast(), found.runningCrc());
        if (window.unsettled() == 0) {
            sequenceNext = found.sequenceLast() + 1;
        }
        hasSettled |= window.unsettled() < unsettled;
        isRetrying &= window.unsettled() > 0;
        isReopening = false;
        notifyObserver();
    }

    /**
     * Handles {@code OpenRefused}. The writer retries after {@code RECOVERING}, {@code OVERLOADED} and a refusal that one
     * of its own lost opens caused. Any other refusal stops it. Values that the gateway did not report are 0.
     */
    public void onOpenRefused(
            final long correlationId,
            final Verdict refusal,
            final long byToken,
            final long byClient,
            final long proof) {
        if (!acceptOpenResponse(correlationId)) {
            return;
        }
        onNotWritten();
        final boolean isOurs = byClient == grant.clientId() && isCausedByLostOpen(refusal, openIdentity);
        if (isOurs || refusal == Verdict.RECOVERING || refusal == Verdict.OVERLOADED) {
            backOff();
        } else {
            stop(StopReason.of(refusal), refusal, byToken, byClient);
            life.setProof(proof);
        }
    }

    /** Returns false if the writer no longer waits for this response. */
    private boolean acceptOpenResponse(final long correlationId) {
        if (correlationId != openId || !life.isActive()) {
            return false;
        }
        openId = 0;
        hasResponse = true;
        if (lostOpens != null) {
            lostOpens.onResponse(sessionNumber);
        }
        return true;
    }

    /**
     * Handles {@code WriteAccepted}. Values that the gateway did not report are 0.
     *
     * @return false if the response is unexpected, so that the session must be ended
     */
    public boolean onAccepted(
            final long sequence, final Verdict acceptance, final long generation, final long position) {
        if (responsesToSkip > 0) {
            responsesToSkip--;
            return !life.isActive() || window.hasAbandoned();
        }
        if (window.inFlight() == 0 || window.unsettledLastSequence() != sequence) {
            return false;
        }
        validator.onAccepted(sequence, window.unsettledCrc());
        window.accept(acceptance, generation, position, offsets);
        resetBackoff();
        hasSettled = true;
        notifyObserver();
        return true;
    }

    /**
     * Handles {@code WriteRefused}. Values that the gateway did not report are 0.
     *
     * @return false if the response is unexpected, so that the session must be ended
     */
    public boolean onRefused(
            final long sequence,
            final Verdict refusal,
            final long byToken,
            final long byClient,
            final long sequenceExpected) {
        hasResponse = true;
        if (responsesToSkip > 0) {
            responsesToSkip--;
            if (life.state() != WriterState.OPEN) {
                return true;
            }
        } else if (window.inFlight() == 0 || window.unsettledSequence() != sequence) {
            return false;
        } else {
            responsesToSkip = window.inFlight() - 1;
            window.rewind();
            if (!isFenced(refusal)) {
                retryOrRefuse(refusal, sequenceExpected);
            }
        }
        stopIfFenced(refusal, byToken, byClient);
        return true;
    }

    /** Handles {@code Trimmed}. Values that the gateway did not report are 0. */
    public void onTrimmed(
            final long correlationId,
            final Verdict verdict,
            final long byToken,
            final long byClient,
            final long offsetNext) {
        if (!life.isActive() || trims == null || !trims.onResponse(correlationId)) {
            return;
        }
        hasResponse = true;
        if (verdict.isSuccess()) {
            if (!isTrimRepeatDue()) {
                settleTrim(WriteOutcome.ACCEPTED, verdict, WireLimits.NO_OFFSET);
            }
            trims.onAccepted(sequenceAcknowledged(), life.identity().generation());
            resetBackoff();
        } else if (isFenced(verdict)) {
            stopIfFenced(verdict, byToken, byClient);
        } else {
            retryOrRefuse(verdict, offsetNext);
        }
    }

    private void settleTrim(final WriteOutcome outcome, final Verdict verdict, final long offset) {
        window.settle(outcome, verdict, 0, 0, offset);
        trims.onSettled();
        hasSettled = true;
        notifyObserver();
    }

    private static boolean isFenced(final Verdict refusal) {
        return refusal == Verdict.STALE_TOKEN || refusal == Verdict.NOT_OWNER;
    }

    private void stopIfFenced(final Verdict refusal, final long byToken, final long byClient) {
        if (isCausedByLostOpen(refusal, life.identity())) {
            backOff();
            askAgain();
        } else if (isFenced(refusal)) {
            // The writes in flight follow a refused one, so none of them can be accepted.
            window.rewind();
            stop(StopReason.of(refusal), refusal, byToken, byClient);
        }
    }

    private void retryOrRefuse(final Verdict refusal, final long sequenceExpected) {
        switch (refusal) {
            case RECOVERING, OVERLOADED -> backOff();
            case SEQUENCE_GAP, NOT_OPEN, UNKNOWN_RESOURCE -> {
                backOff();
                askAgain();
            }
            default -> {
                refuse(refusal, sequenceExpected);
                if (refusal == Verdict.UNSUPPORTED) {
                    offsets.forget();
                }
                if (refusal == Verdict.PAYLOAD_MISMATCH || refusal == Verdict.UNSUPPORTED) {
                    askAgain();
                }
                if (isTrimRepeatDue()) {
                    backOff();
                }
            }
        }
    }

    /** Refuses the oldest unsettled entry. A trim leaves no gap in the sequences, so only a write takes the rest along. */
    private void refuse(final Verdict refusal, final long sequenceExpected) {
        hasRefusal = true;
        if (window.isTrimNext()) {
            settleTrim(isTrimInDoubt() ? WriteOutcome.IN_DOUBT : WriteOutcome.REFUSED, refusal, sequenceExpected);
        } else if (window.unsettled() > 0) {
            sequenceNext = window.unsettledSequence();
            window.refuseAll(refusal, sequenceExpected);
            hasSettled = true;
            notifyObserver();
        }
    }

    private void stop(final StopReason reason, final Verdict refusal, final long byToken, final long byClient) {
        if (group != null && life.isActive()) {
            group.onStopped();
        }
        life.stop(reason, refusal, byToken, byClient);
        life.recordInDoubt(window, sequenceAcknowledged());
        responsesToSkip += sentInSession == sessionNumber ? window.inFlight() : 0;
        if (window.inFlight() == 0 && window.unsettled() > 0) {
            // None of them is at the gateway, so their sequences are free again.
            sequenceNext = window.unsettledSequence();
        }
        if (trims != null) {
            trims.abandon();
            if (trims.isInDoubt() && reason != StopReason.TIMED_OUT) {
                window.settle(WriteOutcome.IN_DOUBT, refusal, byToken, byClient, 0);
            }
            trims.onSettled();
        }
        window.settleStopped(reason, refusal, byToken, byClient);
        abandonOpen();
        isReopening = false;
        notifyObserver();
    }

    private void notifyObserver() {
        if (observer != null) {
            observer.run();
        }
    }

    private void wake() {
        if (!isInBusyQueue && group != null) {
            group.wake(this);
        }
    }

    /** Whether a duty cycle has nothing to do until the next offer or the end of the session. */
    boolean isIdle() {
        final boolean hasWork = window.unsettled() > 0 || responsesToSkip > 0 || isTrimRepeatDue();
        return !life.isActive() || life.state() == WriterState.OPEN && !hasWork;
    }

    /** {@return whether it has a request on its first attempt, which any progress of the session brings closer} */
    public boolean isAwaitingTurn() {
        return !isRetrying && !isIdle();
    }

    /** Whether all that the writer needs is to send an open. A first open also needs its timeout during an outage. */
    boolean onlyNeedsOpen(final SessionPort port) {
        final boolean mayWait = life.state() == WriterState.RESUMING
                || life.state() == WriterState.OPENING && port.number() != SessionPort.NONE;
        return mayWait && openId == 0 && window.unsettled() == 0 && responsesToSkip == 0 && !isReopening;
    }

    /** Whether the writer has writes, expects no response, and could send if the session had room. */
    boolean onlyNeedsRoom(final SessionPort port) {
        final boolean expectsResponse =
                openId != 0 || responsesToSkip > 0 || window.inFlight() > 0 && sessionNumber != SessionPort.NONE;
        return life.isActive()
                && window.unsettled() > 0
                && !expectsResponse
                && !isTrimInFlight()
                && port.number() != SessionPort.NONE
                && !isBackingOff();
    }

    /** {@return whether the writer has stopped or is closed, and expects no more responses} */
    public boolean isOver() {
        return !life.isActive() && (window.inFlight() == 0 || life.opened() == null) && responsesToSkip == 0;
    }

    /** Uses a renewed grant, whose seal may be new, for later opens. The grant of another lease is ignored. */
    public void onRenewed(final Grant renewed) {
        grant = grant.renewedBy(renewed);
    }

    /** {@return the grant, as last renewed} */
    public Grant grant() {
        return grant;
    }

    /** {@return the lifecycle state} */
    public WriterLife life() {
        return life;
    }

    /** {@return the sequence of the next write, from 1} */
    public long sequenceNext() {
        return sequenceNext;
    }

    /** {@return the last acknowledged sequence under this token, or 0} */
    public long sequenceAcknowledged() {
        return validator.sequenceAcknowledged();
    }

    /** {@return the offset after the last acknowledged record, or -1 if the gateway has reported no offsets} */
    public long offsetNext() {
        return offsets.next(sequenceAcknowledged());
    }

    /** {@return where the resource ended at the last open, or null if the gateway has reported no offsets} */
    public ResourceTail tail() {
        if (!offsets.areKnown()) {
            return null;
        }
        final long next = offsets.nextAtOpen();
        final Opened opened = life.opened();
        return new ResourceTail(
                life.identity(), next, next == 0 ? 0 : opened.lastGeneration(), next == 0 ? 0 : opened.lastPosition());
    }

    /** {@return the queue, from whose head the owner takes outcomes} With a pool, an offer may replace it. */
    public WriteWindow window() {
        return window;
    }
}
