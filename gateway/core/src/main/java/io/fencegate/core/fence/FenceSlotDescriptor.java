package io.fencegate.core.fence;

/**
 * The layout of the hot part of the fence table. Everything that a write check reads is in one aligned cache line, so a
 * write costs one cache miss however many resources there are. Slots are indexed by handle. What only opens need is in
 * {@link FenceArena}.
 * <pre>
 *    0                              8
 *   +------------------------------+------------------------------+
 *  0|            token             |            owner             |  the fence; the owning or opening session
 *   +------------------------------+------------------------------+
 * 16|          lastToken           |         lastSequence         |  the last accepted record,
 *   +------------------------------+------------------------------+
 * 32|         lastPosition         |         lastLocator          |  all 0 if there is none
 *   +---------------+--------------+---------------+--------------+
 * 48|lastGeneration |  offsetBase  |lastPayloadCrc |  runningCrc  |
 *   +---------------+--------------+---------------+--------------+
 * </pre>
 */
final class FenceSlotDescriptor {
    /** The fence: the highest token seen. */
    static final int TOKEN_OFFSET = 0;

    /** The owning session, the negated session of a pending reopen, or {@link FenceTable#NO_SESSION}. */
    static final int OWNER_OFFSET = TOKEN_OFFSET + Long.BYTES;

    static final int LAST_TOKEN_OFFSET = OWNER_OFFSET + Long.BYTES;

    static final int LAST_SEQUENCE_OFFSET = LAST_TOKEN_OFFSET + Long.BYTES;

    static final int LAST_POSITION_OFFSET = LAST_SEQUENCE_OFFSET + Long.BYTES;

    static final int LAST_LOCATOR_OFFSET = LAST_POSITION_OFFSET + Long.BYTES;

    /** An int is enough, because session numbers limit the generation to that. */
    static final int LAST_GENERATION_OFFSET = LAST_LOCATOR_OFFSET + Long.BYTES;

    /**
     * The next offset minus the last sequence under the fence's token, or {@link #OFFSET_BASE_LARGE}. Only a raise or a
     * deletion changes it.
     */
    static final int OFFSET_BASE_OFFSET = LAST_GENERATION_OFFSET + Integer.BYTES;

    /** In place of an offset base that does not fit an int, and is stored outside the slot. */
    static final int OFFSET_BASE_LARGE = Integer.MIN_VALUE;

    static final int LAST_PAYLOAD_CRC_OFFSET = OFFSET_BASE_OFFSET + Integer.BYTES;

    /** The CRC over the payload CRCs of the writes under the fence's token. */
    static final int RUNNING_CRC_OFFSET = LAST_PAYLOAD_CRC_OFFSET + Integer.BYTES;

    /** Length of a slot, in bytes: one cache line. */
    static final int SLOT_LENGTH = RUNNING_CRC_OFFSET + Integer.BYTES;

    /** Shift that turns a handle into the offset of its slot. */
    static final int SLOT_SHIFT = 6;

    static {
        if (SLOT_LENGTH != 1 << SLOT_SHIFT) {
            throw new ExceptionInInitializerError("a slot is one cache line: length=" + SLOT_LENGTH);
        }
    }

    private FenceSlotDescriptor() {}
}
