package io.fencegate.verification.checker.record;

import io.fencegate.core.grant.Token;
import io.fencegate.verification.checker.fact.Call;
import io.fencegate.verification.checker.fact.Checker;
import io.fencegate.verification.checker.fact.Findings;
import io.fencegate.verification.checker.fact.HistoryScope;
import io.fencegate.verification.checker.fact.Property;
import io.fencegate.verification.history.Event;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks S3 from the responses: once one has reported a fence, no later request with a lower token is accepted.
 *
 * <p>A success reports a durable fence. A refusal may report one that is not synced yet, and which a power loss may
 * erase. So a fence that only refusals have reported counts until the next power loss. It counts again only after a
 * response that cannot have been in flight during that loss. One thread.
 */
public final class ReportedFences implements Checker {
    private record Fence(long token, Event toldBy, long lossCount) {}

    /** What had been reported when a call began. */
    private record Before(Fence synced, Fence refused) {}

    /** The calls of one actor. */
    private static final class Actor {
        private int open;
        private long lossSeen;
        private boolean isLate;
    }

    private final Map<String, Fence> synced = new HashMap<>();
    private final Map<String, Fence> refused = new HashMap<>();
    private final Map<String, Long> tokenSynced = new HashMap<>();
    private final Map<Call, Before> before = new HashMap<>();
    private final Map<String, Actor> actors = new HashMap<>();
    private final HistoryScope scope;
    private final Findings findings;
    private long lossCount;
    private long directoryLostAt = -1;

    /** Creates a checker that adds to the findings. */
    public ReportedFences(final HistoryScope scope, final Findings findings) {
        this.scope = scope;
        this.findings = findings;
    }

    @Override
    public void onObserved(final Event event, final long index) {
        if (scope.isPowerLoss(event)) {
            lossCount++;
        }
        if (scope.isDirectoryLoss(event)) {
            // The operator's floor holds what was on disk.
            directoryLostAt = index;
            refused.clear();
            tokenSynced.clear();
        }
        switch (event.kind()) {
            case FENCE_SYNCED, OPEN_ANSWERED -> tokenSynced.merge(event.resource(), event.token(), Math::max);
            default -> {
                // Not about a fence on disk.
            }
        }
    }

    @Override
    public void onCalled(final Call call) {
        final Event called = call.called();
        final Actor actor = actorOf(called);
        actor.open++;
        switch (called.kind()) {
            case OPEN_CALLED, WRITE_CALLED ->
                before.put(call, new Before(synced.get(called.resource()), refused.get(called.resource())));
            default -> {
                // Raises no fence and writes nothing.
            }
        }
    }

    @Override
    public void onEnded(final Call call, final Event end, final long index) {
        final Actor actor = actorOf(end);
        actor.open--;
        final Before told = before.remove(call);
        if (call.index() < directoryLostAt) {
            return;
        }
        if (told != null && (Ends.isAcknowledged(end) || Ends.isOpened(end))) {
            judge(call, end, told);
        }
        remember(call, end, !actor.isLate && lossCount == actor.lossSeen);
    }

    /** An actor's first event after a power loss shows whether it had a call in flight. */
    private Actor actorOf(final Event event) {
        final Actor actor = actors.computeIfAbsent(event.actor(), name -> new Actor());
        if (actor.lossSeen < lossCount) {
            actor.lossSeen = lossCount;
            actor.isLate = actor.open > 0;
        }
        return actor;
    }

    private void judge(final Call call, final Event end, final Before told) {
        final Event called = call.called();
        final Fence refusal = told.refused != null && stands(called.resource(), told.refused) ? told.refused : null;
        final Fence fence = higher(told.synced, refusal);
        findings.check(
                Property.S3,
                fence == null || called.token() >= fence.token,
                () -> "an answer told of a fence, and a lower token was accepted later: resource=" + called.resource()
                        + (fence == null ? "" : " fence=" + Token.describe(fence.token)) + " token="
                        + Token.describe(called.token()),
                fence == null ? null : fence.toldBy,
                called,
                end);
    }

    private boolean stands(final String resource, final Fence refusal) {
        return refusal.lossCount == lossCount || refusal.token <= tokenSynced.getOrDefault(resource, 0L);
    }

    private static Fence higher(final Fence one, final Fence other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return one.token >= other.token ? one : other;
    }

    private void remember(final Call call, final Event end, final boolean isTimely) {
        final String resource = call.called().resource();
        if (Ends.isOpened(end) || Ends.isAcknowledged(end)) {
            remember(synced, resource, new Fence(call.called().token(), end, 0));
        } else if (Ends.isFound(end)) {
            remember(synced, resource, new Fence(end.token(), end, 0));
        }
        if (end.fence() != 0 && isTimely) {
            final Fence earlier = refused.get(resource);
            if (earlier != null && !stands(resource, earlier)) {
                refused.remove(resource);
            }
            remember(refused, resource, new Fence(end.fence(), end, lossCount));
        }
    }

    private static void remember(final Map<String, Fence> fences, final String resource, final Fence fence) {
        fences.merge(resource, fence, (old, young) -> young.token > old.token ? young : old);
    }
}
