package io.fencegate.client.lease;

import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.Right;
import io.fencegate.core.grant.LeaseVerdict;
import java.util.ArrayList;
import java.util.List;

/**
 * Blocking operator calls for the sequencer's access rules. A rule gives rights on a resource name prefix to one
 * principal or to everybody. Once rules exist, anything they do not allow is denied.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class AccessCalls {
    private static final int TRIES_MAX = 10;

    private final LeaseCalls calls;
    private final long clientId;

    AccessCalls(final LeaseCalls calls, final long clientId) {
        this.calls = calls;
        this.clientId = clientId;
    }

    /**
     * Reads the access rules.
     *
     * @return the rules and their revision
     * @throws LeaseRefusedException with {@code NOT_ALLOWED} if the caller is not an operator, or
     *     {@code ACCESS_CHANGED} if the rules kept changing during the read
     * @throws io.fencegate.client.error.LoginRefusedException if the sequencer refuses the login
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond within the call timeout
     */
    public AccessRules rules() {
        for (int i = 0; i < TRIES_MAX; i++) {
            final AccessRules rules = tryRules();
            if (rules != null) {
                return rules;
            }
        }
        throw new LeaseRefusedException(LeaseVerdict.ACCESS_CHANGED, "", 0);
    }

    /**
     * Reads only the revision, which takes one command however many rules there are.
     *
     * @return the number of changes to the rules
     * @throws LeaseRefusedException with {@code NOT_ALLOWED} if the caller is not an operator
     * @throws io.fencegate.client.error.LoginRefusedException if the sequencer refuses the login
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond within the call timeout
     */
    public long revision() {
        return page(Integer.MAX_VALUE).revision();
    }

    /**
     * Finds out whether the sequencer has feature level 8. It needs no right.
     *
     * @return whether rules may have {@link Right#READ} and {@link Right#WRITE}, and gateways enforce them
     * @throws io.fencegate.client.error.LoginRefusedException if the sequencer refuses the login
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond within the call timeout
     */
    public boolean hasReadRight() {
        // No revision is negative, so this changes nothing. An unknown right is refused before anything else.
        final AccessRule probe = new AccessRule(AccessRule.EVERYBODY, "", Right.READ.bit());
        final LeaseResponse response =
                calls.call(requestId -> LeaseCommand.changeAccess(clientId, requestId, -1, false, probe));
        return response.verdict() != LeaseVerdict.BAD_RULE;
    }

    private LeaseResponse page(final int from) {
        final LeaseResponse response = calls.call(requestId -> LeaseCommand.describeAccess(clientId, requestId, from));
        if (response.verdict() != null) {
            throw Refusals.of("", 0, response);
        }
        return response;
    }

    /** Reads all pages, and returns null if the rules changed between two of them. */
    private AccessRules tryRules() {
        final List<AccessRule> rules = new ArrayList<>();
        long revision = -1;
        LeaseResponse response;
        do {
            response = page(rules.size());
            if (revision >= 0 && response.revision() != revision) {
                return null;
            }
            revision = response.revision();
            rules.addAll(response.rules());
        } while (response.hasMore() && !response.rules().isEmpty());
        return new AccessRules(revision, rules);
    }

    /**
     * Adds rights for a principal and prefix.
     *
     * @param rule the principal, prefix and rights
     * @param revision the expected revision from {@link #rules()}; nothing changes if it is out of date
     * @return the new revision
     * @throws LeaseRefusedException with {@code NOT_ALLOWED}, {@code ACCESS_CHANGED}, {@code BAD_RULE},
     *     {@code TOO_MANY_RULES} or {@code LAST_OPERATOR}
     * @throws io.fencegate.client.error.LoginRefusedException if the sequencer refuses the login
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond within the call timeout
     */
    public long allow(final AccessRule rule, final long revision) {
        return change(rule, revision, true);
    }

    /**
     * Removes rights for a principal and prefix. Held leases run until they end. An affected waiter is refused when it
     * reaches the head of the queue, and a watch when it resubscribes. Gateways end the affected sessions.
     *
     * @param rule the principal, prefix and rights
     * @param revision the expected revision from {@link #rules()}; nothing changes if it is out of date
     * @return the new revision
     * @throws LeaseRefusedException with {@code NOT_ALLOWED}, {@code ACCESS_CHANGED}, {@code BAD_RULE} or
     *     {@code LAST_OPERATOR}
     * @throws io.fencegate.client.error.LoginRefusedException if the sequencer refuses the login
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond within the call timeout
     */
    public long forbid(final AccessRule rule, final long revision) {
        return change(rule, revision, false);
    }

    private long change(final AccessRule rule, final long revision, final boolean isAllowed) {
        if (!rule.isSound()) {
            throw new LeaseRefusedException(LeaseVerdict.BAD_RULE, rule.prefix(), 0);
        }
        final LeaseResponse response =
                calls.call(requestId -> LeaseCommand.changeAccess(clientId, requestId, revision, isAllowed, rule));
        if (response.verdict() != null) {
            throw Refusals.of(rule.prefix(), 0, response);
        }
        return response.revision();
    }
}
