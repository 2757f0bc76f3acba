package io.fencegate.sequencer.ingress;

import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.AcquireDecoder;
import io.fencegate.codecs.wire.CancelWaitDecoder;
import io.fencegate.codecs.wire.ChangeAccessDecoder;
import io.fencegate.codecs.wire.ChangeJournalsDecoder;
import io.fencegate.codecs.wire.ChangeKeyDecoder;
import io.fencegate.codecs.wire.ChangeLimitsDecoder;
import io.fencegate.codecs.wire.CheckInDecoder;
import io.fencegate.codecs.wire.DescribeAccessDecoder;
import io.fencegate.codecs.wire.DescribeDecoder;
import io.fencegate.codecs.wire.DescribeJournalsDecoder;
import io.fencegate.codecs.wire.DescribeKeysDecoder;
import io.fencegate.codecs.wire.DescribeLastEndDecoder;
import io.fencegate.codecs.wire.DescribeLimitsDecoder;
import io.fencegate.codecs.wire.DetachDecoder;
import io.fencegate.codecs.wire.IdentifyDecoder;
import io.fencegate.codecs.wire.InspectLeasesDecoder;
import io.fencegate.codecs.wire.ListLeasesDecoder;
import io.fencegate.codecs.wire.ListWaitersDecoder;
import io.fencegate.codecs.wire.MessageHeaderDecoder;
import io.fencegate.codecs.wire.NameEncodingDecoder;
import io.fencegate.codecs.wire.RaiseFloorDecoder;
import io.fencegate.codecs.wire.ReleaseDecoder;
import io.fencegate.codecs.wire.ReleaseLaterDecoder;
import io.fencegate.codecs.wire.ReleaseSettledDecoder;
import io.fencegate.codecs.wire.RenewDecoder;
import io.fencegate.codecs.wire.RevokeDecoder;
import io.fencegate.codecs.wire.SetGrantDelayDecoder;
import io.fencegate.codecs.wire.UnwatchDecoder;
import io.fencegate.codecs.wire.WatchDecoder;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.SealKey.Action;
import io.fencegate.core.lease.command.DecodedCommand;
import io.fencegate.core.lease.command.Label;
import io.fencegate.core.lease.command.LeasePage;
import io.fencegate.core.lease.command.LimitChange;
import io.fencegate.sequencer.bootstrap.ChangeKeyCommand;
import java.nio.ByteOrder;
import java.util.function.IntSupplier;
import org.agrona.DirectBuffer;

/**
 * Validates and decodes client commands. No input may cause an exception: it is already in the log, so it would stop
 * every node on every replay.
 * <pre>
 *   0          8                   8 + block
 *  +----------+-------------------+--------------+-------+
 *  |  header  | block, of a fixed | length (u16) | name  |   nothing may follow the last name
 *  |          | length by template|              |       |
 *  +----------+-------------------+--------------+-------+
 * </pre>
 *
 * <p>Runs on the service thread.
 */
public final class IngressAdapter {
    private static final int NAME_LENGTH_BYTES = NameEncodingDecoder.varDataEncodingOffset();
    private static final int SENDER_LENGTH = 2 * Long.BYTES;
    private static final int MALFORMED = -1;

    private final LeaseCommandHandler handler;
    private final IntSupplier versionMax;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AcquireDecoder acquire = new AcquireDecoder();
    private final RenewDecoder renew = new RenewDecoder();
    private final ReleaseDecoder release = new ReleaseDecoder();
    private final ReleaseLaterDecoder releaseLater = new ReleaseLaterDecoder();
    private final ReleaseSettledDecoder releaseSettled = new ReleaseSettledDecoder();
    private final DescribeLastEndDecoder describeLastEnd = new DescribeLastEndDecoder();
    private final ListLeasesDecoder listLeases = new ListLeasesDecoder();
    private final InspectLeasesDecoder inspectLeases = new InspectLeasesDecoder();
    private final ListWaitersDecoder listWaiters = new ListWaitersDecoder();
    private final LeasePage page = new LeasePage();
    private final CancelWaitDecoder cancelWait = new CancelWaitDecoder();
    private final RevokeDecoder revoke = new RevokeDecoder();
    private final RaiseFloorDecoder raiseFloor = new RaiseFloorDecoder();
    private final DescribeDecoder describe = new DescribeDecoder();
    private final WatchDecoder watch = new WatchDecoder();
    private final UnwatchDecoder unwatch = new UnwatchDecoder();
    private final ChangeKeyDecoder changeKey = new ChangeKeyDecoder();
    private final DescribeKeysDecoder describeKeys = new DescribeKeysDecoder();
    private final ChangeLimitsDecoder changeLimits = new ChangeLimitsDecoder();
    private final DescribeLimitsDecoder describeLimits = new DescribeLimitsDecoder();
    private final SetGrantDelayDecoder setGrantDelay = new SetGrantDelayDecoder();
    private final IdentifyDecoder identify = new IdentifyDecoder();
    private final DetachDecoder detach = new DetachDecoder();
    private final DecodedCommand command = new DecodedCommand();
    private final AccessCommandAdapter access = new AccessCommandAdapter(header);
    private final RegistryCommandAdapter registry;

    /**
     * Creates an adapter that refuses newer commands, as older members do, until all members can apply them.
     *
     * @param versionMax supplies the newest wire version that the cluster's feature level allows
     */
    public IngressAdapter(final LeaseCommandHandler handler, final IntSupplier versionMax) {
        this.handler = handler;
        this.versionMax = versionMax;
        registry = new RegistryCommandAdapter(header, handler);
    }

    /** Decodes one message, which may be any bytes or empty, and calls the handler exactly once. */
    public void onMessage(final DirectBuffer buffer, final int offset, final int length) {
        if (length < WireLimits.HEADER_LENGTH) {
            handler.onMalformed(0, 0);
            return;
        }
        header.wrap(buffer, offset);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID
                || !SchemaHistory.COMMANDS.reads(header.version())
                || header.version() > versionMax.getAsInt()) {
            refuse(buffer, offset + WireLimits.HEADER_LENGTH, offset + length);
            return;
        }
        final int end = offset + length;
        switch (header.templateId()) {
            case AcquireDecoder.TEMPLATE_ID -> onAcquire(buffer, offset, end);
            case RenewDecoder.TEMPLATE_ID -> onRenew(buffer, offset, end);
            case ReleaseDecoder.TEMPLATE_ID -> onRelease(buffer, offset, end);
            case ReleaseLaterDecoder.TEMPLATE_ID -> onReleaseLater(buffer, offset, end);
            case ReleaseSettledDecoder.TEMPLATE_ID -> onReleaseSettled(buffer, offset, end);
            case DescribeLastEndDecoder.TEMPLATE_ID -> onDescribeLastEnd(buffer, offset, end);
            case ListLeasesDecoder.TEMPLATE_ID -> onListLeases(buffer, offset, end);
            case InspectLeasesDecoder.TEMPLATE_ID -> onInspectLeases(buffer, offset, end);
            case ListWaitersDecoder.TEMPLATE_ID -> onListWaiters(buffer, offset, end);
            case CancelWaitDecoder.TEMPLATE_ID -> onCancelWait(buffer, offset, end);
            case RevokeDecoder.TEMPLATE_ID -> onRevoke(buffer, offset, end);
            case RaiseFloorDecoder.TEMPLATE_ID -> onRaiseFloor(buffer, offset, end);
            case DescribeDecoder.TEMPLATE_ID -> onDescribe(buffer, offset, end);
            case WatchDecoder.TEMPLATE_ID -> onWatch(buffer, offset, end);
            case UnwatchDecoder.TEMPLATE_ID -> onUnwatch(buffer, offset, end);
            case ChangeKeyDecoder.TEMPLATE_ID -> onChangeKey(buffer, offset, end);
            case DescribeKeysDecoder.TEMPLATE_ID -> onDescribeKeys(buffer, offset, end);
            case ChangeAccessDecoder.TEMPLATE_ID -> onChangeAccess(buffer, offset, end);
            case DescribeAccessDecoder.TEMPLATE_ID -> onDescribeAccess(buffer, offset, end);
            case ChangeLimitsDecoder.TEMPLATE_ID -> onChangeLimits(buffer, offset, end);
            case DescribeLimitsDecoder.TEMPLATE_ID -> onDescribeLimits(buffer, offset, end);
            case SetGrantDelayDecoder.TEMPLATE_ID -> onSetGrantDelay(buffer, offset, end);
            case IdentifyDecoder.TEMPLATE_ID -> onIdentify(buffer, offset, end);
            case ChangeJournalsDecoder.TEMPLATE_ID -> onChangeJournals(buffer, offset, end);
            case DescribeJournalsDecoder.TEMPLATE_ID -> onDescribeJournals(buffer, offset, end);
            case CheckInDecoder.TEMPLATE_ID -> onCheckIn(buffer, offset, end);
            case DetachDecoder.TEMPLATE_ID -> onDetach(buffer, offset, end);
            default -> refuse(buffer, offset + WireLimits.HEADER_LENGTH, end);
        }
    }

    private void onAcquire(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, AcquireDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        acquire.wrap(buffer, block, header.blockLength(), header.version());
        command.from(acquire.clientId(), acquire.requestId()).arguments(0, acquire.ttlMs(), acquire.waitMs());
        if (readLastName(buffer, block + header.blockLength(), end)) {
            handler.onAcquire(command);
        }
    }

    private void onRenew(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, RenewDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        renew.wrap(buffer, block, header.blockLength(), header.version());
        command.from(renew.clientId(), renew.requestId()).arguments(renew.token(), renew.ttlMs(), 0);
        if (readLastName(buffer, block + header.blockLength(), end)) {
            handler.onRenew(command);
        }
    }

    private void onRelease(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, ReleaseDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        release.wrap(buffer, block, header.blockLength(), header.version());
        command.from(release.clientId(), release.requestId()).arguments(release.token(), 0, 0);
        if (readLastName(buffer, block + header.blockLength(), end)) {
            handler.onRelease(command);
        }
    }

    private void onReleaseLater(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, ReleaseLaterDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        releaseLater.wrap(buffer, block, header.blockLength(), header.version());
        command.from(releaseLater.clientId(), releaseLater.requestId())
                .arguments(releaseLater.token(), releaseLater.delayMs(), 0);
        if (readLastName(buffer, block + header.blockLength(), end)) {
            handler.onRelease(command);
        }
    }

    private void onReleaseSettled(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, ReleaseSettledDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        releaseSettled.wrap(buffer, block, header.blockLength(), header.version());
        command.from(releaseSettled.clientId(), releaseSettled.requestId())
                .arguments(releaseSettled.token(), 0, 0)
                .mark(releaseSettled.mark());
        if (readLastName(buffer, block + header.blockLength(), end)) {
            handler.onRelease(command);
        }
    }

    private void onDescribeLastEnd(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, DescribeLastEndDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        describeLastEnd.wrap(buffer, block, header.blockLength(), header.version());
        command.from(describeLastEnd.clientId(), describeLastEnd.requestId());
        if (readLastName(buffer, block + header.blockLength(), end)) {
            handler.onDescribeLastEnd(command);
        }
    }

    private void onCancelWait(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, CancelWaitDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        cancelWait.wrap(buffer, block, header.blockLength(), header.version());
        command.from(cancelWait.clientId(), cancelWait.requestId()).waitRequestId(cancelWait.waitRequestId());
        if (readLastName(buffer, block + header.blockLength(), end)) {
            handler.onCancelWait(command);
        }
    }

    private void onRevoke(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, RevokeDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        revoke.wrap(buffer, block, header.blockLength(), header.version());
        command.from(revoke.clientId(), revoke.requestId()).arguments(revoke.token(), 0, 0);
        if (readLastName(buffer, block + header.blockLength(), end)) {
            handler.onRevoke(command);
        }
    }

    private void onRaiseFloor(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, RaiseFloorDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        raiseFloor.wrap(buffer, block, header.blockLength(), header.version());
        command.from(raiseFloor.clientId(), raiseFloor.requestId())
                .arguments(raiseFloor.token(), 0, 0)
                .proven(raiseFloor.provenClientId(), raiseFloor.proof());
        if (readLastName(buffer, block + header.blockLength(), end)) {
            handler.onRaiseFloor(command);
        }
    }

    private void onDescribe(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, DescribeDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        describe.wrap(buffer, block, header.blockLength(), header.version());
        command.from(describe.clientId(), describe.requestId());
        if (readLastName(buffer, block + header.blockLength(), end)) {
            handler.onDescribe(command);
        }
    }

    private void onWatch(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, WatchDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        watch.wrap(buffer, block, header.blockLength(), header.version());
        command.from(watch.clientId(), watch.requestId());
        if (readLastName(buffer, block + header.blockLength(), end)) {
            handler.onWatch(command);
        }
    }

    private void onUnwatch(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkFinalBlock(buffer, block, UnwatchDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        unwatch.wrap(buffer, block, header.blockLength(), header.version());
        handler.onUnwatch(unwatch.clientId(), unwatch.requestId(), unwatch.watchRequestId());
    }

    private void onChangeKey(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkFinalBlock(buffer, block, ChangeKeyDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        changeKey.wrap(buffer, block, header.blockLength(), header.version());
        final Action action = Action.ofCode(changeKey.action());
        if (action == null) {
            handler.onMalformed(changeKey.clientId(), changeKey.requestId());
            return;
        }
        handler.onChangeKey(new ChangeKeyCommand(
                changeKey.clientId(),
                changeKey.requestId(),
                action,
                changeKey.fingerprint(),
                changeKey.revision(),
                changeKey.mac()));
    }

    private void onDescribeKeys(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkFinalBlock(buffer, block, DescribeKeysDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        describeKeys.wrap(buffer, block, header.blockLength(), header.version());
        handler.onDescribeKeys(describeKeys.clientId(), describeKeys.requestId());
    }

    private void onListLeases(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, ListLeasesDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        listLeases.wrap(buffer, block, header.blockLength(), header.version());
        final long clientId = listLeases.clientId();
        final long requestId = listLeases.requestId();
        final int prefix = block + header.blockLength();
        final int prefixLength = nameLength(buffer, prefix, end);
        final int after = prefix + NAME_LENGTH_BYTES + prefixLength;
        final int afterLength = prefixLength == MALFORMED ? MALFORMED : nameLength(buffer, after, end);
        if (afterLength == MALFORMED || after + NAME_LENGTH_BYTES + afterLength != end) {
            handler.onMalformed(clientId, requestId);
            return;
        }
        handler.onListLeases(
                clientId,
                requestId,
                buffer,
                prefix + NAME_LENGTH_BYTES,
                prefixLength,
                after + NAME_LENGTH_BYTES,
                afterLength);
    }

    private void onInspectLeases(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, InspectLeasesDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        inspectLeases.wrap(buffer, block, header.blockLength(), header.version());
        final int prefix = block + header.blockLength();
        final int prefixLength = nameLength(buffer, prefix, end);
        final int after = prefix + NAME_LENGTH_BYTES + prefixLength;
        final int afterLength = prefixLength == MALFORMED ? MALFORMED : nameLength(buffer, after, end);
        if (afterLength == MALFORMED
                || after + NAME_LENGTH_BYTES + afterLength != end
                || inspectLeases.countMax() < 1) {
            handler.onMalformed(inspectLeases.clientId(), inspectLeases.requestId());
            return;
        }
        page.prefix(buffer, prefix + NAME_LENGTH_BYTES, prefixLength)
                .after(buffer, after + NAME_LENGTH_BYTES, afterLength)
                .atMost(inspectLeases.countMax(), Integer.MAX_VALUE);
        handler.onInspectLeases(inspectLeases.clientId(), inspectLeases.requestId(), page);
    }

    private void onListWaiters(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, ListWaitersDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        listWaiters.wrap(buffer, block, header.blockLength(), header.version());
        command.from(listWaiters.clientId(), listWaiters.requestId());
        if (readLastName(buffer, block + header.blockLength(), end)) {
            handler.onListWaiters(command, listWaiters.after());
        }
    }

    private void onChangeAccess(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, ChangeAccessDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        final ChangeAccessDecoder change = access.change(buffer, block);
        final int principal = block + header.blockLength();
        final int principalLength = nameLength(buffer, principal, end);
        final int prefix = principal + NAME_LENGTH_BYTES + principalLength;
        final int prefixLength = principalLength == MALFORMED ? MALFORMED : nameLength(buffer, prefix, end);
        if (prefixLength == MALFORMED || prefix + NAME_LENGTH_BYTES + prefixLength != end) {
            handler.onMalformed(change.clientId(), change.requestId());
            return;
        }
        handler.onChangeAccess(access.withRule(
                buffer, principal + NAME_LENGTH_BYTES, principalLength, prefix + NAME_LENGTH_BYTES, prefixLength));
    }

    private void onDescribeAccess(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkFinalBlock(buffer, block, DescribeAccessDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        final DescribeAccessDecoder describe = access.describe(buffer, block);
        handler.onDescribeAccess(describe.clientId(), describe.requestId(), describe.from());
    }

    private void onChangeLimits(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkFinalBlock(buffer, block, ChangeLimitsDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        changeLimits.wrap(buffer, block, header.blockLength(), header.version());
        handler.onChangeLimits(new LimitChange(
                changeLimits.clientId(),
                changeLimits.requestId(),
                changeLimits.revision(),
                LeaseLimit.all(limit -> changeLimits.values(limit.code() - 1))));
    }

    private void onSetGrantDelay(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkFinalBlock(buffer, block, SetGrantDelayDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        setGrantDelay.wrap(buffer, block, header.blockLength(), header.version());
        command.from(setGrantDelay.clientId(), setGrantDelay.requestId()).name(buffer, block, 0);
        handler.onSetGrantDelay(command, setGrantDelay.remainingMs());
    }

    private void onDescribeLimits(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkFinalBlock(buffer, block, DescribeLimitsDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        describeLimits.wrap(buffer, block, header.blockLength(), header.version());
        handler.onDescribeLimits(describeLimits.clientId(), describeLimits.requestId());
    }

    private void onChangeJournals(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (checkBlock(buffer, block, ChangeJournalsDecoder.BLOCK_LENGTH, end)) {
            registry.onChange(buffer, block, nameLength(buffer, block + header.blockLength(), end), end);
        }
    }

    private void onDescribeJournals(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (checkFinalBlock(buffer, block, DescribeJournalsDecoder.BLOCK_LENGTH, end)) {
            registry.onDescribe(buffer, block);
        }
    }

    private void onCheckIn(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (checkBlock(buffer, block, CheckInDecoder.BLOCK_LENGTH, end)) {
            registry.onCheckIn(buffer, block, nameLength(buffer, block + header.blockLength(), end), end);
        }
    }

    private void onDetach(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (checkFinalBlock(buffer, block, DetachDecoder.BLOCK_LENGTH, end)) {
            detach.wrap(buffer, block, header.blockLength(), header.version());
            handler.onDetach(detach.clientId(), detach.requestId());
        }
    }

    private void onIdentify(final DirectBuffer buffer, final int offset, final int end) {
        final int block = offset + WireLimits.HEADER_LENGTH;
        if (!checkBlock(buffer, block, IdentifyDecoder.BLOCK_LENGTH, end)) {
            return;
        }
        identify.wrap(buffer, block, header.blockLength(), header.version());
        final int length = nameLength(buffer, block + header.blockLength(), end);
        final int label = block + header.blockLength() + NAME_LENGTH_BYTES;
        if (length == MALFORMED || label + length != end || !Label.isValid(buffer, label, length)) {
            handler.onMalformed(identify.clientId(), identify.requestId());
            return;
        }
        handler.onIdentify(identify.clientId(), identify.requestId(), Label.copyOf(buffer, label, length));
    }

    /**
     * Reads the name at the end of a command, or refuses the command. The lease table checks the name's length limits.
     */
    private boolean readLastName(final DirectBuffer buffer, final int offset, final int end) {
        if (end - offset < NAME_LENGTH_BYTES || offset + NAME_LENGTH_BYTES + lengthAt(buffer, offset) != end) {
            handler.onMalformed(command.clientId(), command.requestId());
            return false;
        }
        command.name(buffer, offset + NAME_LENGTH_BYTES, end - offset - NAME_LENGTH_BYTES);
        return true;
    }

    /** Returns whether the block is complete and has its template's length. If not, it refuses the command. */
    private boolean checkBlock(final DirectBuffer buffer, final int block, final int blockLength, final int end) {
        final boolean isValid =
                header.blockLength() == actingLength(blockLength) && end - block >= header.blockLength();
        if (!isValid) {
            refuse(buffer, block, end);
        }
        return isValid;
    }

    /** Like {@link #checkBlock}, for a command that has no name and so must end with its block. */
    private boolean checkFinalBlock(final DirectBuffer buffer, final int block, final int blockLength, final int end) {
        final boolean isValid =
                header.blockLength() == actingLength(blockLength) && end - block == header.blockLength();
        if (!isValid) {
            refuse(buffer, block, end);
        }
        return isValid;
    }

    /** Commands of every version start with the client and request IDs, so a newer client can match the refusal. */
    private void refuse(final DirectBuffer buffer, final int block, final int end) {
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID || end - block < SENDER_LENGTH) {
            handler.onMalformed(0, 0);
            return;
        }
        final long clientId = buffer.getLong(block, ByteOrder.LITTLE_ENDIAN);
        final long requestId = buffer.getLong(block + Long.BYTES, ByteOrder.LITTLE_ENDIAN);
        if (header.templateId() == CheckInDecoder.TEMPLATE_ID) {
            handler.onMalformedCheckIn(clientId, requestId);
        } else {
            handler.onMalformed(clientId, requestId);
        }
    }

    private static int nameLength(final DirectBuffer buffer, final int offset, final int end) {
        if (end - offset < NAME_LENGTH_BYTES) {
            return MALFORMED;
        }
        final int length = lengthAt(buffer, offset);
        final boolean isValid = length <= WireLimits.NAME_LENGTH_MAX && end - offset - NAME_LENGTH_BYTES >= length;
        return isValid ? length : MALFORMED;
    }

    private static int lengthAt(final DirectBuffer buffer, final int offset) {
        return buffer.getShort(offset, ByteOrder.LITTLE_ENDIAN) & 0xFFFF;
    }

    /** Returns the current message's block length for the version in its header. */
    private int actingLength(final int newestLength) {
        return SchemaHistory.COMMANDS.blockLength(header.templateId(), header.version(), newestLength);
    }
}
