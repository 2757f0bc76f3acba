package io.fencegate.verification.checker.record;

import io.fencegate.verification.checker.fact.Call;
import io.fencegate.verification.checker.fact.Checker;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.HistoryScope;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks S4 and S5 for a history that has the calls of every client and the whole journal. Each stored write was sent, a
 * writer's acknowledgements come in the journal's order, and each acknowledged fence is stored. Only a loss that the
 * durability allows may replace a fence with a token floor above it. One thread.
 */
public final class CompleteJournal implements Checker {
    private final Set<Write> sent = new HashSet<>();
    private final Set<String> withSnapshots = new HashSet<>();
    private final Map<Writer, Event> acknowledged = new HashMap<>();
    private final Map<String, Long> fences = new HashMap<>();
    private final List<Event> opens = new ArrayList<>();
    private final HistoryScope scope;
    private final Findings findings;
    private boolean mayHaveLostFences;
    private long floor;

    private record Write(String resource, long token, long sequence, int crc) {
        Write(final Event event) {
            this(event.resource(), event.token(), event.sequence(), event.crc());
        }
    }

    private record Writer(String actor, String resource, long token) {}

    /** Creates a checker that adds to the findings. */
    public CompleteJournal(final HistoryScope scope, final Findings findings) {
        this.scope = scope;
        this.findings = findings;
    }

    @Override
    public void onCalled(final Call call) {
        if (call.called().kind() == EventKind.WRITE_CALLED) {
            sent.add(new Write(call.called()));
        }
    }

    @Override
    public void onEnded(final Call call, final Event end, final long index) {
        final Event called = call.called();
        if (Ends.isOpened(end)) {
            opens.add(called);
        } else if (Ends.isAcknowledged(end)) {
            final Event before =
                    acknowledged.put(new Writer(called.actor(), called.resource(), called.token()), called);
            findings.check(
                    Property.S4,
                    before == null || before.sequence() < called.sequence(),
                    () -> "a writer's acknowledgements are not in the journal's order: resource=" + called.resource(),
                    before,
                    called);
        }
    }

    @Override
    public void onObserved(final Event event, final long index) {
        mayHaveLostFences |= scope.mayLoseWrites(event);
        switch (event.kind()) {
            case STATE_BUILT -> withSnapshots.add(event.resource());
            case JOURNALED_FLOOR -> floor = event.token();
            case JOURNALED_FENCE -> fences.merge(event.resource(), event.token(), Math::max);
            case JOURNALED_WRITE -> onStored(event);
            default -> {
                // Not about the journal's contents.
            }
        }
    }

    /** The library writes a standby's snapshots, so their chunks have no calls. */
    private void onStored(final Event write) {
        final boolean isSnapshot = write.word().equals(Words.CHUNK) && withSnapshots.contains(write.resource());
        findings.check(
                Property.S5,
                isSnapshot || sent.contains(new Write(write)),
                () -> "the journal holds a write that nobody sent: resource=" + write.resource(),
                write);
    }

    @Override
    public void onFinished() {
        for (final Event open : opens) {
            findings.check(
                    Property.S5,
                    fences.getOrDefault(open.resource(), 0L) >= open.token()
                            || mayHaveLostFences && open.token() < floor,
                    () -> "an acknowledged fence is lost: resource=" + open.resource(),
                    open);
        }
    }
}
