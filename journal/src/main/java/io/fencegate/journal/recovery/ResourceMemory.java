package io.fencegate.journal.recovery;

import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The off-heap storage of a {@link FenceLedger}: one slot per handle, the names, and a hash index from name to handle.
 * A resource with a 24-byte name takes about 180 bytes.
 * <pre>
 *    0                              8
 *   +------------------------------+------------------------------+
 *  0|            token             |          lastToken           |  from the journal: the fence,
 *   +------------------------------+------------------------------+  and the last accepted record
 * 16|         lastSequence         |         lastPosition         |
 *   +------------------------------+------------------------------+
 * 32|         lastLocator          |        lastGeneration        |
 *   +---------------+--------------+------------------------------+
 * 48|lastPayloadCrc |  runningCrc  |          offsetNext          |  a write touches only these 64 bytes
 *   +---------------+--------------+------------------------------+
 * 64|           clientId           |             seal             |
 *   +------------------------------+------------------------------+
 * 80|         loggedToken          |        loggedClientId        |  from the fence log
 *   +------------------------------+------------------------------+
 * 96|          loggedSeal          |        reclaimedToken        |  negative while only the fence log has that reclaim
 *   +------------------------------+------------------------------+
 *112|          nameOffset          |         incarnation          |
 *   +------------------------------+------------------------------+
 *128|        offsetTrimmed         |         kept: 0 or 1         |
 *   +------------------------------+------------------------------+
 *  name    length (1 byte) | bytes; length 0 for a vacant handle
 *  index   handle + 1 in each bucket, or 0 if free; linear probing, at most half full
 * </pre>
 *
 * <p>Not thread-safe.
 */
final class ResourceMemory implements AutoCloseable {
    static final int TOKEN = 0;
    static final int LAST_TOKEN = 8;
    static final int LAST_SEQUENCE = 16;
    static final int LAST_POSITION = 24;
    static final int LAST_LOCATOR = 32;
    static final int LAST_GENERATION = 40;
    static final int LAST_PAYLOAD_CRC = 48;
    static final int RUNNING_CRC = 52;
    static final int OFFSET_NEXT = 56;
    static final int CLIENT_ID = 64;
    static final int SEAL = 72;
    static final int LOGGED_TOKEN = 80;
    static final int LOGGED_CLIENT_ID = 88;
    static final int LOGGED_SEAL = 96;
    static final int RECLAIMED_TOKEN = 104;
    static final int INCARNATION = 120;
    static final int OFFSET_TRIMMED = 128;
    static final int KEPT = 136;

    private static final int NAME_OFFSET = 112;
    private static final int SLOT_LENGTH = 144;
    private static final long BUCKETS_INITIAL = 1 << 10;
    private static final long NAMES_SLACK = 64 << 10;

    private final NameHash hash;
    private final GrowingMemory slots = new GrowingMemory();
    private GrowingMemory names = new GrowingMemory();
    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);
    private GrowingMemory index = new GrowingMemory();
    private long buckets;
    private long namesLength;
    private long nameBytes;
    private int size;

    ResourceMemory(final long seed) {
        hash = new NameHash(seed);
    }

    int size() {
        return size;
    }

    /** Returns the total length of all names. */
    long nameBytes() {
        return nameBytes;
    }

    /** Returns the address of a slot, valid until the next handle is added. */
    long slot(final int handle) {
        return slots.address() + (long) handle * SLOT_LENGTH;
    }

    /** Points {@code view} at a handle's name, valid until a handle is next added, named or vacated. */
    void name(final int handle, final UnsafeBuffer view) {
        final long at = names.address() + UnsafeApi.getLong(slot(handle) + NAME_OFFSET);
        view.wrap(at + 1, UnsafeApi.getByte(at) & 0xFF);
    }

    boolean isNamed(final int handle, final DirectBuffer bytes) {
        name(handle, name);
        if (name.capacity() != bytes.capacity()) {
            return false;
        }
        for (int i = 0; i < name.capacity(); i++) {
            if (name.getByte(i) != bytes.getByte(i)) {
                return false;
            }
        }
        return true;
    }

    boolean isVacant(final int handle) {
        name(handle, name);
        return name.capacity() == 0;
    }

    /** Adds a vacant handle whose slot is all zeros. */
    void addVacant() {
        if (2L * (size + 1) > buckets) {
            growIndex();
        }
        slots.ensureCapacity((size + 1L) * SLOT_LENGTH);
        names.ensureCapacity(namesLength + 1);
        UnsafeApi.setMemory(slot(size), SLOT_LENGTH, (byte) 0);
        UnsafeApi.putLong(slot(size) + NAME_OFFSET, namesLength);
        UnsafeApi.putByte(names.address() + namesLength++, (byte) 0);
        size++;
    }

    /** Returns the handle that has a name, or -1. */
    int find(final DirectBuffer bytes) {
        if (size == 0) {
            return -1;
        }
        long bucket = bucketOf(bytes);
        while (handleAt(bucket) >= 0 && !isNamed(handleAt(bucket), bytes)) {
            bucket = next(bucket);
        }
        return handleAt(bucket);
    }

    /** Names a vacant handle and returns it. If another handle has this name, returns that one and changes nothing. */
    int assign(final int handle, final DirectBuffer bytes) {
        long bucket = bucketOf(bytes);
        while (handleAt(bucket) >= 0) {
            if (isNamed(handleAt(bucket), bytes)) {
                return handleAt(bucket);
            }
            bucket = next(bucket);
        }
        if (namesLength > 2 * (nameBytes + size) + NAMES_SLACK) {
            compactNames();
        }
        names.ensureCapacity(namesLength + 1 + bytes.capacity());
        final long at = names.address() + namesLength;
        UnsafeApi.putLong(slot(handle) + NAME_OFFSET, namesLength);
        UnsafeApi.putByte(at, (byte) bytes.capacity());
        for (int i = 0; i < bytes.capacity(); i++) {
            UnsafeApi.putByte(at + 1 + i, bytes.getByte(i));
        }
        namesLength += 1 + bytes.capacity();
        nameBytes += bytes.capacity();
        putHandle(bucket, handle);
        return handle;
    }

    /** Removes a handle's name, and clears its slot. */
    void vacate(final int handle) {
        final long nameOffset = UnsafeApi.getLong(slot(handle) + NAME_OFFSET);
        if (!isVacant(handle)) {
            nameBytes -= name.capacity();
            unindex(handle);
            UnsafeApi.putByte(names.address() + nameOffset, (byte) 0);
        }
        UnsafeApi.setMemory(slot(handle), SLOT_LENGTH, (byte) 0);
        UnsafeApi.putLong(slot(handle) + NAME_OFFSET, nameOffset);
    }

    /** Removes a handle from the index, and reinserts the rest of its probe sequence so that no lookup ends early. */
    private void unindex(final int handle) {
        long bucket = bucketOf(handle);
        while (handleAt(bucket) != handle) {
            bucket = next(bucket);
        }
        for (int other = handle; other >= 0; other = handleAt(bucket)) {
            putHandle(bucket, -1);
            if (other != handle) {
                reindex(other);
            }
            bucket = next(bucket);
        }
    }

    private void reindex(final int handle) {
        long bucket = bucketOf(handle);
        while (handleAt(bucket) >= 0) {
            bucket = next(bucket);
        }
        putHandle(bucket, handle);
    }

    private void compactNames() {
        final GrowingMemory compacted = new GrowingMemory();
        compacted.ensureCapacity(nameBytes + size);
        namesLength = 0;
        for (int handle = 0; handle < size; handle++) {
            name(handle, name);
            UnsafeApi.copyMemory(name.addressOffset() - 1, compacted.address() + namesLength, 1 + name.capacity());
            UnsafeApi.putLong(slot(handle) + NAME_OFFSET, namesLength);
            namesLength += 1 + name.capacity();
        }
        names.close();
        names = compacted;
    }

    private void putHandle(final long bucket, final int handle) {
        UnsafeApi.putInt(index.address() + bucket * Integer.BYTES, handle + 1);
    }

    private long bucketOf(final int handle) {
        name(handle, name);
        return bucketOf(name);
    }

    private void growIndex() {
        index.close();
        index = new GrowingMemory();
        buckets = Math.max(BUCKETS_INITIAL, 2 * buckets);
        index.ensureCapacity(buckets * Integer.BYTES);
        UnsafeApi.setMemory(index.address(), buckets * Integer.BYTES, (byte) 0);
        for (int handle = 0; handle < size; handle++) {
            if (!isVacant(handle)) {
                reindex(handle);
            }
        }
    }

    private long bucketOf(final DirectBuffer bytes) {
        return hash.hash(bytes) & buckets - 1;
    }

    private long next(final long bucket) {
        return bucket + 1 & buckets - 1;
    }

    private int handleAt(final long bucket) {
        return UnsafeApi.getInt(index.address() + bucket * Integer.BYTES) - 1;
    }

    @Override
    public void close() {
        slots.close();
        names.close();
        index.close();
        buckets = 0;
        namesLength = 0;
        nameBytes = 0;
        size = 0;
    }
}
