package io.fencegate.core.fence;

import static io.fencegate.core.fence.FenceSlotDescriptor.LAST_GENERATION_OFFSET;
import static io.fencegate.core.fence.FenceSlotDescriptor.LAST_LOCATOR_OFFSET;
import static io.fencegate.core.fence.FenceSlotDescriptor.LAST_PAYLOAD_CRC_OFFSET;
import static io.fencegate.core.fence.FenceSlotDescriptor.LAST_POSITION_OFFSET;
import static io.fencegate.core.fence.FenceSlotDescriptor.LAST_SEQUENCE_OFFSET;
import static io.fencegate.core.fence.FenceSlotDescriptor.LAST_TOKEN_OFFSET;
import static io.fencegate.core.fence.FenceSlotDescriptor.OFFSET_BASE_LARGE;
import static io.fencegate.core.fence.FenceSlotDescriptor.OFFSET_BASE_OFFSET;
import static io.fencegate.core.fence.FenceSlotDescriptor.OWNER_OFFSET;
import static io.fencegate.core.fence.FenceSlotDescriptor.RUNNING_CRC_OFFSET;
import static io.fencegate.core.fence.FenceSlotDescriptor.SLOT_LENGTH;
import static io.fencegate.core.fence.FenceSlotDescriptor.SLOT_SHIFT;
import static io.fencegate.core.fence.FenceSlotDescriptor.TOKEN_OFFSET;

import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import org.agrona.MutableDirectBuffer;
import org.agrona.UnsafeApi;
import org.agrona.collections.Long2LongHashMap;

/**
 * The off-heap {@link FenceTable}. A resource takes 102 bytes of {@link FenceMemory} plus its name, which become resident
 * as they are used.
 *
 * <p>Not thread-safe.
 */
public final class OffHeapFenceTable implements FenceTable {
    /** The largest capacity, in resources. */
    public static final int CAPACITY_MAX = 1 << 30;

    /** While 1/16 of the name space is free, compaction moves at most 16 bytes for each byte added. */
    private static final int SLACK_DIVISOR = 16;

    private final long nameSeed;
    private final int payloadLengthMax;
    private final FenceUsage usage;
    private final PayloadCrc payloadCrc = new PayloadCrc();

    /** By handle. It stays small, because a resource needs two billion writes to get an entry. */
    private final Long2LongHashMap largeOffsetBases = new Long2LongHashMap(0);

    private FenceMemory memory;
    private long slotsAddress;
    private FenceArena arena;
    private NameIndex index;
    private int idleMax = Integer.MAX_VALUE;
    private boolean isClosed;
    private boolean isOpened;
    private int size;
    private long floor;
    private long reclaimedToken;
    private volatile long fenceHighest;

    /** Null while the table is numbered. */
    private ProvisionalOffsets provisional;

    /** Vacant handles form a doubly linked list: the clientId field holds the next, and the seal field the previous. */
    private int vacantFirst = NO_HANDLE;

    /**
     * Allocates the table.
     *
     * @param capacity the number of resources, 1 to {@link #CAPACITY_MAX}
     * @param nameBytesMax the total length of all names, positive; the table is full when either limit is reached
     * @param payloadLengthMax the longest accepted payload, in bytes, positive
     * @param nameSeed the index's hash seed, random and unknown to clients; it affects no verdict
     * @throws IllegalArgumentException if a limit is out of range
     * @throws OutOfMemoryError if the memory cannot be allocated
     */
    public OffHeapFenceTable(
            final int capacity, final long nameBytesMax, final int payloadLengthMax, final long nameSeed) {
        if (capacity < 1 || capacity > CAPACITY_MAX || nameBytesMax < 1 || payloadLengthMax < 1) {
            throw new IllegalArgumentException("fence table size out of range: capacity=" + capacity + " nameBytesMax="
                    + nameBytesMax + " payloadLengthMax=" + payloadLengthMax);
        }
        this.nameSeed = nameSeed;
        this.payloadLengthMax = payloadLengthMax;
        usage = new FenceUsage(capacity, nameBytesMax);
        use(new FenceMemory(capacity, nameBytesMax, nameSeed));
    }

    private void use(final FenceMemory allocated) {
        memory = allocated;
        slotsAddress = allocated.slotsAddress();
        arena = allocated.arena();
        index = allocated.index();
    }

    /**
     * Enlarges the memory, if necessary, for fences that were admitted under other limits. That copies the table, and
     * leaves its own limits as they are.
     *
     * @param handles the number of handles to hold
     * @param nameBytes the total length of names to hold
     * @throws OutOfMemoryError if the memory cannot be allocated
     */
    public void reserve(final int handles, final long nameBytes) {
        if (handles <= capacity() && nameBytes <= nameBytesMax()) {
            return;
        }
        final FenceMemory larger = new FenceMemory(
                (int) Math.min(CAPACITY_MAX, grown(capacity(), handles)), grown(nameBytesMax(), nameBytes), nameSeed);
        larger.copyFrom(memory, size);
        memory.close();
        use(larger);
    }

    private static long grown(final long length, final long needed) {
        return needed <= length ? length : Math.max(needed, 2 * length);
    }

    /**
     * Sets the limits up to which {@link #checkOpen} admits new names, and reserves memory for them. Resources beyond
     * them stay, and their space is reused.
     */
    public void limit(final int resourcesMax, final long nameBytesMax) {
        reserve(resourcesMax, nameBytesMax);
        usage.limit(resourcesMax, Math.max(nameBytesMax, usage.nameBytes()));
    }

    /** {@return the table's use and limits; the object stays up to date} */
    public FenceUsage usage() {
        return usage;
    }

    @Override
    public int idleMax() {
        return idleMax;
    }

    /** Sets what {@link #idleMax()} returns. */
    public void idleMax(final int fences) {
        idleMax = fences;
    }

    @Override
    public int countWithoutRecord() {
        return usage.resources() - usage.stored();
    }

    /** Counts a named handle in its present state in, with {@code change} 1, or out, with -1. */
    private void count(final int handle, final int change) {
        usage.count(change, arena.nameLengthOf(handle), hasRecord(handle) || arena.isMarked(handle));
    }

    @Override
    public Verdict checkOpen(final OpenRequest request, final boolean sealVerified, final boolean hasSpace) {
        if (!sealVerified) {
            return Verdict.BAD_SEAL;
        }
        if (request.token() < floor) {
            return Verdict.STALE_TOKEN;
        }
        final int handle = find(request);
        if (handle != NO_HANDLE) {
            final long fence = token(handle);
            if (request.token() < fence) {
                return Verdict.STALE_TOKEN;
            }
            if (request.token() == fence) {
                return request.clientId() == arena.clientId(handle) ? Verdict.OPENED : Verdict.NOT_OWNER;
            }
        } else if (request.token() <= reclaimedToken) {
            return Verdict.STALE_TOKEN;
        } else if (isFullFor(request)) {
            return Verdict.TABLE_FULL;
        }
        return hasSpace ? Verdict.OPENED : Verdict.STORAGE_FULL;
    }

    @Override
    public int raise(final OpenRequest request) {
        return raise(request, vacantFirst == NO_HANDLE ? size : vacantFirst);
    }

    /**
     * Raises a fence that another table has decided. That table may order its vacant handles differently, so the handle
     * is given.
     *
     * @param newHandle for a new resource: a vacant handle, or {@link #size()}
     * @return the resource's handle
     * @throws IllegalStateException if the token does not exceed the fence, or that handle is not available
     */
    public int raise(final OpenRequest request, final int newHandle) {
        final int handle = find(request);
        final long fence = handle == NO_HANDLE ? reclaimedToken : token(handle);
        if (request.token() <= fence) {
            throw new IllegalStateException(
                    "a new fence must be higher than the current one: token=" + request.token() + " fence=" + fence);
        }
        return grant(handle == NO_HANDLE ? add(request, newHandle) : handle, request);
    }

    private int grant(final int handle, final OpenRequest request) {
        final long slot = slot(handle);
        putOffsetBase(handle, offsetNext(handle));
        UnsafeApi.putLong(slot + TOKEN_OFFSET, request.token());
        UnsafeApi.putLong(slot + OWNER_OFFSET, NO_SESSION);
        UnsafeApi.putInt(slot + RUNNING_CRC_OFFSET, 0);
        arena.grant(handle, request.clientId(), request.seal());
        onFence(request.token());
        return handle;
    }

    private void onFence(final long token) {
        if (token > fenceHighest) {
            fenceHighest = token;
        }
    }

    /** Returns the highest token that has been a fence, or 0. Any thread may call it, also after closing. */
    public long fenceHighest() {
        return fenceHighest;
    }

    /**
     * Restores a resource's saved state, without an owner. Resources must be restored in handle order. Call
     * {@link #assignOffsets} next.
     *
     * @param fence the resource's name and the grant that raised its fence
     * @param lastToken the token of the last accepted record, or 0 if there is none
     * @param runningCrc the CRC over the payload CRCs of the writes under the fence's token
     * @return the handle, which is the next unused one
     * @throws IllegalStateException if the resource is already in the table, or the table is full
     */
    public int restore(
            final OpenRequest fence,
            final long lastToken,
            final long lastSequence,
            final int lastPayloadCrc,
            final int runningCrc,
            final RecordRef lastRecord) {
        if (find(fence) != NO_HANDLE) {
            throw new IllegalStateException(
                    "cannot restore a resource that is already in the fence table: token=" + fence.token());
        }
        final int handle = grant(add(fence, size), fence);
        count(handle, -1);
        putLastRecord(slot(handle), lastToken, lastSequence, lastPayloadCrc, lastRecord);
        count(handle, 1);
        UnsafeApi.putInt(slot(handle) + RUNNING_CRC_OFFSET, runningCrc);
        return handle;
    }

    /**
     * Restores the next handle as vacant, in the order of {@link #restore}, and returns it.
     *
     * @throws IllegalStateException if the table is full
     */
    public int restoreVacant() {
        if (isClosed || size == capacity()) {
            throw new IllegalStateException("the fence table is full or closed: size=" + size);
        }
        memory.clear(size);
        vacate(size++);
        return size - 1;
    }

    /**
     * Records that a handle that was just restored has had another name before.
     *
     * @param token the token of the last fence that was reclaimed from it
     */
    public void restoreReclaimed(final int handle, final long token) {
        reclaimedToken = Math.max(reclaimedToken, token);
        onFence(token);
        if (isVacant(handle)) {
            UnsafeApi.putLong(slot(handle) + TOKEN_OFFSET, token);
        }
        arena.markReused(handle);
    }

    @Override
    public void reclaim(final int handle) {
        if (isVacant(handle) || hasRecord(handle)) {
            throw new IllegalStateException("only a fence without a record can be reclaimed: handle=" + handle);
        }
        reclaimedToken = Math.max(reclaimedToken, token(handle));
        count(handle, -1);
        index.remove(handle);
        vacate(handle);
    }

    /** The token stays, so that writes with it and older ones are still refused. */
    private void vacate(final int handle) {
        final long token = token(handle);
        UnsafeApi.setMemory(slot(handle), SLOT_LENGTH, (byte) 0);
        UnsafeApi.putLong(slot(handle) + TOKEN_OFFSET, token);
        arena.vacate(handle);
        assignOffsets(handle, 0, 0);
        linkVacant(handle, vacantFirst);
        linkVacant(NO_HANDLE, handle);
    }

    @Override
    public long reclaimedToken() {
        return reclaimedToken;
    }

    @Override
    public boolean isVacant(final int handle) {
        checkHandle(handle);
        return !arena.isNamed(handle);
    }

    @Override
    public int incarnation(final int handle) {
        checkHandle(handle);
        return arena.incarnation(handle);
    }

    @Override
    public boolean hasRecord(final int handle) {
        return hasRecordAt(slot(handle));
    }

    private static boolean hasRecordAt(final long slot) {
        return UnsafeApi.getLong(slot + LAST_TOKEN_OFFSET) != 0
                && UnsafeApi.getLong(slot + LAST_LOCATOR_OFFSET) != RecordRef.DELETION_LOCATOR;
    }

    @Override
    public void mark(final int handle) {
        if (!isVacant(handle)) {
            count(handle, -1);
            arena.isMarked(handle, true);
            count(handle, 1);
        }
    }

    @Override
    public boolean isMarkedEmpty(final int handle) {
        return !hasRecord(handle) && arena.isMarked(handle);
    }

    @Override
    public boolean isShortOfNameSpace() {
        return usage.nameBytesMax() - usage.nameBytes() < usage.nameBytesMax() / SLACK_DIVISOR;
    }

    /** {@return an empty table with the same sizes and name seed, which {@link #copyFrom} accepts} */
    public OffHeapFenceTable newEmptyCopy() {
        return new OffHeapFenceTable(capacity(), nameBytesMax(), payloadLengthMax, nameSeed);
    }

    /**
     * Replaces the whole content of this table, and its limits.
     *
     * @param source the table to copy; one of the two came from the other's {@link #newEmptyCopy()}
     */
    public void copyFrom(final OffHeapFenceTable source) {
        if (nameSeed != source.nameSeed || isClosed || source.isClosed) {
            throw new IllegalStateException("only an open table with the same name seed can be copied");
        }
        reserve(source.capacity(), source.nameBytesMax());
        memory.copyFrom(source.memory, source.size);
        usage.copyFrom(source.usage);
        idleMax = source.idleMax;
        isOpened = source.isOpened;
        size = source.size;
        floor = source.floor;
        reclaimedToken = source.reclaimedToken;
        vacantFirst = source.vacantFirst;
        largeOffsetBases.clear();
        source.largeOffsetBases.forEachLong(largeOffsetBases::put);
        provisional = source.provisional == null ? null : source.provisional.copy();
    }

    private static void putLastRecord(
            final long slot, final long token, final long sequence, final int payloadCrc, final RecordRef record) {
        UnsafeApi.putLong(slot + LAST_TOKEN_OFFSET, token);
        UnsafeApi.putLong(slot + LAST_SEQUENCE_OFFSET, sequence);
        UnsafeApi.putLong(slot + LAST_POSITION_OFFSET, record.position());
        UnsafeApi.putLong(slot + LAST_LOCATOR_OFFSET, record.locator());
        UnsafeApi.putInt(slot + LAST_GENERATION_OFFSET, Math.toIntExact(record.generation()));
        UnsafeApi.putInt(slot + LAST_PAYLOAD_CRC_OFFSET, payloadCrc);
    }

    @Override
    public void raiseFloor(final long token) {
        if (token < floor || isOpened) {
            throw new IllegalStateException("the token floor cannot be lowered, or changed after an open: token="
                    + token + " floor=" + floor + " isOpened=" + isOpened);
        }
        floor = token;
    }

    @Override
    public long floor() {
        return floor;
    }

    @Override
    public void suspend(final int handle, final long session) {
        UnsafeApi.putLong(slot(handle) + OWNER_OFFSET, -session);
    }

    @Override
    public Verdict opened(final int handle, final long token, final long clientId, final long session) {
        final long slot = slot(handle);
        final long fence = UnsafeApi.getLong(slot + TOKEN_OFFSET);
        if (token > fence || session == NO_SESSION) {
            throw new IllegalStateException("cannot complete an open without a session or above the fence: handle="
                    + handle + " token=" + token + " fence=" + fence + " session=" + session);
        }
        if (token < fence || token < floor || !arena.isNamed(handle)) {
            return Verdict.STALE_TOKEN;
        }
        final long opener = Math.abs(UnsafeApi.getLong(slot + OWNER_OFFSET));
        if (clientId != arena.clientId(handle) || opener != NO_SESSION && opener != session) {
            return Verdict.NOT_OWNER;
        }
        UnsafeApi.putLong(slot + OWNER_OFFSET, session);
        isOpened = true;
        return Verdict.OPENED;
    }

    @Override
    public Verdict checkWrite(final long session, final WriteRequest request, final boolean hasSpace) {
        final int handle = request.handle();
        if (handle < 0 || handle >= size) {
            return Verdict.UNKNOWN_RESOURCE;
        }
        final long slot = slot(handle);
        final long fence = UnsafeApi.getLong(slot + TOKEN_OFFSET);
        if (request.token() < fence) {
            return Verdict.STALE_TOKEN;
        }
        final long owner = UnsafeApi.getLong(slot + OWNER_OFFSET);
        if (request.token() > fence || owner <= NO_SESSION) {
            return request.token() < floor ? Verdict.STALE_TOKEN : Verdict.NOT_OPEN;
        }
        if (session != owner) {
            return Verdict.NOT_OWNER;
        }
        final long sequenceLast = sequenceLastAt(slot);
        if (request.sequence() <= sequenceLast) {
            return isPayloadMismatch(slot, request, sequenceLast) ? Verdict.PAYLOAD_MISMATCH : Verdict.DUPLICATE;
        }
        // Not sequence > sequenceLast + 1, which overflows after the highest sequence.
        if (request.sequence() - sequenceLast > 1) {
            return Verdict.SEQUENCE_GAP;
        }
        return checkPayload(request, hasSpace);
    }

    @Override
    public void accepted(
            final int handle, final long token, final long sequence, final int payloadCrc, final RecordRef record) {
        final long slot = slot(handle);
        final long fence = UnsafeApi.getLong(slot + TOKEN_OFFSET);
        final long sequenceLast = sequenceLastAt(slot);
        if (token != fence || sequence - sequenceLast != 1) {
            throw new IllegalStateException(
                    "the record does not have the fence's token and the next sequence: handle=" + handle + " token="
                            + token + " fence=" + fence + " sequence=" + sequence + " sequenceLast=" + sequenceLast);
        }
        final int runningCrc = UnsafeApi.getInt(slot + RUNNING_CRC_OFFSET);
        UnsafeApi.putInt(slot + RUNNING_CRC_OFFSET, PayloadCrc.fold(runningCrc, payloadCrc));
        if (hasRecordAt(slot) && !record.isDeletion()) {
            putLastRecord(slot, token, sequence, payloadCrc, record);
        } else {
            acceptFirstOrDeletion(handle, token, sequence, payloadCrc, record);
        }
    }

    private void acceptFirstOrDeletion(
            final int handle, final long token, final long sequence, final int payloadCrc, final RecordRef record) {
        count(handle, -1);
        putLastRecord(slot(handle), token, sequence, payloadCrc, record);
        if (record.isDeletion()) {
            assignOffsets(handle, 0, 0);
            arena.isMarked(handle, false);
        }
        count(handle, 1);
    }

    @Override
    public boolean isNumbered() {
        return provisional == null;
    }

    /** Sets whether the offsets are final. In a new table they are. */
    public void isNumbered(final boolean isNumbered) {
        if (isNumbered != isNumbered()) {
            provisional = isNumbered ? null : new ProvisionalOffsets();
        }
    }

    @Override
    public long offsetNext(final int handle) {
        final int base = UnsafeApi.getInt(slot(handle) + OFFSET_BASE_OFFSET);
        return sequenceLast(handle) + (base == OFFSET_BASE_LARGE ? largeOffsetBases.get(handle) : base);
    }

    private void putOffsetBase(final int handle, final long base) {
        final boolean isLarge = base <= OFFSET_BASE_LARGE || base > Integer.MAX_VALUE;
        UnsafeApi.putInt(slot(handle) + OFFSET_BASE_OFFSET, isLarge ? OFFSET_BASE_LARGE : (int) base);
        if (isLarge) {
            largeOffsetBases.put(handle, base);
        } else {
            largeOffsetBases.remove(handle);
        }
    }

    /** Returns what {@link #assignOffsets} stored since the last deletion, or 0 if the table is numbered. */
    public long provisionalOffsetTrimmed(final int handle) {
        return provisional == null ? 0 : provisional.trimmed(handle);
    }

    /**
     * Sets a resource's offsets, as recovered from the journal or assigned by a leader.
     *
     * @param offsetTrimmed the lowest offset that may be read; stored only while the table is not numbered
     * @param offsetNext the offset of the next record
     */
    public void assignOffsets(final int handle, final long offsetTrimmed, final long offsetNext) {
        putOffsetBase(handle, offsetNext - sequenceLast(handle));
        if (provisional != null) {
            provisional.trimmed(handle, offsetTrimmed);
        }
    }

    @Override
    public void disown(final int handle, final long session) {
        final long slot = slot(handle);
        if (UnsafeApi.getLong(slot + OWNER_OFFSET) == session) {
            UnsafeApi.putLong(slot + OWNER_OFFSET, NO_SESSION);
        }
    }

    @Override
    public int find(final OpenRequest request) {
        if (size == 0) {
            return NO_HANDLE;
        }
        return index.find(request.nameBuffer(), request.nameOffset(), request.nameLength());
    }

    @Override
    public int size() {
        return size;
    }

    /** Returns the number of resources that the memory holds. */
    public int capacity() {
        return memory.capacity();
    }

    /** Returns the total length of names that the memory holds, in bytes. */
    public long nameBytesMax() {
        return arena.nameBytesMax();
    }

    /** Returns the off-heap memory that this table allocated, in bytes. */
    public long memoryLength() {
        return memory.length();
    }

    @Override
    public long token(final int handle) {
        return UnsafeApi.getLong(slot(handle) + TOKEN_OFFSET);
    }

    @Override
    public long clientId(final int handle) {
        return isVacant(handle) ? 0 : arena.clientId(handle);
    }

    @Override
    public long seal(final int handle) {
        return isVacant(handle) ? 0 : arena.seal(handle);
    }

    @Override
    public long owner(final int handle) {
        return Math.max(NO_SESSION, UnsafeApi.getLong(slot(handle) + OWNER_OFFSET));
    }

    @Override
    public long user(final int handle) {
        return Math.abs(UnsafeApi.getLong(slot(handle) + OWNER_OFFSET));
    }

    @Override
    public long sequenceLast(final int handle) {
        return sequenceLastAt(slot(handle));
    }

    @Override
    public int runningCrc(final int handle) {
        return UnsafeApi.getInt(slot(handle) + RUNNING_CRC_OFFSET);
    }

    @Override
    public long lastToken(final int handle) {
        return UnsafeApi.getLong(slot(handle) + LAST_TOKEN_OFFSET);
    }

    @Override
    public long lastSequence(final int handle) {
        return UnsafeApi.getLong(slot(handle) + LAST_SEQUENCE_OFFSET);
    }

    @Override
    public int lastPayloadCrc(final int handle) {
        return UnsafeApi.getInt(slot(handle) + LAST_PAYLOAD_CRC_OFFSET);
    }

    @Override
    public void lastRecord(final int handle, final RecordRef record) {
        final long slot = slot(handle);
        record.set(
                UnsafeApi.getInt(slot + LAST_GENERATION_OFFSET),
                UnsafeApi.getLong(slot + LAST_POSITION_OFFSET),
                UnsafeApi.getLong(slot + LAST_LOCATOR_OFFSET));
    }

    @Override
    public long refusals(final int handle) {
        checkHandle(handle);
        return arena.refusals(handle);
    }

    @Override
    public void refusals(final int handle, final long refusals) {
        checkHandle(handle);
        arena.refusals(handle, refusals);
    }

    @Override
    public int copyName(final int handle, final MutableDirectBuffer buffer, final int offset) {
        checkHandle(handle);
        return arena.copyName(handle, buffer, offset);
    }

    @Override
    public void close() {
        isClosed = true;
        size = 0;
        memory.close();
    }

    private int add(final OpenRequest request, final int handle) {
        if (isClosed || size == capacity() && vacantFirst == NO_HANDLE || !arena.hasRoom(request.nameLength())) {
            throw new IllegalStateException("the fence table is full or closed: size=" + size + " capacity="
                    + capacity() + " nameLength=" + request.nameLength() + " isClosed=" + isClosed);
        }
        final boolean isNext = handle == size && size < capacity();
        if (!isNext && !isVacant(handle)) {
            throw new IllegalStateException("the handle has another name: handle=" + handle);
        }
        index.add(handle, request.nameBuffer(), request.nameOffset(), request.nameLength());
        if (isNext) {
            memory.clear(size++);
        } else {
            takeVacant(handle);
        }
        arena.addName(handle, size, request.nameBuffer(), request.nameOffset(), request.nameLength());
        count(handle, 1);
        return handle;
    }

    private void takeVacant(final int handle) {
        linkVacant((int) arena.seal(handle), (int) arena.clientId(handle));
    }

    private void linkVacant(final int previous, final int next) {
        if (previous == NO_HANDLE) {
            vacantFirst = next;
        } else {
            arena.grant(previous, next, arena.seal(previous));
        }
        if (next != NO_HANDLE) {
            arena.grant(next, arena.clientId(next), previous);
        }
    }

    private boolean isFullFor(final OpenRequest request) {
        return size >= usage.resourcesMax() && vacantFirst == NO_HANDLE
                || usage.nameBytes() + request.nameLength() > usage.nameBytesMax()
                || !arena.hasRoom(request.nameLength());
    }

    private Verdict checkPayload(final WriteRequest request, final boolean hasSpace) {
        final int length = request.payloadLength();
        if (length > payloadLengthMax) {
            return Verdict.TOO_LARGE;
        }
        if (request.payloadCrc() != payloadCrc.compute(request.payloadBuffer(), request.payloadOffset(), length)
                && !request.isDeletion()) {
            return Verdict.CORRUPT_PAYLOAD;
        }
        return hasSpace ? Verdict.ACCEPTED : Verdict.STORAGE_FULL;
    }

    private static boolean isPayloadMismatch(final long slot, final WriteRequest request, final long sequenceLast) {
        return request.sequence() == sequenceLast
                && request.payloadCrc() != UnsafeApi.getInt(slot + LAST_PAYLOAD_CRC_OFFSET);
    }

    private static long sequenceLastAt(final long slot) {
        final boolean isUnderFence =
                UnsafeApi.getLong(slot + LAST_TOKEN_OFFSET) == UnsafeApi.getLong(slot + TOKEN_OFFSET);
        return isUnderFence ? UnsafeApi.getLong(slot + LAST_SEQUENCE_OFFSET) : 0;
    }

    private long slot(final int handle) {
        checkHandle(handle);
        return slotsAddress + ((long) handle << SLOT_SHIFT);
    }

    private void checkHandle(final int handle) {
        if (handle < 0 || handle >= size) {
            throw new IllegalStateException("unknown resource handle: handle=" + handle + " size=" + size);
        }
    }
}
