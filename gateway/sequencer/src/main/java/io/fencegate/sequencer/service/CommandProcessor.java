package io.fencegate.sequencer.service;

import io.aeron.cluster.service.ClientSession;
import io.fencegate.core.access.AccessChange;
import io.fencegate.core.access.Principal;
import io.fencegate.core.access.Right;
import io.fencegate.core.grant.LastEnd;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.lease.LeaseTable;
import io.fencegate.core.lease.command.CachedCommandKind;
import io.fencegate.core.lease.command.CheckInMac;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.Label;
import io.fencegate.core.lease.command.LeasePage;
import io.fencegate.core.lease.command.LimitChange;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.sequencer.bootstrap.BootstrapTracker;
import io.fencegate.sequencer.bootstrap.ChangeKeyCommand;
import io.fencegate.sequencer.bootstrap.LeaseSettings;
import io.fencegate.sequencer.bootstrap.SealKeyTracker;
import io.fencegate.sequencer.egress.InspectionPublisher;
import io.fencegate.sequencer.egress.PagePublisher;
import io.fencegate.sequencer.ingress.LeaseCommandHandler;
import java.util.HexFormat;
import java.util.TreeMap;
import org.agrona.DirectBuffer;

/**
 * Processes each decoded command. For a lease command, it checks that the sender may act for the client, expires a few
 * overdue leases and waits, and applies the command to the lease table, which responds through the
 * {@link ResponseRouter}.
 *
 * <p>Runs on the service thread.
 */
final class CommandProcessor implements LeaseCommandHandler {
    /** The budget for expiries and their watch notifications before each command. One expiry may exceed it. */
    private static final int SWEEP_PER_COMMAND = 4;

    /** The maximum number of leases examined for one page. A million may have expired but not yet been removed. */
    private static final int SCAN_PER_PAGE = 1000;

    private final LeaseTable table;
    private final AccessProcessor access;
    private final RegistryProcessor journals;
    private final RollbackDetector rollbacks;
    private final ResponseRouter responses;
    private final CommandAudit audit;
    private final ListProcessor lists;
    private final SessionLabels labels;
    private final BootstrapTracker bootstrap;
    private final SealKeyTracker keys;
    private final LeasePage page = new LeasePage();
    private final DecodedCommand unwatch = new DecodedCommand();
    private ClientSession session;
    private Principal principal;
    private long logTimeMs;
    private long logPosition;

    /** The processors of the state beside the lease table. */
    record Administration(AccessProcessor access, RegistryProcessor journals, RollbackDetector rollbacks) {}

    CommandProcessor(
            final LeaseTable table,
            final Administration administration,
            final ResponseRouter responses,
            final BootstrapTracker bootstrap,
            final SealKeyTracker keys,
            final SessionLabels labels,
            final IdentityRouter identities) {
        this.table = table;
        access = administration.access();
        journals = administration.journals();
        rollbacks = administration.rollbacks();
        this.responses = responses;
        audit = responses.audit();
        this.bootstrap = bootstrap;
        this.keys = keys;
        this.labels = labels;
        lists = new ListProcessor(table, identities);
    }

    /** Sets the session, principal, log time and end position of the next command. */
    void setContext(
            final ClientSession commandSession,
            final Principal commandPrincipal,
            final long commandLogTimeMs,
            final long commandLogPosition) {
        session = commandSession;
        principal = commandPrincipal;
        logTimeMs = commandLogTimeMs;
        logPosition = commandLogPosition;
        audit.onMessage(principal, logTimeMs, logPosition);
    }

    @Override
    public void onAcquire(final DecodedCommand command) {
        if (bootstrap.isRestoring()) {
            responses.onRefused(session, command.clientId(), command.requestId(), LeaseVerdict.NOT_FOUNDED);
        } else if (tryStart("acquire", command)) {
            table.acquire(command, logTimeMs);
            responses.onCommandEnd();
        }
    }

    @Override
    public void onRenew(final DecodedCommand command) {
        if (tryStart("renew", command)) {
            table.renew(command, logTimeMs);
            responses.onCommandEnd();
        }
    }

    @Override
    public void onRelease(final DecodedCommand command) {
        if (tryStart("release", command)) {
            table.release(command, logTimeMs);
            responses.onCommandEnd();
        }
    }

    @Override
    public void onCancelWait(final DecodedCommand command) {
        if (tryStart("cancelWait", command)) {
            table.cancelWait(command, logTimeMs);
            responses.onCommandEnd();
        }
    }

    @Override
    public void onRevoke(final DecodedCommand command) {
        if (tryStart("revoke", command)) {
            table.revoke(command, logTimeMs);
            responses.onCommandEnd();
        }
    }

    @Override
    public void onRaiseFloor(final DecodedCommand command) {
        if (tryStart("raiseFloor", command)) {
            rollbacks.onRaiseFloor(command);
            // Only an operator's command names no resource. It needs the operator's rights instead of a proof.
            final boolean isOperatorCommand = command.nameLength() == 0;
            final CachedCommandKind kind =
                    isOperatorCommand ? CachedCommandKind.SET_FLOOR : CachedCommandKind.RAISE_FLOOR;
            table.raiseFloor(kind, command, isOperatorCommand || hasValidProof(command), logTimeMs);
            // Only the operator is admitted during a restore, whose last step this is.
            if (bootstrap.isRestoring() && isOperatorCommand && journals.areTokensAboveFloors()) {
                bootstrap.onRestored();
            }
            responses.onCommandEnd();
        }
    }

    @Override
    public void onDescribe(final DecodedCommand command) {
        if (tryStart("describe", command)) {
            table.describe(command, logTimeMs);
            responses.onCommandEnd();
        }
    }

    @Override
    public void onDescribeLastEnd(final DecodedCommand command) {
        if (tryStart("describeLastEnd", command)) {
            final LastEnd end = table.lastEnd(command, logTimeMs);
            if (end != null) {
                responses.onLastEnd(session, command.clientId(), command.requestId(), end);
            }
            responses.onCommandEnd();
        }
    }

    @Override
    public void onWatch(final DecodedCommand command) {
        if (tryStart("watch", command)) {
            table.watch(command, session.id());
            responses.onCommandEnd();
        }
    }

    @Override
    public void onUnwatch(final long clientId, final long requestId, final long watchRequestId) {
        if (tryStart("unwatch", unwatch.from(clientId, requestId).waitRequestId(watchRequestId))) {
            table.unwatch(unwatch);
            responses.onCommandEnd();
        }
    }

    @Override
    public void onListLeases(
            final long clientId,
            final long requestId,
            final DirectBuffer buffer,
            final int prefixOffset,
            final int prefixLength,
            final int afterOffset,
            final int afterLength) {
        page.prefix(buffer, prefixOffset, prefixLength)
                .after(buffer, afterOffset, afterLength)
                .atMost(PagePublisher.LEASES_MAX, SCAN_PER_PAGE);
        if (mayList("listLeases", clientId, requestId, page.prefix())) {
            responses.onSent(lists.send(session, clientId, requestId, page, logTimeMs));
        }
    }

    @Override
    public void onInspectLeases(final long clientId, final long requestId, final LeasePage requested) {
        requested.atMost(Math.min(requested.leasesMax(), InspectionPublisher.ENTRIES_MAX), SCAN_PER_PAGE);
        if (mayList("inspectLeases", clientId, requestId, requested.prefix())) {
            responses.onSent(lists.sendWithAges(session, clientId, requestId, requested, logTimeMs));
        }
    }

    @Override
    public void onListWaiters(final DecodedCommand command, final long after) {
        if (tryStart("listWaiters", command)) {
            responses.onSent(lists.sendWaiters(session, command, after, logTimeMs));
            responses.onCommandEnd();
        }
    }

    @Override
    public void onChangeKey(final ChangeKeyCommand change) {
        if (tryStart("changeKey", change.clientId(), change.requestId())) {
            final LeaseVerdict refusal =
                    table.access().mayOperate(principal) ? keys.change(change, logPosition) : LeaseVerdict.NOT_ALLOWED;
            if (refusal == null) {
                audit.onChanged(change.action() + " key " + HexFormat.of().toHexDigits(change.fingerprint()));
                access.onKeysChanged();
                responses.onKeys(session, change.clientId(), change.requestId(), keys.live());
            } else {
                responses.onRefused(session, change.clientId(), change.requestId(), refusal);
            }
            responses.onCommandEnd();
        }
    }

    @Override
    public void onDescribeKeys(final long clientId, final long requestId) {
        if (tryStart("describeKeys", clientId, requestId)) {
            responses.onKeys(session, clientId, requestId, keys.live());
            responses.onCommandEnd();
        }
    }

    @Override
    public void onChangeAccess(final AccessChange change) {
        if (isAdmitted("changeAccess", change.clientId(), change.requestId())) {
            access.change(change, session, principal);
        }
    }

    @Override
    public void onDescribeAccess(final long clientId, final long requestId, final int from) {
        if (isAdmitted("describeAccess", clientId, requestId)) {
            access.describe(clientId, requestId, from, session, principal);
        }
    }

    @Override
    public void onChangeLimits(final LimitChange change) {
        if (isAdmitted("changeLimits", change.clientId(), change.requestId())) {
            final LeaseVerdict refusal =
                    table.access().mayOperate(principal) ? table.limits().change(change) : LeaseVerdict.NOT_ALLOWED;
            if (refusal == null) {
                audit.onChanged(new TreeMap<>(change.values()).toString());
                responses.onLimits(session, change.clientId(), change.requestId(), table.limits());
            } else {
                responses.onRefused(session, change.clientId(), change.requestId(), refusal);
            }
        }
    }

    @Override
    public void onDescribeLimits(final long clientId, final long requestId) {
        if (isAdmitted("describeLimits", clientId, requestId)) {
            responses.onLimits(session, clientId, requestId, table.limits());
        }
    }

    /** The response is that of a query for a resource that nobody holds, which has the remaining delay. */
    @Override
    public void onSetGrantDelay(final DecodedCommand command, final long remainingMs) {
        if (remainingMs < 0 || remainingMs > LeaseSettings.GRANT_DELAY_MAX_MS) {
            onMalformed(command.clientId(), command.requestId());
        } else if (tryStart("setGrantDelay", command)) {
            if (table.access().mayOperate(principal)) {
                audit.onChanged(remainingMs + " ms");
                table.changeWithholding(remainingMs, logTimeMs);
                responses.onDescribed(command, 0, 0, 0, table.withheldMs(logTimeMs), 0);
            } else {
                responses.onRefused(session, command.clientId(), command.requestId(), LeaseVerdict.NOT_ALLOWED);
            }
            responses.onCommandEnd();
        }
    }

    @Override
    public void onChangeJournals(final long clientId, final long requestId, final JournalChange change) {
        if (isAdmitted("changeJournals", clientId, requestId)) {
            final long revisionBefore = journals.registry().revision();
            journals.change(session, clientId, requestId, change, table.access().mayOperate(principal));
            if (journals.registry().revision() != revisionBefore) {
                audit.onChanged(change.action() + " " + change.journal());
            }
        }
    }

    @Override
    public void onDescribeJournals(final long clientId, final long requestId, final int from) {
        if (isAdmitted("describeJournals", clientId, requestId)) {
            journals.describe(session, clientId, requestId, from, table.access().mayOperate(principal));
        }
    }

    /** It uses neither the client's entry nor its route, so the client ID needs no owner. */
    @Override
    public void onCheckIn(final long clientId, final long requestId, final CheckIn request, final long mac) {
        if (bootstrap.isBootstrapped()) {
            rollbacks.onCheckIn(request, mac);
            if (CheckInMac.verifies(keys.sealer(), mac, request)) {
                access.onServerSession(session.id());
            }
            journals.checkIn(
                    session, clientId, requestId, request, mac, table.access().mayOperate(principal));
        } else {
            responses.sendRefusal(session, clientId, requestId, LeaseVerdict.NOT_FOUNDED);
        }
    }

    @Override
    public void onMalformedCheckIn(final long clientId, final long requestId) {
        responses.sendRefusal(session, clientId, requestId, LeaseVerdict.MALFORMED);
    }

    /** It affects only what is bound to the sender's session, so the client ID needs no owner. */
    @Override
    public void onDetach(final long clientId, final long requestId) {
        table.detach(clientId, session.id());
        responses.onDetach(session, clientId, requestId);
    }

    /** Accepted at every feature level and before bootstrap. It must not change state that an older member also has. */
    @Override
    public void onIdentify(final long clientId, final long requestId, final Label label) {
        labels.put(session.id(), clientId, label);
    }

    @Override
    public void onMalformed(final long clientId, final long requestId) {
        responses.onRefused(session, clientId, requestId, LeaseVerdict.MALFORMED);
    }

    /** Verifies a gateway's proof that it opened the command's token. Without a live key, no proof is valid. */
    private boolean hasValidProof(final DecodedCommand command) {
        final Sealer sealer = keys.sealer();
        return command.nameLength() <= ResourceName.LENGTH_MAX
                && sealer.proves(
                        command.proof(),
                        command.token(),
                        command.provenClientId(),
                        command.nameBuffer(),
                        command.nameOffset(),
                        command.nameLength());
    }

    /** Returns false if the command has been refused. */
    private boolean mayList(
            final String request, final long clientId, final long requestId, final DirectBuffer prefix) {
        audit.onName(prefix, 0, prefix.capacity());
        if (!isAdmitted(request, clientId, requestId)) {
            return false;
        }
        final boolean isAllowed = table.access().allows(principal, Right.WATCH, prefix, 0, prefix.capacity());
        if (!isAllowed) {
            responses.onRefused(session, clientId, requestId, LeaseVerdict.NOT_ALLOWED);
        }
        return isAllowed;
    }

    /** Prepares a command for the lease table. Returns false if it has been refused instead. */
    private boolean tryStart(final String request, final DecodedCommand command) {
        audit.onName(command.nameBuffer(), command.nameOffset(), command.nameLength());
        command.by(principal).label(labels.labelOf(session.id(), command.clientId()));
        return tryStart(request, command.clientId(), command.requestId());
    }

    private boolean tryStart(final String request, final long clientId, final long requestId) {
        if (!isAdmitted(request, clientId, requestId)) {
            return false;
        }
        responses.onCommandStart(session, clientId);
        table.sweep(logTimeMs, SWEEP_PER_COMMAND);
        return true;
    }

    /**
     * Refuses a command before bootstrap, when the limits are not yet agreed. Also refuses a client ID that belongs to
     * another principal, before that client's responses could be routed to this session. During a restore
     * only operators are admitted, because the others' rights may still be missing.
     */
    private boolean isAdmitted(final String request, final long clientId, final long requestId) {
        audit.onRequest(request);
        if (!bootstrap.isBootstrapped()
                || bootstrap.isRestoring() && !table.access().mayOperate(principal)) {
            responses.onRefused(session, clientId, requestId, LeaseVerdict.NOT_FOUNDED);
            return false;
        }
        if (!table.isOwner(principal, clientId)) {
            responses.onRefused(session, clientId, requestId, LeaseVerdict.NOT_ALLOWED);
            return false;
        }
        return true;
    }
}
