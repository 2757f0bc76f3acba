package io.fencegate.storage.eventloop;

import io.aeron.Aeron;
import io.fencegate.core.access.Principal;
import io.fencegate.core.fence.FenceTable;
import io.fencegate.core.fence.FenceUsage;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.durability.CheckpointCounters;
import io.fencegate.storage.durability.JournalCounters;
import io.fencegate.storage.flow.EventLoopCounters;
import io.fencegate.storage.flow.RefusedRequest;
import io.fencegate.storage.transport.CounterAllocator;
import java.util.EnumMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.SystemUtil;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * The gateway's counters, in Aeron's counters file, where any process on the host can read them.
 *
 * <p>Each counter has a single writer, and any thread may read it. The writer is the event loop, except for the
 * counters of the journal, checkpoints, keys, replays, refused logins and rejected clients, which their agents write.
 */
public final class GatewayCounters implements CheckpointCounters, EventLoopCounters, JournalCounters {
    private final Map<GatewayCounter, AtomicCounter> counters = new EnumMap<>(GatewayCounter.class);
    private final Map<GatewayCounter, AtomicCounter[]> countersByVerdict = new EnumMap<>(GatewayCounter.class);
    private final AtomicCounter[] responses;
    private final AtomicCounter payloadBytes;
    private final AtomicCounter cycleLongest;
    private final WriteTimes writeTimes;
    private final RefusalLog refusalLog = new RefusalLog();
    private final CapacityLog capacityLog = new CapacityLog(this);

    /** Allocates the counters in the media driver's file. Call it before the agents start. */
    public GatewayCounters(final Aeron aeron) {
        this(new CounterAllocator(aeron)::addCounter);
    }

    /** Allocates the counters. Call it before the agents start. */
    public GatewayCounters(final CounterSource source) {
        for (final GatewayCounter counter : GatewayCounter.values()) {
            if (counter.verdicts().isEmpty()) {
                counters.put(counter, source.addCounter(counter.typeId(), counter.label("")));
            } else {
                countersByVerdict.put(counter, byVerdict(counter, source));
            }
        }
        responses = countersByVerdict.get(GatewayCounter.RESPONSES);
        payloadBytes = counters.get(GatewayCounter.PAYLOAD_BYTES);
        cycleLongest = counters.get(GatewayCounter.TURN_LONGEST);
        writeTimes = new WriteTimes(source);
        set(GatewayCounter.PID, SystemUtil.getPid());
        heartbeat(System.currentTimeMillis());
    }

    /** Returns counters indexed by verdict code. */
    private static AtomicCounter[] byVerdict(final GatewayCounter counter, final CounterSource source) {
        final int codeHighest =
                counter.verdicts().stream().mapToInt(Verdict::code).max().orElseThrow();
        final AtomicCounter[] members = new AtomicCounter[codeHighest + 1];
        for (final Verdict verdict : counter.verdicts()) {
            members[verdict.code()] = source.addCounter(counter.typeId(), counter.label(verdict.name()));
        }
        return members;
    }

    /** Returns the number of responses with this verdict since the start. */
    public long responses(final Verdict verdict) {
        return get(GatewayCounter.RESPONSES, verdict);
    }

    /** Like {@link #responses(Verdict)} for accepted opens, but cheap enough for each duty cycle. The event loop's thread. */
    long opens() {
        return responses[Verdict.OPENED.code()].getPlain();
    }

    /** Returns the value of a counter that has no verdicts. */
    public long get(final GatewayCounter counter) {
        return counters.get(counter).get();
    }

    /** Returns a counter's value for one of its verdicts. */
    public long get(final GatewayCounter counter, final Verdict verdict) {
        return countersByVerdict.get(counter)[verdict.code()].get();
    }

    /** Counts a journal sync. The sync agent's thread. */
    public void countSync() {
        count(GatewayCounter.SYNCS);
    }

    @Override
    public void journal(
            final long positionLast,
            final long positionSynced,
            final int segmentWritten,
            final long reserveLength,
            final boolean isDiskFull) {
        set(GatewayCounter.JOURNAL_POSITION, positionLast);
        set(GatewayCounter.JOURNAL_SYNCED, positionSynced);
        set(GatewayCounter.JOURNAL_SEGMENT, segmentWritten);
        set(GatewayCounter.JOURNAL_RESERVE, reserveLength);
        set(GatewayCounter.DISK_FULL, isDiskFull ? 1 : 0);
    }

    /** Counts a reload that yielded no key. The key agent's thread. */
    public void countKeyFailure() {
        count(GatewayCounter.KEY_FAILURES);
    }

    @Override
    public void kept(final long keptLength, final long retainedLength) {
        set(GatewayCounter.KEPT_BYTES, keptLength);
        set(GatewayCounter.RETAIN_BYTES, retainedLength);
    }

    @Override
    public void countMissedCheckpoint() {
        count(GatewayCounter.CHECKPOINTS_MISSED);
    }

    /** Sets the number of replays in progress. The replay agent's thread. */
    public void replays(final int count) {
        set(GatewayCounter.REPLAYS, count);
    }

    /** Sets the limits on the kinds of reader. Call it before the replay agent starts. */
    public void readersMax(final int boundedReplays, final int others) {
        set(GatewayCounter.REPLAYS_BOUNDED_MAX, boundedReplays);
        set(GatewayCounter.READERS_MAX, others);
    }

    /** Sets a gauge of one kind of reader. The replay agent's thread. */
    public void readers(final GatewayCounter kind, final int count) {
        set(kind, count);
    }

    /** Counts a replay that was refused or ended early. The replay agent's thread. */
    public void countReplayRefused(final Verdict verdict) {
        count(GatewayCounter.REPLAYS_REFUSED, verdict);
    }

    /** Counts a client that was rejected before any request was read. The admission agent's thread. */
    public void countClientRefused(final Verdict verdict) {
        count(GatewayCounter.CLIENTS_REFUSED, verdict);
    }

    @Override
    public void count(final Verdict verdict) {
        responses[verdict.code()].incrementRelease();
    }

    @Override
    public void accepted(final int payloadLength) {
        payloadBytes.getAndAddRelease(payloadLength);
        writeTimes.onAccepted();
    }

    @Override
    public void onDutyCycle(final long nowNs, final long position, final long durablePosition) {
        writeTimes.onCycle(nowNs, position, durablePosition);
    }

    @Override
    public void sessions(final int count) {
        set(GatewayCounter.SESSIONS, count);
    }

    @Override
    public void countBackPressure() {
        count(GatewayCounter.BACK_PRESSURE);
    }

    @Override
    public void countBlocked() {
        count(GatewayCounter.SESSIONS_ENDED);
    }

    void state(final EventLoopState state) {
        set(GatewayCounter.STATE, state.code());
        writeTimes.clear();
    }

    /** Records the duration of a duty cycle that did work. */
    void onCycle(final long elapsedNs) {
        cycleLongest.proposeMaxRelease(elapsedNs);
        if (elapsedNs > GatewayCounter.LONG_CYCLE_NS) {
            count(GatewayCounter.TURNS_LONG);
        }
    }

    /** With {@code isReclaiming} false, every resource counts as one that cannot be reclaimed. */
    void fences(final FenceUsage usage, final boolean isReclaiming) {
        set(GatewayCounter.FENCES, isReclaiming ? usage.stored() : usage.resources());
        set(GatewayCounter.NAME_BYTES, isReclaiming ? usage.storedNameBytes() : usage.nameBytes());
        set(GatewayCounter.FENCES_MAX, usage.resourcesMax());
        set(GatewayCounter.NAME_BYTES_MAX, usage.nameBytesMax());
    }

    void relayedSessions(final int count, final long countMax) {
        set(GatewayCounter.SESSIONS_RELAYED, count);
        set(GatewayCounter.SESSIONS_RELAYED_MAX, countMax);
    }

    /** Counts a refused login. Unlike {@link #count(Verdict)}, any thread may call it. */
    public void countLoginRefused(final Verdict verdict) {
        responses[verdict.code()].increment();
    }

    /** Logs a login that has failed for good. Any thread may call it. */
    public void logLoginFailed(final Verdict verdict, final Principal claimed, final String address) {
        refusalLog.audit().onLoginRefused(System.currentTimeMillis(), verdict.name(), claimed, address, "gateway");
    }

    /** Any thread may call it. */
    @Override
    public void onReadNotAllowed(
            final Principal principal, final DirectBuffer name, final int offset, final int length) {
        refusalLog.audit().onNotAllowed(System.currentTimeMillis(), "read", principal, name, offset, length);
    }

    void sessionsMax(final int count) {
        set(GatewayCounter.SESSIONS_MAX, count);
    }

    private void count(final GatewayCounter counter, final Verdict verdict) {
        countersByVerdict.get(counter)[verdict.code()].incrementRelease();
    }

    private void count(final GatewayCounter counter) {
        counters.get(counter).incrementRelease();
    }

    private void set(final GatewayCounter counter, final long value) {
        counters.get(counter).setRelease(value);
    }

    void heartbeat(final long epochMs) {
        set(GatewayCounter.HEARTBEAT, epochMs);
        writeTimes.publish();
    }

    @Override
    public void onRefusalJournaled(final RefusedRequest refusal, final FenceTable fences) {
        refusalLog.offer(refusal, fences);
    }

    /**
     * Logs a refusal if one is pending, and warns of a table that fills up. Any thread but the event loop's.
     *
     * @param isClosing whether to ignore the rate limit
     */
    public void logRefusal(final boolean isClosing) {
        refusalLog.poll(isClosing);
        capacityLog.poll();
    }
}
