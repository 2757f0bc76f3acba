package io.fencegate.assembly.restore;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.session.lease.SequencerLimits;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.Right;
import io.fencegate.core.grant.LeaseLimit;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Sends saved access rules and limits to a sequencer in which they were never changed. Every change names the revision
 * that it has read, so a concurrent one is never overwritten.
 *
 * <p>Not thread-safe.
 */
public final class RulesChange {
    private final FencegateClient client;
    private final String principal;
    private final Consumer<String> notices;

    /** What happened to the access rules, or to the limits. */
    public enum Outcome {
        /** The backup has none. */
        NONE,
        /** The sequencer got the backup's. */
        RESTORED,
        /** The sequencer had the backup's already. */
        SAME,
        /** The sequencer has others, and keeps them. */
        KEPT,
        /** The sequencer did not respond, or refused. */
        FAILED;

        /** Returns the name for output. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The outcome of a restore. */
    public record Result(Outcome access, Outcome limits) {
        /** Nothing was there to restore. */
        public static final Result NONE = new Result(Outcome.NONE, Outcome.NONE);

        /** Returns the fields to append to a line; none if the backup has nothing for the sequencer. */
        public String text() {
            return equals(NONE) ? "" : " accessRules=" + access.label() + " limits=" + limits.label();
        }
    }

    /** {@code principal} is the name of the client's login, or empty. */
    public RulesChange(final FencegateClient client, final String principal, final Consumer<String> notices) {
        this.client = client;
        this.principal = principal;
        this.notices = notices;
    }

    /**
     * Makes the changes.
     *
     * @param mayResume whether to finish those of an interrupted call
     */
    public Result apply(final SequencerRules saved, final boolean mayResume) {
        final AccessPlan plan =
                new AccessPlan(saved.rulesFor(client), client.access().rules(), principal);
        final Outcome access = restoreAccess(plan, mayResume);
        return new Result(access, restoreLimits(saved.limits()));
    }

    private Outcome restoreAccess(final AccessPlan plan, final boolean mayResume) {
        if (plan.saved().isEmpty()) {
            return Outcome.NONE;
        }
        if (plan.isSame()) {
            return Outcome.SAME;
        }
        if (!SequencerRules.isInitial(plan.live()) && !(mayResume && plan.isPartlyApplied())) {
            return Outcome.KEPT;
        }
        if (!plan.keepsOperator()) {
            throw new AssemblyException(
                    FailureKind.REFUSED,
                    "the rules would lock this login out; give the sequencer its sequencer.credentials.file, and pass"
                            + " --credentials of one of the backup's operators: "
                            + plan.saved().stream()
                                    .filter(rule -> Right.OPERATE.isIn(rule.rights()))
                                    .map(AccessRule::principal)
                                    .toList());
        }
        long revision = plan.live().revision();
        for (final AccessRule rule : plan.additions()) {
            revision = client.access().allow(rule, revision);
        }
        if (plan.removal().isPresent()) {
            revision = client.access().forbid(plan.removal().get(), revision);
        }
        if (plan.hasNewOperator()) {
            notices.accept("the sequencer's operator keeps all rights, although it is no operator in the backup:"
                    + " principal=" + plan.principal() + "; to remove them, use: fencegate sequencer access forbid");
        }
        return revision == plan.live().revision() ? Outcome.SAME : Outcome.RESTORED;
    }

    private Outcome restoreLimits(final Map<LeaseLimit, Long> saved) {
        if (saved.isEmpty()) {
            return Outcome.NONE;
        }
        final SequencerLimits live = client.limits().now();
        final Map<LeaseLimit, Long> wanted =
                LeaseLimit.all(limit -> saved.getOrDefault(limit, live.values().get(limit)));
        if (live.revision() > 0) {
            return live.values().equals(wanted) ? Outcome.SAME : Outcome.KEPT;
        }
        client.limits().change(new SequencerLimits(live.revision(), wanted));
        return Outcome.RESTORED;
    }
}
