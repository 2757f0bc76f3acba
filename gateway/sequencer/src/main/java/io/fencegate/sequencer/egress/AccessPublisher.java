package io.fencegate.sequencer.egress;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.AccessEncoder;
import io.fencegate.core.access.AccessChange;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.access.AccessTable;
import io.fencegate.core.access.Principal;
import java.util.List;

/**
 * Encodes access rules and offers them to an operator's session without blocking. Each method returns false if the
 * session is null or did not accept the message.
 *
 * <p>Runs on the service thread.
 */
public final class AccessPublisher {
    /** The encoded length of the longest rule: its rights, and two names with their lengths. */
    private static final int RULE_LENGTH_MAX =
            1 + 2 * Short.BYTES + Principal.NAME_LENGTH_MAX + WireLimits.NAME_LENGTH_MAX;

    private static final int HEAD_LENGTH = WireLimits.HEADER_LENGTH + AccessEncoder.BLOCK_LENGTH + 2 * Short.BYTES;

    /** The number of maximum-length rules that fit in one fragment. */
    public static final int RULES_PER_PAGE_MAX =
            (WireLimits.SEQUENCER_RESPONSE_LENGTH_MAX - HEAD_LENGTH) / RULE_LENGTH_MAX;

    private final EgressBuffer out = new EgressBuffer();
    private final AccessEncoder encoder = new AccessEncoder();

    /**
     * Sends an {@code Access} with one page of rules.
     *
     * @param from the index of the first rule; a negative one counts as 0, and one past the end gives an empty page
     */
    public boolean onPage(
            final ClientSession session,
            final long clientId,
            final long requestId,
            final AccessTable access,
            final int from) {
        final int size = access.rules().size();
        final int first = Math.max(0, Math.min(from, size));
        final int end = Math.min(size, first + RULES_PER_PAGE_MAX);
        begin(clientId, requestId, access);
        encoder.from(first).more((short) (end < size ? 1 : 0));
        return send(session, access.rules().subList(first, end));
    }

    /** Sends an {@code Access} with the current state of the rule that was changed. */
    public boolean onChanged(final ClientSession session, final AccessChange change, final AccessTable access) {
        final AccessRule rule = change.rule();
        begin(change.clientId(), change.requestId(), access);
        encoder.from(0).more((short) 0);
        return send(session, List.of(rule.with(access.rights(rule.principal(), rule.prefix()))));
    }

    private void begin(final long clientId, final long requestId, final AccessTable access) {
        encoder.wrapAndApplyHeader(out.buffer(), 0, out.header())
                .requestId(requestId)
                .clientId(clientId)
                .revision(access.revision())
                .rules(access.rules().size());
    }

    private boolean send(final ClientSession session, final List<AccessRule> rules) {
        final AccessEncoder.RuleEncoder page = encoder.ruleCount(rules.size());
        for (final AccessRule rule : rules) {
            page.next()
                    .rights((short) rule.rights())
                    .principal(rule.principal())
                    .prefix(rule.prefix());
        }
        return out.send(session, encoder.encodedLength());
    }
}
