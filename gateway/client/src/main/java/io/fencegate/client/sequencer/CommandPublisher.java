package io.fencegate.client.sequencer;

import io.fencegate.client.session.keys.KeyChange;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.codecs.SchemaHistory;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.AcquireEncoder;
import io.fencegate.codecs.wire.CancelWaitEncoder;
import io.fencegate.codecs.wire.ChangeAccessEncoder;
import io.fencegate.codecs.wire.ChangeJournalsEncoder;
import io.fencegate.codecs.wire.ChangeKeyEncoder;
import io.fencegate.codecs.wire.ChangeLimitsEncoder;
import io.fencegate.codecs.wire.CheckInEncoder;
import io.fencegate.codecs.wire.DescribeAccessEncoder;
import io.fencegate.codecs.wire.DescribeEncoder;
import io.fencegate.codecs.wire.DescribeJournalsEncoder;
import io.fencegate.codecs.wire.DescribeKeysEncoder;
import io.fencegate.codecs.wire.DescribeLastEndEncoder;
import io.fencegate.codecs.wire.DescribeLimitsEncoder;
import io.fencegate.codecs.wire.DetachEncoder;
import io.fencegate.codecs.wire.InspectLeasesEncoder;
import io.fencegate.codecs.wire.ListLeasesEncoder;
import io.fencegate.codecs.wire.ListWaitersEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.RaiseFloorEncoder;
import io.fencegate.codecs.wire.ReleaseEncoder;
import io.fencegate.codecs.wire.ReleaseLaterEncoder;
import io.fencegate.codecs.wire.ReleaseSettledEncoder;
import io.fencegate.codecs.wire.RenewEncoder;
import io.fencegate.codecs.wire.RevokeEncoder;
import io.fencegate.codecs.wire.SetGrantDelayEncoder;
import io.fencegate.codecs.wire.UnwatchEncoder;
import io.fencegate.codecs.wire.WatchEncoder;
import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalEntry;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes commands for the sequencer. Each repeat of a command has the same bytes. Used on the client's thread. */
public final class CommandPublisher {
    // Every command starts with these two.
    private static final int CLIENT_ID = MessageHeaderEncoder.ENCODED_LENGTH + AcquireEncoder.clientIdEncodingOffset();
    private static final int REQUEST_ID =
            MessageHeaderEncoder.ENCODED_LENGTH + AcquireEncoder.requestIdEncodingOffset();

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[WireLimits.SEQUENCER_MESSAGE_LENGTH_MAX]);
    private final UnsafeBuffer name = new UnsafeBuffer(new byte[ResourceName.LENGTH_MAX]);
    private final UnsafeBuffer after = new UnsafeBuffer(new byte[ResourceName.LENGTH_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final AcquireEncoder acquire = new AcquireEncoder();
    private final RenewEncoder renew = new RenewEncoder();
    private final ReleaseEncoder release = new ReleaseEncoder();
    private final ReleaseLaterEncoder releaseLater = new ReleaseLaterEncoder();
    private final ReleaseSettledEncoder releaseSettled = new ReleaseSettledEncoder();
    private final ListLeasesEncoder list = new ListLeasesEncoder();
    private final CancelWaitEncoder cancelWait = new CancelWaitEncoder();
    private final RevokeEncoder revoke = new RevokeEncoder();
    private final RaiseFloorEncoder raiseFloor = new RaiseFloorEncoder();
    private final DescribeEncoder describe = new DescribeEncoder();
    private final WatchEncoder watch = new WatchEncoder();
    private final ChangeAccessEncoder changeAccess = new ChangeAccessEncoder();
    private final DescribeAccessEncoder describeAccess = new DescribeAccessEncoder();
    private final UnwatchEncoder unwatch = new UnwatchEncoder();
    private final DescribeKeysEncoder describeKeys = new DescribeKeysEncoder();
    private final ChangeKeyEncoder changeKey = new ChangeKeyEncoder();
    private final DescribeLimitsEncoder describeLimits = new DescribeLimitsEncoder();
    private final ChangeLimitsEncoder changeLimits = new ChangeLimitsEncoder();

    /** Sends a command, whose names must be valid. Returns false if the sink did not accept it. */
    public boolean send(final LeaseCommand command, final CommandSink sink) {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + encode(command);
        buffer.putLong(CLIENT_ID, command.clientId(), AcquireEncoder.BYTE_ORDER);
        buffer.putLong(REQUEST_ID, command.requestId(), AcquireEncoder.BYTE_ORDER);
        SchemaHistory.COMMANDS.stamp(buffer);
        return sink.offer(buffer, 0, length) > 0;
    }

    /** Like {@link #send}, for a {@code Detach}. Any request ID but 0 would also mark the session as shared. */
    boolean sendDetach(final long clientId, final CommandSink sink) {
        new DetachEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .clientId(clientId)
                .requestId(0);
        SchemaHistory.COMMANDS.stamp(buffer);
        return sink.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + DetachEncoder.BLOCK_LENGTH) > 0;
    }

    private int encode(final LeaseCommand command) {
        final String resource = command.resource();
        final int nameLength = resource.isEmpty() ? 0 : ResourceName.encode(resource, name, 0);
        return switch (command.kind()) {
            case ACQUIRE -> acquire(command, nameLength);
            case RENEW -> renew(command, nameLength);
            case RELEASE -> command.delayMs() == 0 ? release(command, nameLength) : releaseLater(command, nameLength);
            case LIST -> list(command, nameLength);
            case INSPECT -> inspect(command, nameLength);
            case LIST_WAITERS -> listWaiters(command, nameLength);
            case CANCEL_WAIT -> cancelWait(command, nameLength);
            case REVOKE -> revoke(command, nameLength);
            case RAISE_FLOOR -> raiseFloor(command, nameLength);
            case DESCRIBE -> describe(command, nameLength);
            case DESCRIBE_LAST_END -> describeLastEnd(command, nameLength);
            case WATCH -> watch(command, nameLength);
            case UNWATCH -> unwatch(command);
            case CHANGE_ACCESS -> changeAccess(command, nameLength);
            case DESCRIBE_ACCESS -> describeAccess(command);
            case DESCRIBE_KEYS -> describeKeys(command);
            case CHANGE_KEY -> changeKey(command);
            case DESCRIBE_LIMITS -> describeLimits(command);
            case CHANGE_LIMITS -> changeLimits(command);
            case DESCRIBE_JOURNALS -> describeJournals(command);
            case CHANGE_JOURNALS -> changeJournals(command);
            case CHECK_IN -> checkIn(command);
            case SET_GRANT_DELAY -> setGrantDelay(command);
        };
    }

    private int acquire(final LeaseCommand command, final int nameLength) {
        return acquire.wrapAndApplyHeader(buffer, 0, header)
                .ttlMs(command.ttlMs())
                .waitMs(command.waitMs())
                .putResource(name, 0, nameLength)
                .encodedLength();
    }

    private int renew(final LeaseCommand command, final int nameLength) {
        return renew.wrapAndApplyHeader(buffer, 0, header)
                .token(command.token())
                .ttlMs(command.ttlMs())
                .putResource(name, 0, nameLength)
                .encodedLength();
    }

    private int release(final LeaseCommand command, final int nameLength) {
        if (command.mark() != 0) {
            return releaseSettled(command, nameLength);
        }
        return release.wrapAndApplyHeader(buffer, 0, header)
                .token(command.token())
                .putResource(name, 0, nameLength)
                .encodedLength();
    }

    private int releaseSettled(final LeaseCommand command, final int nameLength) {
        return releaseSettled
                .wrapAndApplyHeader(buffer, 0, header)
                .token(command.token())
                .mark(command.mark())
                .putResource(name, 0, nameLength)
                .encodedLength();
    }

    private int releaseLater(final LeaseCommand command, final int nameLength) {
        return releaseLater
                .wrapAndApplyHeader(buffer, 0, header)
                .token(command.token())
                .delayMs(command.delayMs())
                .putResource(name, 0, nameLength)
                .encodedLength();
    }

    private int describeLastEnd(final LeaseCommand command, final int nameLength) {
        return new DescribeLastEndEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .putResource(name, 0, nameLength)
                .encodedLength();
    }

    private int list(final LeaseCommand command, final int prefixLength) {
        final int afterLength = command.after().isEmpty() ? 0 : ResourceName.encode(command.after(), after, 0);
        list.wrapAndApplyHeader(buffer, 0, header)
                .putPrefix(name, 0, prefixLength)
                .putAfter(after, 0, afterLength);
        return list.encodedLength();
    }

    private int inspect(final LeaseCommand command, final int prefixLength) {
        final int afterLength = command.after().isEmpty() ? 0 : ResourceName.encode(command.after(), after, 0);
        return new InspectLeasesEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .countMax(command.countMax())
                .putPrefix(name, 0, prefixLength)
                .putAfter(after, 0, afterLength)
                .encodedLength();
    }

    private int listWaiters(final LeaseCommand command, final int nameLength) {
        return new ListWaitersEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .after(command.cursor())
                .putResource(name, 0, nameLength)
                .encodedLength();
    }

    private int cancelWait(final LeaseCommand command, final int nameLength) {
        return cancelWait
                .wrapAndApplyHeader(buffer, 0, header)
                .waitRequestId(command.referredId())
                .putResource(name, 0, nameLength)
                .encodedLength();
    }

    private int revoke(final LeaseCommand command, final int nameLength) {
        return revoke.wrapAndApplyHeader(buffer, 0, header)
                .token(command.token())
                .putResource(name, 0, nameLength)
                .encodedLength();
    }

    private int raiseFloor(final LeaseCommand command, final int nameLength) {
        return raiseFloor
                .wrapAndApplyHeader(buffer, 0, header)
                .proof(command.proven().proof())
                .token(command.token())
                .provenClientId(command.proven().clientId())
                .putResource(name, 0, nameLength)
                .encodedLength();
    }

    private int describe(final LeaseCommand command, final int nameLength) {
        return describe.wrapAndApplyHeader(buffer, 0, header)
                .putResource(name, 0, nameLength)
                .encodedLength();
    }

    private int watch(final LeaseCommand command, final int prefixLength) {
        return watch.wrapAndApplyHeader(buffer, 0, header)
                .putPrefix(name, 0, prefixLength)
                .encodedLength();
    }

    private int changeAccess(final LeaseCommand command, final int prefixLength) {
        return changeAccess
                .wrapAndApplyHeader(buffer, 0, header)
                .revision(command.revision())
                .allowed((short) (command.isAllowed() ? 1 : 0))
                .rights((short) command.rule().rights())
                .principal(command.rule().principal())
                .putPrefix(name, 0, prefixLength)
                .encodedLength();
    }

    private int describeAccess(final LeaseCommand command) {
        return describeAccess
                .wrapAndApplyHeader(buffer, 0, header)
                .from(command.from())
                .encodedLength();
    }

    private int unwatch(final LeaseCommand command) {
        return unwatch.wrapAndApplyHeader(buffer, 0, header)
                .watchRequestId(command.referredId())
                .encodedLength();
    }

    private int describeKeys(final LeaseCommand command) {
        return describeKeys.wrapAndApplyHeader(buffer, 0, header).encodedLength();
    }

    private int changeKey(final LeaseCommand command) {
        final KeyChange change = command.change();
        changeKey
                .wrapAndApplyHeader(buffer, 0, header)
                .fingerprint(change.fingerprint())
                .revision(change.revision())
                .mac(change.mac())
                .action(change.action().code());
        return changeKey.encodedLength();
    }

    private int describeLimits(final LeaseCommand command) {
        return describeLimits.wrapAndApplyHeader(buffer, 0, header).encodedLength();
    }

    private int setGrantDelay(final LeaseCommand command) {
        return new SetGrantDelayEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .remainingMs(command.delayMs())
                .encodedLength();
    }

    private int changeLimits(final LeaseCommand command) {
        changeLimits
                .wrapAndApplyHeader(buffer, 0, header)
                .revision(command.limits().revision());
        command.limits().values().forEach((limit, value) -> changeLimits.values(limit.code() - 1, value));
        return changeLimits.encodedLength();
    }

    private int describeJournals(final LeaseCommand command) {
        return new DescribeJournalsEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .from(command.from())
                .encodedLength();
    }

    private int changeJournals(final LeaseCommand command) {
        final JournalEntry journal = command.journalChange().journal();
        return new ChangeJournalsEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .journalId(journal.journalId())
                .floor(journal.floor())
                .members(journal.members())
                .partitionIndex(journal.partition().index())
                .partitionCount(journal.partition().count())
                .action((short) command.journalChange().action().code())
                .location(journal.location())
                .encodedLength();
    }

    private int checkIn(final LeaseCommand command) {
        final CheckIn request = command.checkIn();
        final JournalEntry journal = request.journal();
        return new CheckInEncoder()
                .wrapAndApplyHeader(buffer, 0, header)
                .mac(command.mac())
                .journalId(journal.journalId())
                .floor(journal.floor())
                .members(journal.members())
                .expectedCount(request.expected().count())
                .expectedNonce(request.expected().nonce())
                .nextCount(request.next().count())
                .nextNonce(request.next().nonce())
                .place(request.place())
                .position(request.position())
                .tokenHighest(request.tokenHighest())
                .tokenRaise(request.tokenRaise())
                .partitionIndex(journal.partition().index())
                .partitionCount(journal.partition().count())
                .kind((short) request.kind().code())
                .member((short) request.member())
                .stopping((short) (request.isStopping() ? 1 : 0))
                .location(journal.location())
                .encodedLength();
    }
}
