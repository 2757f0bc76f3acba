package io.fencegate.codecs;

import io.fencegate.codecs.journal.FenceRaisedEncoder;
import io.fencegate.codecs.journal.FenceReclaimedEncoder;
import io.fencegate.codecs.journal.ReclaimEntryEncoder;
import io.fencegate.codecs.journal.RequestRefusedEncoder;
import io.fencegate.codecs.journal.ResourceEntryEncoder;
import io.fencegate.codecs.journal.SegmentHeaderEncoder;
import io.fencegate.codecs.snapshot.SnapshotBeginEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import java.nio.ByteOrder;
import org.agrona.MutableDirectBuffer;

/**
 * What each message of an SBE schema looked like in every version that is still read. The generated codecs know only the
 * newest layout; with this a decoder checks a message against the version in its header, exactly as the release that wrote it
 * did.
 *
 * <p>Whoever adds a field or a sequencer command raises the schema's version and adds a {@link Change} here.
 *
 * <p>Immutable; does not allocate.
 */
public final class SchemaHistory {
    /** The block length of a message in a version that does not have it. No header carries it. */
    public static final int ABSENT = -1;

    /** Requests and responses, and with them the sequencer's log. */
    public static final SchemaHistory WIRE = new SchemaHistory(1, WireLimits.PROTOCOL_VERSION);

    /** The sequencer's snapshots. */
    public static final SchemaHistory SNAPSHOT = new SchemaHistory(2, SnapshotBeginEncoder.SCHEMA_VERSION);

    /** The journal's records. Version 2 appended a label and a principal to fences and refusals; their blocks stayed. */
    public static final SchemaHistory JOURNAL = new SchemaHistory(
            0,
            SegmentHeaderEncoder.SCHEMA_VERSION,
            new Change(FenceRaisedEncoder.TEMPLATE_ID, 2, 56),
            new Change(RequestRefusedEncoder.TEMPLATE_ID, 2, 69),
            new Change(RequestRefusedEncoder.TEMPLATE_ID, 3, 69),
            new Change(FenceReclaimedEncoder.TEMPLATE_ID, 3, ABSENT),
            new Change(ReclaimEntryEncoder.TEMPLATE_ID, 3, ABSENT),
            new Change(ResourceEntryEncoder.TEMPLATE_ID, 3, 77));

    /**
     * A message that was added or extended.
     *
     * @param templateId of the message
     * @param version that changed it
     * @param blockLengthBefore in the version before, or {@link #ABSENT}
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

    /** Whether this release reads a version. @param version from a message header @return false for a newer one */
    public boolean reads(final int version) {
        return version >= oldest && version <= newest;
    }

    /** Agrees on a version. @param peerNewest the newest one of the other side @return the highest that both know */
    public int negotiate(final int peerNewest) {
        return Math.min(peerNewest, newest);
    }

    /**
     * The block length that a message must have.
     *
     * @param templateId from its header
     * @param version from its header
     * @param newestLength the generated codec's {@code BLOCK_LENGTH}
     * @return in bytes, or {@link #ABSENT}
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
     * The version that a sender puts into a header, so that older receivers still read the messages that did not change.
     *
     * @param templateId of the message
     * @return the oldest version with the message's present layout
     */
    public int versionOf(final int templateId) {
        int version = oldest;
        for (final Change change : changes) {
            if (change.templateId == templateId) {
                version = change.version;
            }
        }
        return version;
    }

    /** Lowers the version in a header to {@link #versionOf}. @param message encoded at offset 0 */
    public void stamp(final MutableDirectBuffer message) {
        final int templateId =
                message.getShort(MessageHeaderEncoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
        message.putShort(
                MessageHeaderEncoder.versionEncodingOffset(), (short) versionOf(templateId), ByteOrder.LITTLE_ENDIAN);
    }
}
