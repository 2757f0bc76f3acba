package io.fencegate.client.sequencer;

import io.fencegate.client.session.keys.LiveKeys;
import io.fencegate.client.session.lease.CommandKind;
import io.fencegate.client.session.lease.HeldLease;
import io.fencegate.client.session.lease.InspectedLease;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.client.session.lease.LeaseState;
import io.fencegate.client.session.lease.SequencerLimits;
import io.fencegate.client.session.lease.WaiterInfo;
import io.fencegate.client.session.lease.WaiterPage;
import io.fencegate.codecs.wire.AccessDecoder;
import io.fencegate.codecs.wire.DescribedDecoder;
import io.fencegate.codecs.wire.InspectedLeasesDecoder;
import io.fencegate.codecs.wire.JournalsDecoder;
import io.fencegate.codecs.wire.KeysDecoder;
import io.fencegate.codecs.wire.LastEndDecoder;
import io.fencegate.codecs.wire.LeasesDecoder;
import io.fencegate.codecs.wire.LimitsDecoder;
import io.fencegate.codecs.wire.StandingDecoder;
import io.fencegate.codecs.wire.WaitersDecoder;
import io.fencegate.core.access.AccessRule;
import io.fencegate.core.grant.LastEnd;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.Progress;
import io.fencegate.core.registry.RegistryOutcome;
import io.fencegate.core.registry.RegistryPage;
import io.fencegate.core.registry.Report;
import io.fencegate.core.registry.Stamp;
import io.fencegate.core.registry.Standing;
import java.util.ArrayList;
import java.util.List;

/** Decodes the responses to queries and operator calls, and ignores malformed ones. Used on the client's thread. */
final class QueryAdapter {
    private final DescribedDecoder described = new DescribedDecoder();
    private final LastEndDecoder lastEnd = new LastEndDecoder();
    private final LeasesDecoder leases = new LeasesDecoder();
    private final InspectedLeasesDecoder inspected = new InspectedLeasesDecoder();
    private final WaitersDecoder waiters = new WaitersDecoder();
    private final KeysDecoder keys = new KeysDecoder();
    private final LimitsDecoder limits = new LimitsDecoder();
    private final AccessDecoder access = new AccessDecoder();
    private final JournalsDecoder journals = new JournalsDecoder();
    private final StandingDecoder standing = new StandingDecoder();
    private final EgressMessage message;
    private final IdentityAdapter identities;

    QueryAdapter(final EgressMessage message, final IdentityAdapter identities) {
        this.message = message;
        this.identities = identities;
    }

    void dispatch() {
        switch (message.templateId()) {
            case DescribedDecoder.TEMPLATE_ID -> onDescribed();
            case LastEndDecoder.TEMPLATE_ID -> onLastEnd();
            case LeasesDecoder.TEMPLATE_ID -> onLeases();
            case InspectedLeasesDecoder.TEMPLATE_ID -> onInspectedLeases();
            case WaitersDecoder.TEMPLATE_ID -> onWaiters();
            case KeysDecoder.TEMPLATE_ID -> onKeys();
            case LimitsDecoder.TEMPLATE_ID -> onLimits();
            case AccessDecoder.TEMPLATE_ID -> onAccess();
            case JournalsDecoder.TEMPLATE_ID -> onJournals();
            case StandingDecoder.TEMPLATE_ID -> onStanding();
            default -> {
                // A response of a later protocol version. Its command is repeated, and times out.
            }
        }
    }

    private void onDescribed() {
        final LeaseResponse response =
                message.due(DescribedDecoder.BLOCK_LENGTH, CommandKind.DESCRIBE, CommandKind.SET_GRANT_DELAY);
        if (response != null && message.hasWholeNames(1)) {
            described.wrap(message.body(), 0, message.blockLength(), message.version());
            response.onDescribed(new LeaseState(
                    described.resource(),
                    described.holder(),
                    described.token(),
                    described.ttlMs(),
                    described.remainingMs(),
                    described.waiters(),
                    identities.of(described.holder())));
        }
    }

    private void onLastEnd() {
        final LeaseResponse response = message.due(LastEndDecoder.BLOCK_LENGTH, CommandKind.DESCRIBE_LAST_END);
        if (response != null) {
            lastEnd.wrap(message.body(), 0, message.blockLength(), message.version());
            response.onLastEnd(new LastEnd(lastEnd.agoMs(), lastEnd.exact() == 1));
        }
    }

    private void onLeases() {
        final LeaseResponse response = message.due(LeasesDecoder.BLOCK_LENGTH, CommandKind.LIST);
        if (response != null && message.hasWholePage(LeasesDecoder.LeaseDecoder.sbeBlockLength(), 1, 1)) {
            leases.wrap(message.body(), 0, message.blockLength(), message.version());
            final List<HeldLease> page = new ArrayList<>();
            for (final LeasesDecoder.LeaseDecoder lease : leases.lease()) {
                page.add(new HeldLease(
                        lease.resource(),
                        lease.holder(),
                        lease.token(),
                        lease.remainingMs(),
                        lease.waiters(),
                        identities.of(lease.holder())));
            }
            response.onPage(page, leases.more() == 1 ? leases.last() : null);
        }
    }

    private void onInspectedLeases() {
        final LeaseResponse response = message.due(InspectedLeasesDecoder.BLOCK_LENGTH, CommandKind.INSPECT);
        if (response != null && message.hasWholePage(InspectedLeasesDecoder.LeaseDecoder.sbeBlockLength(), 1, 1)) {
            inspected.wrap(message.body(), 0, message.blockLength(), message.version());
            final List<InspectedLease> page = new ArrayList<>();
            for (final InspectedLeasesDecoder.LeaseDecoder lease : inspected.lease()) {
                final LeaseState state = new LeaseState(
                        lease.resource(),
                        lease.holder(),
                        lease.token(),
                        lease.ttlMs(),
                        lease.remainingMs(),
                        lease.waiters(),
                        identities.of(lease.holder()));
                page.add(new InspectedLease(state, lease.ageMs()));
            }
            response.onInspected(page, inspected.more() == 1 ? inspected.last() : null);
        }
    }

    private void onWaiters() {
        final LeaseResponse response = message.due(WaitersDecoder.BLOCK_LENGTH, CommandKind.LIST_WAITERS);
        if (response != null && message.hasWholePage(WaitersDecoder.WaiterDecoder.sbeBlockLength(), 0, 0)) {
            waiters.wrap(message.body(), 0, message.blockLength(), message.version());
            final List<WaiterInfo> page = new ArrayList<>();
            for (final WaitersDecoder.WaiterDecoder waiter : waiters.waiter()) {
                final long clientId = waiter.waiterId();
                page.add(new WaiterInfo(clientId, identities.of(clientId), waiter.waitedMs(), waiter.connected() == 1));
            }
            response.onWaiters(new WaiterPage(page, waiters.cursor()));
        }
    }

    private void onKeys() {
        final LeaseResponse response =
                message.due(KeysDecoder.BLOCK_LENGTH, CommandKind.DESCRIBE_KEYS, CommandKind.CHANGE_KEY);
        if (response != null) {
            keys.wrap(message.body(), 0, message.blockLength(), message.version());
            final List<Long> live = new ArrayList<>(List.of(keys.newest(), keys.older()));
            response.onKeys(new LiveKeys(
                    keys.revision(), live.subList(0, Math.min(live.size(), keys.live())), keys.retirementPosition()));
        }
    }

    private void onLimits() {
        final LeaseResponse response =
                message.due(LimitsDecoder.BLOCK_LENGTH, CommandKind.DESCRIBE_LIMITS, CommandKind.CHANGE_LIMITS);
        if (response != null) {
            limits.wrap(message.body(), 0, message.blockLength(), message.version());
            response.onLimits(
                    new SequencerLimits(limits.revision(), LeaseLimit.all(limit -> limits.values(limit.code() - 1))));
        }
    }

    private void onAccess() {
        final LeaseResponse response =
                message.due(AccessDecoder.BLOCK_LENGTH, CommandKind.CHANGE_ACCESS, CommandKind.DESCRIBE_ACCESS);
        if (response != null && message.hasWholePage(AccessDecoder.RuleDecoder.sbeBlockLength(), 2, 0)) {
            access.wrap(message.body(), 0, message.blockLength(), message.version());
            final List<AccessRule> rules = new ArrayList<>();
            for (final AccessDecoder.RuleDecoder rule : access.rule()) {
                rules.add(new AccessRule(rule.principal(), rule.prefix(), rule.rights()));
            }
            response.onAccess(access.revision(), rules, access.more() == 1);
        }
    }

    private void onJournals() {
        final LeaseResponse response =
                message.due(JournalsDecoder.BLOCK_LENGTH, CommandKind.CHANGE_JOURNALS, CommandKind.DESCRIBE_JOURNALS);
        if (response != null && message.hasWholePage(JournalsDecoder.JournalDecoder.sbeBlockLength(), 1, 0)) {
            journals.wrap(message.body(), 0, message.blockLength(), message.version());
            final RegistryOutcome outcome = RegistryOutcome.ofCode(journals.outcome());
            final List<JournalEntry> entries = readEntries();
            if (outcome != null && entries != null) {
                response.onJournals(new RegistryPage(
                        outcome, journals.revision(), journals.complete() == 1, entries, journals.more() == 1));
            }
        }
    }

    private void onStanding() {
        standing.wrap(message.body(), 0, message.blockLength(), message.version());
        final LeaseResponse response = message.due(StandingDecoder.BLOCK_LENGTH, CommandKind.CHECK_IN);
        final Standing read = response != null && message.hasWholeNames(1) ? readStanding() : null;
        if (read != null) {
            response.onStanding(read);
        }
    }

    /** Returns null if the outcome or the entry is invalid. */
    private Standing readStanding() {
        final RegistryOutcome outcome = RegistryOutcome.ofCode(standing.outcome());
        if (outcome == null) {
            return null;
        }
        final List<Report> reports = new ArrayList<>();
        for (int member = 0; member < Progress.MEMBERS_MAX; member++) {
            final Stamp stamp = new Stamp(standing.counts(member), standing.nonces(member));
            reports.add(
                    new Report(stamp, standing.places(member), standing.positions(member), standing.seenMs(member)));
        }
        try {
            final JournalEntry known = standing.partitionCount() == 0
                    ? null
                    : new JournalEntry(
                            new Partition(standing.partitionIndex(), standing.partitionCount()),
                            standing.journalId(),
                            standing.floor(),
                            standing.members(),
                            standing.location());
            final Progress progress = new Progress(reports, standing.tokenHighest());
            return new Standing(
                    outcome, known, progress, standing.token(), standing.nowMs(), standing.forgotten() == 1);
        } catch (final IllegalArgumentException invalid) {
            return null;
        }
    }

    /** Returns null if an entry is invalid. */
    private List<JournalEntry> readEntries() {
        final List<JournalEntry> entries = new ArrayList<>();
        try {
            for (final JournalsDecoder.JournalDecoder entry : journals.journal()) {
                entries.add(new JournalEntry(
                        new Partition(entry.partitionIndex(), entry.partitionCount()),
                        entry.journalId(),
                        entry.floor(),
                        entry.members(),
                        entry.location()));
            }
        } catch (final IllegalArgumentException invalid) {
            return null;
        }
        return entries;
    }
}
