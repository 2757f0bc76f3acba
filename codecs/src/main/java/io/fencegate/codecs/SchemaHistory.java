package io.fencegate.codecs;

import io.fencegate.codecs.journal.CheckpointEncoder;
import io.fencegate.codecs.journal.FenceRaisedEncoder;
import io.fencegate.codecs.journal.FenceReclaimedEncoder;
import io.fencegate.codecs.journal.OffsetsAssignedEncoder;
import io.fencegate.codecs.journal.ReclaimEntryEncoder;
import io.fencegate.codecs.journal.RecordAppendedEncoder;
import io.fencegate.codecs.journal.RequestRefusedEncoder;
import io.fencegate.codecs.journal.ResourceEntryEncoder;
import io.fencegate.codecs.journal.ResourceTrimmedEncoder;
import io.fencegate.codecs.journal.SegmentHeaderEncoder;
import io.fencegate.codecs.snapshot.SnapshotBeginEncoder;
import io.fencegate.codecs.wire.ChangeJournalsEncoder;
import io.fencegate.codecs.wire.CheckInEncoder;
import io.fencegate.codecs.wire.DescribeJournalsEncoder;
import io.fencegate.codecs.wire.DescribeLastEndEncoder;
import io.fencegate.codecs.wire.DetachEncoder;
import io.fencegate.codecs.wire.InspectLeasesEncoder;
import io.fencegate.codecs.wire.ListWaitersEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.ReleaseLaterEncoder;
import io.fencegate.codecs.wire.ReleaseSettledEncoder;
import io.fencegate.codecs.wire.SetGrantDelayEncoder;
import java.nio.ByteOrder;
import org.agrona.MutableDirectBuffer;

/**
 * The layout of each message of an SBE schema in every version that is still read. The generated codecs know only the
 * newest layout. With this, a decoder checks a message against the version in its header, exactly as the release that
 * wrote it did.
 *
 * <p>When you add a field or a sequencer command, raise its version and add a {@link Change} here.
 *
 * <p>Immutable; does not allocate.
 */
public final class SchemaHistory {
    /** The block length of a message in a version that does not have it. No header carries it. */
    static final int ABSENT = -1;

    /** A gateway's requests, and all responses. */
    public static final SchemaHistory WIRE = new SchemaHistory(1, WireLimits.PROTOCOL_VERSION);

    /**
     * The sequencer's commands, and with them its log. Version 2 added those for the registry of journals, version
     * 3 those for minimum hold times, version 4 the check-in, version 5 {@code Detach} and the queries for ages
     * and waiters, and version 6 {@code SetGrantDelay} and {@code ReleaseSettled}. They share a schema with
     * {@link #WIRE}, whose version stays 1 because a gateway of the first release refuses any other.
     */
    public static final SchemaHistory COMMANDS = new SchemaHistory(
            1,
            WireLimits.COMMAND_VERSION,
            new Change(ChangeJournalsEncoder.TEMPLATE_ID, 2, ABSENT),
            new Change(DescribeJournalsEncoder.TEMPLATE_ID, 2, ABSENT),
            new Change(ReleaseLaterEncoder.TEMPLATE_ID, 3, ABSENT),
            new Change(DescribeLastEndEncoder.TEMPLATE_ID, 3, ABSENT),
            new Change(CheckInEncoder.TEMPLATE_ID, 4, ABSENT),
            new Change(DetachEncoder.TEMPLATE_ID, 5, ABSENT),
            new Change(InspectLeasesEncoder.TEMPLATE_ID, 5, ABSENT),
            new Change(ListWaitersEncoder.TEMPLATE_ID, 5, ABSENT),
            new Change(SetGrantDelayEncoder.TEMPLATE_ID, 6, ABSENT),
            new Change(ReleaseSettledEncoder.TEMPLATE_ID, 6, ABSENT));

    /** The sequencer's snapshots. */
    public static final SchemaHistory SNAPSHOT = new SchemaHistory(2, SnapshotBeginEncoder.SCHEMA_VERSION);

    /**
     * The journal's records. Version 2 appended a label and a principal to fences and refusals, without changing their
     * blocks. Version 3 added the messages for reclaimed fences, and version 4 batches, trims and offsets.
     */
    public static final SchemaHistory JOURNAL = new SchemaHistory(
            0,
            SegmentHeaderEncoder.SCHEMA_VERSION,
            new Change(FenceRaisedEncoder.TEMPLATE_ID, 2, 56),
            new Change(RequestRefusedEncoder.TEMPLATE_ID, 2, 69),
            new Change(RequestRefusedEncoder.TEMPLATE_ID, 3, 69),
            new Change(FenceReclaimedEncoder.TEMPLATE_ID, 3, ABSENT),
            new Change(ReclaimEntryEncoder.TEMPLATE_ID, 3, ABSENT),
            new Change(ResourceEntryEncoder.TEMPLATE_ID, 3, 77),
            new Change(RecordAppendedEncoder.TEMPLATE_ID, 4, ABSENT),
            new Change(ResourceTrimmedEncoder.TEMPLATE_ID, 4, ABSENT),
            new Change(OffsetsAssignedEncoder.TEMPLATE_ID, 4, ABSENT),
            new Change(CheckpointEncoder.TEMPLATE_ID, 4, 84),
            new Change(ResourceEntryEncoder.TEMPLATE_ID, 4, 86));

    /**
     * A message that was added or extended.
     *
     * @param version the schema version that changed it
     * @param blockLengthBefore its block length in the previous version, or {@link #ABSENT}
     */
    record Change(int templateId, int version, int blockLengthBefore) {}

    private final int oldest;
    private final int newest;
    private final Change[] changes;

    /** The changes are in rising order of their versions. */
    SchemaHistory(final int oldest, final int newest, final Change... changes) {
        this.oldest = oldest;
        this.newest = newest;
        this.changes = changes;
    }

    /** Returns whether this release reads the version in a message header. */
    public boolean reads(final int version) {
        return version >= oldest && version <= newest;
    }

    /** Returns the highest version that both this release and a peer know. */
    public int negotiate(final int peerNewest) {
        return Math.min(peerNewest, newest);
    }

    /**
     * Returns the block length that a message with this template ID and version must have, or {@link #ABSENT}.
     *
     * @param newestLength the generated codec's {@code BLOCK_LENGTH}
     */
    public int blockLength(final int templateId, final int version, final int newestLength) {
        if (version == newest) {
            return newestLength;
        }
        for (final Change change : changes) {
            if (change.templateId == templateId && change.version > version) {
                return change.blockLengthBefore;
            }
        }
        return newestLength;
    }

    /**
     * Returns the oldest version that has a message's current layout. A sender puts it into the header, so that older
     * receivers still read the messages that did not change.
     */
    int versionOf(final int templateId) {
        int version = oldest;
        for (final Change change : changes) {
            if (change.templateId == templateId) {
                version = change.version;
            }
        }
        return version;
    }

    /** Sets the version in the header of a message at offset 0 to {@link #versionOf}. */
    public void stamp(final MutableDirectBuffer message) {
        final int templateId =
                message.getShort(MessageHeaderEncoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
        message.putShort(
                MessageHeaderEncoder.versionEncodingOffset(), (short) versionOf(templateId), ByteOrder.LITTLE_ENDIAN);
    }
}
