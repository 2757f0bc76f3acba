package io.fencegate.cluster.quorum;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.fencegate.cluster.rules.TableLimits;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The layout of a confirmation, little-endian. The field at 32 is a leader's fingerprint, or the bytes of a follower's
 * disk reserve that snapshots may use. The limits of the fence table are a follower's own, or those that a leader has
 * found for all members; a sequencer has 0. Only a follower that confirms reports its sync time. The refusal of a stale
 * leader omits these fields. Later versions may append fields.
 *
 * <pre>
 *   0        4          6       8         16         24            32            40          48          56       64
 *  +--------+----------+-------+---------+----------+-------------+-------------+-----------+-----------+--------+
 *  | format | memberId | flags | logTerm | voteTerm | logPosition | (see above) | resources | nameBytes | syncNs |
 *  +--------+----------+-------+---------+----------+-------------+-------------+-----------+-----------+--------+
 * </pre>
 *
 * <p>A round and its answer have another format, which release 0.5.0 ignores. They end after {@code logPosition}, which
 * holds the round's number.
 */
final class ConfirmationDescriptor {
    static final int LENGTH = 32;
    static final int FULL_LENGTH = 64;
    static final int LEADER_FLAG = 1;
    static final int LOW_ON_SPACE_FLAG = 2;

    /** The sender can apply the records of journal schema 4. A leader of 0.5.0 waits for this flag. */
    static final int OFFSETS_FLAG = 4;

    /** From a follower: its fingerprint is not the leader's. */
    static final int DIFFERS_FLAG = 8;

    /** From a leader with a fingerprint: a majority has confirmed in its term, and so has that fingerprint. */
    static final int CONFIRMED_FLAG = 16;

    /** From a follower: it has started from a snapshot of this term, and no majority is known to have compared. */
    static final int CANNOT_COMPARE_FLAG = 32;

    /** From a follower: it answers rounds. */
    static final int ROUNDS_FLAG = 64;

    /** From a leader: it also takes confirmations from Aeron's consensus stream. */
    static final int CONSENSUS_STREAM_FLAG = 128;

    static final int FORMAT = 0x4647_0101;

    private static final int ROUND_FORMAT = 0x4647_0102;
    private static final int MEMBER_ID_OFFSET = 4;
    private static final int FLAGS_OFFSET = 6;
    private static final int LOG_TERM_OFFSET = 8;
    private static final int VOTE_TERM_OFFSET = 16;
    private static final int LOG_POSITION_OFFSET = 24;
    private static final int FINGERPRINT_OFFSET = 32;
    private static final int SPARE_LENGTH_OFFSET = 32;
    private static final int RESOURCES_OFFSET = 40;
    private static final int NAME_BYTES_OFFSET = 48;
    private static final int SYNC_OFFSET = 56;

    private ConfirmationDescriptor() {}

    static void encode(
            final MutableDirectBuffer buffer,
            final int memberId,
            final int flags,
            final long logTerm,
            final long voteTerm,
            final long logPosition) {
        buffer.putInt(0, FORMAT, LITTLE_ENDIAN);
        buffer.putShort(MEMBER_ID_OFFSET, (short) memberId, LITTLE_ENDIAN);
        buffer.putShort(FLAGS_OFFSET, (short) flags, LITTLE_ENDIAN);
        buffer.putLong(LOG_TERM_OFFSET, logTerm, LITTLE_ENDIAN);
        buffer.putLong(VOTE_TERM_OFFSET, voteTerm, LITTLE_ENDIAN);
        buffer.putLong(LOG_POSITION_OFFSET, logPosition, LITTLE_ENDIAN);
    }

    /** Encodes a round, with {@link #LEADER_FLAG}, or else its answer. */
    static void encodeRound(
            final MutableDirectBuffer buffer,
            final int memberId,
            final int flags,
            final long logTerm,
            final long voteTerm,
            final long round) {
        encode(buffer, memberId, flags, logTerm, voteTerm, round);
        buffer.putInt(0, ROUND_FORMAT, LITTLE_ENDIAN);
    }

    static long round(final DirectBuffer buffer, final int offset) {
        return logPosition(buffer, offset);
    }

    static void fingerprint(final MutableDirectBuffer buffer, final long fingerprint) {
        buffer.putLong(FINGERPRINT_OFFSET, fingerprint, LITTLE_ENDIAN);
    }

    /** Returns 0 if the message has none. */
    static long fingerprint(final DirectBuffer buffer, final int offset, final int length) {
        return optional(buffer, offset, length, FINGERPRINT_OFFSET);
    }

    static void spareLength(final MutableDirectBuffer buffer, final long spareLength) {
        buffer.putLong(SPARE_LENGTH_OFFSET, spareLength, LITTLE_ENDIAN);
    }

    /** Returns 0 if the message has none. */
    static long spareLength(final DirectBuffer buffer, final int offset, final int length) {
        return optional(buffer, offset, length, SPARE_LENGTH_OFFSET);
    }

    static void limits(final MutableDirectBuffer buffer, final TableLimits limits) {
        buffer.putLong(RESOURCES_OFFSET, limits.resources(), LITTLE_ENDIAN);
        buffer.putLong(NAME_BYTES_OFFSET, limits.nameBytes(), LITTLE_ENDIAN);
    }

    /** Returns 0 if the message has no limits. */
    static long resources(final DirectBuffer buffer, final int offset, final int length) {
        return optional(buffer, offset, length, RESOURCES_OFFSET);
    }

    /** Returns 0 if the message has no limits. */
    static long nameBytes(final DirectBuffer buffer, final int offset, final int length) {
        return optional(buffer, offset, length, NAME_BYTES_OFFSET);
    }

    static void syncNs(final MutableDirectBuffer buffer, final long syncNs) {
        buffer.putLong(SYNC_OFFSET, syncNs, LITTLE_ENDIAN);
    }

    /** Returns 0 if the message has none. */
    static long syncNs(final DirectBuffer buffer, final int offset, final int length) {
        return optional(buffer, offset, length, SYNC_OFFSET);
    }

    private static long optional(final DirectBuffer buffer, final int offset, final int length, final int field) {
        return length < field + Long.BYTES ? 0 : buffer.getLong(offset + field, LITTLE_ENDIAN);
    }

    static boolean isValid(final DirectBuffer buffer, final int offset, final int length, final int members) {
        return length >= LENGTH
                && (buffer.getInt(offset, LITTLE_ENDIAN) == FORMAT || isRound(buffer, offset))
                && memberId(buffer, offset) < members;
    }

    static boolean isRound(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset, LITTLE_ENDIAN) == ROUND_FORMAT;
    }

    /** Since 0.5.0 only the refusal of a stale leader, whose vote is of a later term, lacks a field. */
    static boolean isOfEarlierRelease(final DirectBuffer buffer, final int offset, final int length) {
        return length < FULL_LENGTH && voteTerm(buffer, offset) <= logTerm(buffer, offset);
    }

    static int memberId(final DirectBuffer buffer, final int offset) {
        return Short.toUnsignedInt(buffer.getShort(offset + MEMBER_ID_OFFSET, LITTLE_ENDIAN));
    }

    static boolean hasFlag(final DirectBuffer buffer, final int offset, final int flag) {
        return (buffer.getShort(offset + FLAGS_OFFSET, LITTLE_ENDIAN) & flag) != 0;
    }

    static long logTerm(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + LOG_TERM_OFFSET, LITTLE_ENDIAN);
    }

    static long voteTerm(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + VOTE_TERM_OFFSET, LITTLE_ENDIAN);
    }

    static long logPosition(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + LOG_POSITION_OFFSET, LITTLE_ENDIAN);
    }
}
