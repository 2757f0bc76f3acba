package io.fencegate.verification.simulator.sequencer;

import io.fencegate.codecs.wire.FloorRaisedDecoder;
import io.fencegate.codecs.wire.GrantedDecoder;
import io.fencegate.codecs.wire.LeaseEventDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.RaiseFloorDecoder;
import io.fencegate.codecs.wire.ReleaseLaterDecoder;
import io.fencegate.codecs.wire.ReleasedDecoder;
import io.fencegate.codecs.wire.RenewDecoder;
import io.fencegate.codecs.wire.RenewedDecoder;
import io.fencegate.codecs.wire.RevokedDecoder;
import io.fencegate.codecs.wire.StandingDecoder;
import io.fencegate.codecs.wire.WatchEncoder;
import io.fencegate.codecs.wire.WatchingDecoder;
import io.fencegate.core.grant.LeaseEventKind;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.TokenClock;
import io.fencegate.core.lease.order.TokenSequence;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.History;
import io.fencegate.verification.simulator.environment.FaultCounters;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.Scheduler;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes down every grant that the sequencer decides, whether its holder ever learns of it or not: a client without an
 * address that watches everything, from the first entry of every term, and reads all answers along. What that first entry
 * itself brings about (leases that are over end, and waiters get them) happens before it watches: of leases from before it is
 * only seen that they are somebody else's, until they are renewed.
 *
 * <p>One thread.
 */
final class Auditor {
    private static final String UNSEEN = "UNSEEN";
    /** Its session at the sequencer. */
    static final long SESSION = Long.MAX_VALUE;

    static final long CLIENT = 0x4155_4449_544F_5221L;

    private final Route route = new Route(null, 0);
    private final byte[] watch;
    private final History history;
    private final Scheduler scheduler;
    private final FaultCounters counters;
    private final Set<String> issued = new HashSet<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GrantedDecoder granted = new GrantedDecoder();
    private final RenewedDecoder renewed = new RenewedDecoder();
    private final RenewDecoder renew = new RenewDecoder();
    private final ReleaseLaterDecoder releaseLater = new ReleaseLaterDecoder();
    private final RevokedDecoder revoked = new RevokedDecoder();
    private final LeaseEventDecoder event = new LeaseEventDecoder();
    private final WatchingDecoder watching = new WatchingDecoder();
    private final Map<String, Event> leases = new HashMap<>();
    private final Set<Event> doubted = new HashSet<>();
    private final FloorRaisedDecoder floorRaised = new FloorRaisedDecoder();
    private final RaiseFloorDecoder raiseFloor = new RaiseFloorDecoder();
    private final StandingDecoder standing = new StandingDecoder();
    private final TreeMap<Integer, Long> floors = new TreeMap<>();
    private final LeaseTimes times = new LeaseTimes();
    private final LateRepeats repeats;
    private int audited;
    private int watchPosition;
    private long tokenHighest;

    Auditor(final History history, final Scheduler scheduler, final FaultCounters counters, final long answersKeptMs) {
        repeats = new LateRepeats(history, answersKeptMs);
        this.counters = counters;
        this.history = history;
        this.scheduler = scheduler;
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final int length = new WatchEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
                .clientId(CLIENT)
                .requestId(1)
                .prefix("")
                .encodedLength();
        watch = new byte[MessageHeaderEncoder.ENCODED_LENGTH + length];
        buffer.getBytes(0, watch);
    }

    /** A term begins: watches anew, before anybody else speaks. */
    void begin(final List<LogEntry> log, final long term, final long timestamp) {
        log.add(new LogEntry(LogEntry.Kind.OPEN, term, timestamp, SESSION, null, route));
        log.add(new LogEntry(LogEntry.Kind.MESSAGE, term, timestamp, SESSION, watch, null));
    }

    /** The first commands are done from now on: watches before anybody else speaks. */
    void onFounded(final List<LogEntry> log, final LogEntry founding) {
        log.add(new LogEntry(LogEntry.Kind.MESSAGE, founding.term(), founding.timestamp(), SESSION, watch, null));
    }

    void onNewLife() {
        audited = 0;
        tokenHighest = 0;
        issued.clear();
        floors.clear();
        leases.clear();
        doubted.clear();
        times.forgetAfter(0);
    }

    /** The next log begins at position 0, with the same leases and floor. */
    void onContinued() {
        audited = 0;
        if (!floors.isEmpty()) {
            final long offset = floors.lastEntry().getValue();
            floors.clear();
            floors.put(0, offset);
        }
        times.onContinued();
    }

    /** Behind this many entries, other ones will stand. Returns whether the floor was raised by one of those. */
    boolean forgetAfter(final int kept) {
        final SortedMap<Integer, Long> lost = floors.tailMap(kept, false);
        final boolean isFloorLost = !lost.isEmpty();
        lost.clear();
        audited = Math.min(audited, kept);
        times.forgetAfter(kept);
        return isFloorLost;
    }

    /**
     * A node is about to apply an entry. A snapshot has no watches, so a node that started from one after this client's
     * watch reports no renewals and no ends of leases. It can be the first to apply the rest of a term, once it is elected.
     *
     * @param restored the position of the snapshot that the node started from, or 0
     */
    void onDelivered(final int position, final LogEntry entry, final int restored) {
        final boolean isWatchMissing = restored > 0 && restored >= watchPosition;
        times.onDelivered(position, entry, isWatchMissing);
        if (position <= audited) {
            return;
        }
        repeats.onEntry(entry, times.logTimeMs(), scheduler.nowNs());
        if (entry.number() == SESSION) {
            watchPosition = position;
        } else if (isWatchMissing) {
            doubted.addAll(leases.values());
        }
    }

    void onApplied(final int position, final LogEntry entry) {
        if (position > audited && entry.kind() == LogEntry.Kind.TERM) {
            doubted.addAll(leases.values());
        }
        audited = Math.max(audited, position);
    }

    /** The service says something while it applies the entry at this position, maybe for the first time. */
    void onEgress(final int position, final LogEntry entry, final byte[] message) {
        if (position <= audited) {
            return;
        }
        final UnsafeBuffer buffer = new UnsafeBuffer(message);
        header.wrap(buffer, 0);
        switch (header.templateId()) {
            case GrantedDecoder.TEMPLATE_ID -> {
                granted.wrapAndApplyHeader(buffer, 0, header);
                final String resource = granted.resource();
                issued(granted.token(), granted.clientId(), resource, "");
                times.onConfirmed(resource, granted.token(), granted.remainingMs());
            }
            case RenewedDecoder.TEMPLATE_ID -> {
                renewed.wrapAndApplyHeader(buffer, 0, header);
                renew.wrapAndApplyHeader(new UnsafeBuffer(entry.message()), 0, header);
                times.onConfirmed(renew.resource(), renewed.token(), renewed.remainingMs());
            }
            case ReleasedDecoder.TEMPLATE_ID -> onReleased(new UnsafeBuffer(entry.message()));
            case RevokedDecoder.TEMPLATE_ID -> {
                revoked.wrapAndApplyHeader(buffer, 0, header);
                issued(revoked.token(), revoked.clientId(), revoked.resource(), LeaseVerdict.REVOKED.name());
            }
            case FloorRaisedDecoder.TEMPLATE_ID -> {
                floorRaised.wrapAndApplyHeader(buffer, 0, header);
                raiseFloor.wrapAndApplyHeader(new UnsafeBuffer(entry.message()), 0, header);
                final long token = raiseFloor.token();
                raised(position, token < TokenClock.START ? floorRaised.termOffset() : leadOf(token, entry) + 1, token);
            }
            case StandingDecoder.TEMPLATE_ID -> {
                final long token =
                        standing.wrapAndApplyHeader(buffer, 0, header).token();
                if (Token.term(token) > entry.term()) {
                    raised(position, leadOf(token, entry), token - 1);
                }
            }
            case LeaseEventDecoder.TEMPLATE_ID -> {
                event.wrapAndApplyHeader(buffer, 0, header);
                onLeaseEvent(event.token(), event.holder(), event.kind(), event.resource(), event.remainingMs());
            }
            case WatchingDecoder.TEMPLATE_ID -> {
                watching.wrapAndApplyHeader(buffer, 0, header);
                if (watching.clientId() == CLIENT) {
                    times.onWatching();
                }
            }
            default -> {
                // Says nothing of a grant.
            }
        }
    }

    private void onReleased(final UnsafeBuffer command) {
        if (header.wrap(command, 0).templateId() == ReleaseLaterDecoder.TEMPLATE_ID) {
            releaseLater.wrapAndApplyHeader(command, 0, header);
            times.onReleasedLater(releaseLater.resource(), releaseLater.token(), releaseLater.delayMs());
        }
    }

    /** Returns a measure of all raises up to a token, which no election changes. */
    private static long leadOf(final long token, final LogEntry entry) {
        return token < TokenClock.START
                ? Token.term(token) - entry.term()
                : (token >>> TokenSequence.ROUND_SHIFT) - entry.term() * TokenSequence.ROUNDS_PER_TERM;
    }

    /** Said again, it is nothing new. */
    private void raised(final int position, final long lead, final long token) {
        if (!floors.isEmpty() && floors.lastEntry().getValue() >= lead) {
            return;
        }
        floors.put(position, lead);
        counters.count(FaultKind.FLOOR_RAISED);
        history.add(
                Event.at(scheduler.nowNs(), "sequencer", EventKind.FLOOR_RAISED).token(token));
    }

    private void onLeaseEvent(
            final long token, final long holder, final int code, final String resource, final long remainingMs) {
        final LeaseEventKind kind = LeaseEventKind.ofCode(code);
        // Whatever happens to a lease, it was granted before, seen or not.
        issued(token, holder, resource, "");
        switch (kind) {
            case GRANTED, RENEWED -> times.onRuns(resource, token, remainingMs);
            default -> times.onEnded(resource, token, kind);
        }
        switch (kind) {
            case RELEASED, EXPIRED, REVOKED -> ended(token, holder, resource, kind.name());
            case GRANTED -> {
                // That is all.
            }
            case RENEWED -> doubted.removeIf(lease -> lease.token() == token);
            default -> throw new IllegalStateException("kind=" + kind);
        }
    }

    /** Returns the highest token that it has seen since the sequencer was created or put back, or 0. */
    long tokenHighest() {
        return tokenHighest;
    }

    /** What is reckoned of the time that leases last. */
    LeaseTimes times() {
        return times;
    }

    private void issued(final long token, final long clientId, final String resource, final String word) {
        if (!issued.add(token + " " + clientId + " " + resource)) {
            return;
        }
        tokenHighest = Math.max(tokenHighest, token);
        final Event before = leases.get(resource);
        if (before != null && doubted.contains(before) && word.isEmpty()) {
            ended(before.token(), before.clientId(), resource, UNSEEN);
        }
        final Event grant = Event.at(scheduler.nowNs(), "sequencer", EventKind.ISSUED)
                .resource(resource)
                .clientId(clientId)
                .token(token)
                .word(word)
                .build();
        history.add(grant);
        if (word.isEmpty()) {
            leases.put(resource, grant);
        }
    }

    private void ended(final long token, final long holder, final String resource, final String word) {
        final Event lease = leases.remove(resource);
        if (lease != null && lease.token() != token) {
            // Of the one before, neither its end was seen nor that somebody else got it.
            write(lease.token(), lease.clientId(), resource, UNSEEN);
        }
        doubted.remove(lease);
        write(token, holder, resource, word);
    }

    private void write(final long token, final long holder, final String resource, final String word) {
        history.add(Event.at(scheduler.nowNs(), "sequencer", EventKind.LEASE_ENDED)
                .resource(resource)
                .clientId(holder)
                .token(token)
                .word(word));
    }
}
