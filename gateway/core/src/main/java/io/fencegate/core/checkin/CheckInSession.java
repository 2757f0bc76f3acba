package io.fencegate.core.checkin;

import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.Report;
import io.fencegate.core.registry.Stamp;
import io.fencegate.core.registry.Standing;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The check-ins of one run of a server. It first compares the directory with the registry, and then reports with a new
 * stamp whenever the journal has grown. A stamp is on disk before it is sent, so power loss never looks like a rollback.
 *
 * <p>The caller sends one {@link #request} at a time, and passes on only that request's response. It may drop a request
 * and take a new one at any time.
 *
 * <p>Deterministic; not thread-safe.
 */
public final class CheckInSession {
    /** The shortest time between two reports of progress. */
    public static final long REPORT_INTERVAL_MS = 1000;

    /** An idle server checks in this often, to find out that it was replaced. */
    public static final long IDLE_INTERVAL_MS = 2000;

    private static final long WAITING_INTERVAL_MS = 250;
    private static final long NO_POSITION = -1;

    private final Server server;
    private final Directory directory;
    private final LongSupplier nonces;
    private final SilenceWatch silence = new SilenceWatch();

    private Phase phase = Phase.LOOKING;
    private CheckInState state;
    private CheckInState stored;
    private JournalEntry journal;
    private Standing standing;
    private CheckIn sent;
    private Stamp expected = Stamp.NONE;
    private boolean replaces;
    private boolean hasReported;
    private long positionStamped = NO_POSITION;
    private long tokenRaise;
    private long respondedMs;

    /** Where the server is in its check-ins. */
    public enum Phase {
        /** It has no response yet. */
        LOOKING,
        /** It waits to see whether another copy is serving. */
        WAITING,
        /** It may serve, but the registry has no stamp of this run yet. */
        ACCEPTED,
        /** The registry has its progress. */
        REPORTING,
        /** It must not serve. This is final. */
        REFUSED
    }

    /** The server's directory. */
    public interface Directory {
        /** Stores the state atomically and durably. Returns false if that failed, and either state may be there. */
        boolean trySave(CheckInState state);

        /** Returns the journal's highest fence, including reclaimed ones, or 0. */
        long fenceHighest();
    }

    /** {@code state} is what the directory holds, and {@code nonces} returns random numbers. */
    public CheckInSession(
            final Server server, final CheckInState state, final Directory directory, final LongSupplier nonces) {
        this.server = server;
        this.state = state;
        this.directory = directory;
        this.nonces = nonces;
        stored = state;
        journal = CheckInRules.entryOf(server, state, null);
    }

    /** Returns the phase. */
    public Phase phase() {
        return phase;
    }

    /**
     * Returns why the server must not serve, or null. Before a response that is the stored refusal, which holds unless
     * the sequencer lifts it.
     */
    public Refusal refusal() {
        return state.refusalAt(journal.floor());
    }

    /** Returns the last response, or null. */
    public Standing standing() {
        return standing;
    }

    /** Returns whether the registry has a stamp that was stored at or after this position of the journal. */
    public boolean hasReported(final long position) {
        return phase == Phase.REPORTING
                && position == positionStamped
                && state.pending().isNone();
    }

    /** Returns whether it is time for the next request. {@code nowMs} is monotonic. */
    public boolean isDue(final long nowMs, final long position) {
        final long elapsedMs = nowMs - respondedMs;
        return switch (phase) {
            case LOOKING, ACCEPTED -> true;
            case WAITING -> elapsedMs >= WAITING_INTERVAL_MS;
            case REPORTING -> elapsedMs >= (hasReported(position) ? IDLE_INTERVAL_MS : REPORT_INTERVAL_MS);
            case REFUSED -> false;
        };
    }

    /**
     * Returns the next request. In the first two phases it changes nothing, and needs no position.
     *
     * @param position of the journal's last record, read before this call
     * @param isStopping whether the server has stopped serving
     */
    public CheckIn request(final long position, final boolean isStopping) {
        if (phase != Phase.ACCEPTED && phase != Phase.REPORTING) {
            sent = CheckIn.look(journal);
            return sent;
        }
        if (state.pending().isNone() && position != positionStamped) {
            stamp(position);
        }
        final long tokenHighest = Math.max(directory.fenceHighest(), server.storedFloor() - 1);
        sent = new CheckIn(
                replaces ? CheckIn.Kind.REPLACE : CheckIn.Kind.REPORT,
                journal,
                server.member(),
                expected,
                state.pending().isNone() ? expected : state.pending(),
                server.place(),
                position,
                tokenHighest,
                Math.max(tokenHighest, tokenRaise),
                isStopping);
        return sent;
    }

    /** Takes the response to the last request. */
    public void onResponse(final Standing response, final long nowMs) {
        standing = response;
        respondedMs = nowMs;
        final boolean mustRaise = tokenRaise == 0 && hasGoneBack(response);
        if (mustRaise) {
            tokenRaise = TokenFloors.endOfStep(state.tokenKnown());
        } else if (response.token() > tokenRaise) {
            tokenRaise = 0;
        }
        if (sent.isReport() && !response.outcome().isRefusal()) {
            onReported();
        } else {
            decide(nowMs);
        }
    }

    /** The lost tokens of clients that only take locks are known to no gateway, so this leaves a gap. */
    private boolean hasGoneBack(final Standing response) {
        return response.token() < state.tokenKnown()
                || state.isOf(journal)
                        && !state.confirmed().isNone()
                        && !response.progress().hasReports();
    }

    private void stamp(final long position) {
        final long count = Math.max(state.confirmed().count(), expected.count()) + 1;
        final CheckInState stamped = state.withStamps(state.confirmed(), new Stamp(count, nonces.getAsLong()));
        if (trySave(stamped)) {
            state = stamped;
            positionStamped = position;
        }
    }

    private void onReported() {
        final boolean isInherited =
                positionStamped == NO_POSITION && !state.pending().isNone();
        expected = sent.next();
        replaces = false;
        state = state.with(Intent.NONE).knowing(standing.token());
        if (!state.pending().isNone()) {
            state = state.withStamps(expected, Stamp.NONE);
        }
        phase = isInherited ? Phase.ACCEPTED : Phase.REPORTING;
        // Otherwise the next stamp's sync stores it.
        if (!hasReported || sent.isStopping() || TokenFloors.isLaterTerm(state.tokenKnown(), stored.tokenKnown())) {
            hasReported = state.equals(stored) || trySave(state);
        }
    }

    private void decide(final long nowMs) {
        if (CheckInRules.hasLostFirstReport(server, state, standing)) {
            // It continues as a member that has never checked in.
            state = state.withoutJournal();
            journal = CheckInRules.entryOf(server, state, null);
        }
        final Decision decision = CheckInRules.decide(server, state, standing, directory::fenceHighest);
        if (decision instanceof Decision.Refused refused) {
            refuse(refused.refusal());
            return;
        }
        final Decision.Accepted accepted = (Decision.Accepted) decision;
        final List<Report> reports = standing.progress().reports();
        final boolean isPeer = !accepted.replaces() && isOfRegisteredCluster(accepted.journal());
        final List<Report> displaced = isPeer ? List.of(reports.get(server.member())) : reports;
        final SilenceWatch.Finding finding = accepted.needsSilence() && !hasReported
                ? silence.observe(displaced, server.place(), standing, nowMs)
                : SilenceWatch.Finding.SILENT;
        if (finding == SilenceWatch.Finding.SERVING) {
            refuse(CheckInRules.refusalOf(Objection.IN_USE, accepted.journal(), standing));
        } else if (finding == SilenceWatch.Finding.UNDECIDED) {
            phase = Phase.WAITING;
        } else {
            accept(accepted);
        }
    }

    /** Members may list their addresses differently, as while they are restarted in turn with a new list. */
    private boolean isOfRegisteredCluster(final JournalEntry own) {
        final JournalEntry known = standing.known();
        return known != null
                && (own.isSameCluster(known) || server.role() == Server.Role.MEMBER && known.isReplicated());
    }

    private void accept(final Decision.Accepted accepted) {
        phase = Phase.ACCEPTED;
        journal = accepted.journal();
        replaces = accepted.replaces();
        expected = replaces
                ? Stamp.NONE
                : standing.progress().reports().get(server.member()).stamp();
        state = accepted.state();
        positionStamped = NO_POSITION;
        if (stored.refusal() != null) {
            trySave(state);
        }
    }

    /** Stores how high tokens have been, so that the next floor lifts the refusal even if the sequencer goes back. */
    private void refuse(final Refusal refusal) {
        phase = Phase.REFUSED;
        state = state.refused(refusal).knowing(Math.max(standing.token(), refusal.floorRequired()));
        if (state.intent() == Intent.INTACT) {
            state = state.with(Intent.NONE);
        }
        if (!state.equals(stored)) {
            trySave(state);
        }
    }

    private boolean trySave(final CheckInState changed) {
        final boolean isSaved = directory.trySave(changed);
        if (isSaved) {
            stored = changed;
        }
        return isSaved;
    }
}
