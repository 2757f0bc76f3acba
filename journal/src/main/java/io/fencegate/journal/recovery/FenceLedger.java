package io.fencegate.journal.recovery;

import static io.fencegate.journal.recovery.ResourceMemory.CLIENT_ID;
import static io.fencegate.journal.recovery.ResourceMemory.INCARNATION;
import static io.fencegate.journal.recovery.ResourceMemory.KEPT;
import static io.fencegate.journal.recovery.ResourceMemory.LAST_GENERATION;
import static io.fencegate.journal.recovery.ResourceMemory.LAST_LOCATOR;
import static io.fencegate.journal.recovery.ResourceMemory.LAST_PAYLOAD_CRC;
import static io.fencegate.journal.recovery.ResourceMemory.LAST_POSITION;
import static io.fencegate.journal.recovery.ResourceMemory.LAST_SEQUENCE;
import static io.fencegate.journal.recovery.ResourceMemory.LAST_TOKEN;
import static io.fencegate.journal.recovery.ResourceMemory.LOGGED_CLIENT_ID;
import static io.fencegate.journal.recovery.ResourceMemory.LOGGED_SEAL;
import static io.fencegate.journal.recovery.ResourceMemory.LOGGED_TOKEN;
import static io.fencegate.journal.recovery.ResourceMemory.OFFSET_NEXT;
import static io.fencegate.journal.recovery.ResourceMemory.OFFSET_TRIMMED;
import static io.fencegate.journal.recovery.ResourceMemory.RECLAIMED_TOKEN;
import static io.fencegate.journal.recovery.ResourceMemory.RUNNING_CRC;
import static io.fencegate.journal.recovery.ResourceMemory.SEAL;
import static io.fencegate.journal.recovery.ResourceMemory.TOKEN;

import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The off-heap table of all resources, which recovery builds from the fence log and the journal. It enforces their
 * invariants: handles are consecutive and have one name each, tokens never decrease (S3), and each token's sequences
 * are 1, 2, 3 … (S4). Both sources record the same opens in the same order, so one can only be ahead of the other, and
 * a resource's fence is the higher of the two.
 *
 * <p>Offsets are not stored in the records. This table derives them, by counting each resource's accepted writes.
 *
 * <p>A reclaim ends a handle's name. The source that is read second may still mention that name, and such entries are
 * skipped. They are recognised by a token at or below the reclaimed one, since a handle's tokens rise across names.
 *
 * <p>Recovery reads the fence log first. Each method that updates the table returns a description of the violated
 * invariant, or null. Not thread-safe.
 */
public final class FenceLedger implements AutoCloseable {
    private final ResourceMemory memory;
    private int journaled;
    private int logged;
    private long floor;
    private boolean isNumbered;

    /**
     * Creates an empty table.
     *
     * @param nameSeed the seed of the name index; it must be random and unknown to clients, and affects no result
     */
    public FenceLedger(final long nameSeed) {
        memory = new ResourceMemory(nameSeed);
    }

    /** Adds the next resource of a checkpoint. Returns the violation, or null. */
    public String restore(final FenceState resource) {
        if (resource.handle() != memory.size()) {
            return "checkpoint handles are not consecutive: handle=" + resource.handle() + " expected=" + memory.size();
        }
        final String violation = bindName(resource.handle(), resource.name());
        if (violation != null) {
            return violation;
        }
        final long slot = memory.slot(resource.handle());
        putReclaimed(slot, resource.reclaimedToken(), resource.isReclaimJournaled());
        if (resource.isJournaled()) {
            putGrant(slot + TOKEN, slot + CLIENT_ID, slot + SEAL, resource);
        } else {
            putGrant(slot + LOGGED_TOKEN, slot + LOGGED_CLIENT_ID, slot + LOGGED_SEAL, resource);
        }
        UnsafeApi.putLong(slot + LAST_TOKEN, resource.lastToken());
        UnsafeApi.putLong(slot + LAST_SEQUENCE, resource.lastSequence());
        UnsafeApi.putLong(slot + LAST_POSITION, resource.lastPosition());
        UnsafeApi.putLong(slot + LAST_LOCATOR, resource.lastLocator());
        UnsafeApi.putLong(slot + LAST_GENERATION, resource.lastGeneration());
        UnsafeApi.putInt(slot + LAST_PAYLOAD_CRC, resource.lastPayloadCrc());
        UnsafeApi.putInt(slot + RUNNING_CRC, resource.runningCrc());
        putOffsets(slot, resource.offsetTrimmed(), resource.offsetNext(), resource.incarnation());
        UnsafeApi.putLong(slot + KEPT, resource.kept());
        journaled = memory.size();
        logged = memory.size();
        return null;
    }

    private static void putGrant(
            final long tokenAt, final long clientIdAt, final long sealAt, final FenceState resource) {
        UnsafeApi.putLong(tokenAt, resource.token());
        UnsafeApi.putLong(clientIdAt, resource.clientId());
        UnsafeApi.putLong(sealAt, resource.seal());
    }

    private static void putOffsets(final long slot, final long trimmed, final long next, final long incarnation) {
        UnsafeApi.putLong(slot + OFFSET_TRIMMED, trimmed);
        UnsafeApi.putLong(slot + OFFSET_NEXT, next);
        UnsafeApi.putLong(slot + INCARNATION, incarnation);
    }

    /** Restores a checkpoint's token floor and {@link #isNumbered()}. */
    public void restoreHeader(final EntrySource source) {
        applyFloor(source.checkpoint().floor());
        isNumbered = source.isNumbered();
    }

    /** Sets the number of handles that were assigned before the next fence log entry. */
    void expectLogged(final int resources) {
        logged = resources;
    }

    /** Applies a fence or a reclaim from the fence log. Returns the violation, or null. */
    public String apply(final EntryView entry) {
        final int handle = entry.handle();
        if (entry.kind() == EntryView.Kind.RECLAIM) {
            return handle < 0 || handle >= logged ? unknown(handle, logged) : reclaim(handle, entry.token(), false);
        }
        if (isReclaimed(handle, entry.token())) {
            logged = Math.max(logged, handle + 1);
            return null;
        }
        final String violation = checkRaised(handle, logged, LOGGED_TOKEN, entry.token(), entry.name());
        if (violation == null) {
            logged = Math.max(logged, handle + 1);
            final long slot = memory.slot(handle);
            UnsafeApi.putLong(slot + LOGGED_TOKEN, entry.token());
            UnsafeApi.putLong(slot + LOGGED_CLIENT_ID, entry.clientId());
            UnsafeApi.putLong(slot + LOGGED_SEAL, entry.seal());
            return checkSameGrant(handle, slot);
        }
        return violation;
    }

    /**
     * Takes over a resource's fence from a table that is further ahead. Call it in handle order. Returns the violation,
     * or null.
     */
    String raise(final FenceState resource) {
        final int handle = resource.handle();
        if (resource.isVacant()) {
            return null;
        }
        final String violation = bindName(handle, resource.name());
        if (violation != null) {
            return violation;
        }
        logged = Math.max(logged, handle + 1);
        final long slot = memory.slot(handle);
        putGrant(slot + LOGGED_TOKEN, slot + LOGGED_CLIENT_ID, slot + LOGGED_SEAL, resource);
        return checkSameGrant(handle, slot);
    }

    /**
     * Vacates a handle, unless this reclaim was already applied.
     *
     * @param isJournaled whether the journal holds the reclaim, or only the fence log does
     * @return the violation, or null
     */
    String reclaim(final int handle, final long token, final boolean isJournaled) {
        if (handle < 0 || token <= 0) {
            return "invalid reclaim: handle=" + handle + " token=" + token;
        }
        // After power loss, reclaims are journaled before the fences that first used their handles.
        while (memory.size() <= handle) {
            memory.addVacant();
        }
        journaled = isJournaled ? Math.max(journaled, handle + 1) : journaled;
        final long slot = memory.slot(handle);
        if (token > reclaimedToken(slot)) {
            final long fence = Math.max(UnsafeApi.getLong(slot + TOKEN), UnsafeApi.getLong(slot + LOGGED_TOKEN));
            if (token < fence) {
                return "S3 is violated, a reclaim is below the fence: handle=" + handle + " token=" + token + " fence="
                        + fence;
            }
            memory.vacate(handle);
            putReclaimed(slot, token, isJournaled);
        } else if (token == reclaimedToken(slot) && isJournaled) {
            putReclaimed(slot, token, true);
        }
        return null;
    }

    private static void putReclaimed(final long slot, final long token, final boolean isJournaled) {
        UnsafeApi.putLong(slot + RECLAIMED_TOKEN, isJournaled ? token : -token);
    }

    private static long reclaimedToken(final long slot) {
        return Math.abs(UnsafeApi.getLong(slot + RECLAIMED_TOKEN));
    }

    private static boolean isReclaimJournaled(final long slot) {
        return UnsafeApi.getLong(slot + RECLAIMED_TOKEN) >= 0;
    }

    private boolean isReclaimed(final int handle, final long token) {
        return handle >= 0 && handle < memory.size() && token > 0 && token <= reclaimedToken(memory.slot(handle));
    }

    /** Returns whether a record's resource is reclaimed in the fence log, but not yet in the records read so far. */
    private boolean precedesReclaim(final RecordView record) {
        return isReclaimed(record.handle(), record.token()) && !isReclaimJournaled(memory.slot(record.handle()));
    }

    private static String checkSameGrant(final int handle, final long slot) {
        final long token = UnsafeApi.getLong(slot + TOKEN);
        final boolean agree = token != UnsafeApi.getLong(slot + LOGGED_TOKEN)
                || UnsafeApi.getLong(slot + CLIENT_ID) == UnsafeApi.getLong(slot + LOGGED_CLIENT_ID)
                        && UnsafeApi.getLong(slot + SEAL) == UnsafeApi.getLong(slot + LOGGED_SEAL);
        return agree
                ? null
                : "fence log and journal contradict each other, one token has two grants: handle=" + handle + " token="
                        + token;
    }

    /** Applies a record that a {@link RecordChain} has verified. Returns the violation, or null. */
    public String apply(final RecordView record) {
        return switch (record.kind()) {
            case WRITE_ACCEPTED -> applyAccepted(record);
            case FENCE_RAISED -> applyRaised(record);
            case FENCE_RECLAIMED -> reclaim(record.handle(), record.token(), true);
            case REQUEST_REFUSED -> record.handle() == RecordView.NO_HANDLE ? null : unknown(record.handle());
            case RESOURCE_REOPENED -> unknown(record.handle());
            case RESOURCE_TRIMMED -> applyTrimmed(record);
            case OFFSETS_ASSIGNED -> applyAssigned(record);
            case GENERATION_STARTED -> {
                isNumbered |= record.isNumbering();
                yield applyFloor(record.token());
            }
            case DEFECT -> record.defect();
        };
    }

    /**
     * Applies the token floor of a checkpoint or a generation's start record; 0 means none. Returns the violation, or
     * null.
     */
    String applyFloor(final long token) {
        if (token < floor) {
            return "S3 is violated, the token floor decreases: floor=" + token + " before=" + floor;
        }
        floor = token;
        return null;
    }

    private String applyRaised(final RecordView record) {
        final int handle = record.handle();
        final long token = record.token();
        if (precedesReclaim(record)) {
            journaled = Math.max(journaled, handle + 1);
            return null;
        }
        final String violation = checkRaised(handle, journaled, TOKEN, token, record.bytes());
        if (violation != null) {
            return violation;
        }
        journaled = Math.max(journaled, handle + 1);
        final long slot = memory.slot(handle);
        UnsafeApi.putLong(slot + TOKEN, token);
        UnsafeApi.putLong(slot + CLIENT_ID, record.clientId());
        UnsafeApi.putLong(slot + SEAL, record.seal());
        UnsafeApi.putInt(slot + RUNNING_CRC, 0);
        return checkSameGrant(handle, slot);
    }

    private String checkRaised(
            final int handle, final int known, final int tokenOffset, final long token, final DirectBuffer name) {
        if (token <= 0) {
            return "token is not positive: handle=" + handle + " token=" + token;
        }
        if (handle < 0 || handle > known) {
            return unknown(handle, known);
        }
        final String violation =
                name.capacity() == 0 ? "a fence has no name: handle=" + handle : bindName(handle, name);
        if (violation != null) {
            return violation;
        }
        final long slot = memory.slot(handle);
        final long fence = Math.max(UnsafeApi.getLong(slot + tokenOffset), reclaimedToken(slot));
        return token > fence
                ? null
                : "S3 is violated, the fence does not increase: handle=" + handle + " token=" + token + " fence="
                        + fence;
    }

    private String bindName(final int handle, final DirectBuffer name) {
        if (handle == memory.size()) {
            memory.addVacant();
        }
        if (!memory.isVacant(handle)) {
            return memory.isNamed(handle, name) ? null : "one handle has two names: handle=" + handle;
        }
        final int other = name.capacity() == 0 ? handle : memory.assign(handle, name);
        return other == handle ? null : "one name has two handles: handle=" + handle + " other=" + other;
    }

    private String applyAccepted(final RecordView record) {
        final int handle = record.handle();
        if (handle < 0 || handle >= journaled) {
            return unknown(handle, journaled);
        }
        final long slot = memory.slot(handle);
        final long token = UnsafeApi.getLong(slot + TOKEN);
        if (record.token() != token) {
            if (precedesReclaim(record)) {
                return null;
            }
            return "S3 is violated, a write's token differs from the fence: handle=" + handle + " token="
                    + record.token() + " fence=" + token;
        }
        if (token < floor) {
            return "S3 is violated, a write is below the token floor: handle=" + handle + " token=" + token + " floor="
                    + floor;
        }
        final long before = UnsafeApi.getLong(slot + LAST_TOKEN) == token ? UnsafeApi.getLong(slot + LAST_SEQUENCE) : 0;
        if (record.sequence() != before + 1) {
            return "S4 is violated, sequences are not consecutive: handle=" + handle + " token=" + token + " sequence="
                    + record.sequence() + " expected=" + (before + 1);
        }
        UnsafeApi.putLong(slot + LAST_TOKEN, token);
        UnsafeApi.putLong(slot + LAST_SEQUENCE, record.sequence());
        UnsafeApi.putLong(slot + LAST_POSITION, record.position());
        UnsafeApi.putLong(slot + LAST_LOCATOR, record.isDeletion() ? FenceState.DELETION_LOCATOR : record.locator());
        UnsafeApi.putLong(slot + LAST_GENERATION, record.generation());
        UnsafeApi.putInt(slot + LAST_PAYLOAD_CRC, record.payloadCrc());
        UnsafeApi.putInt(
                slot + RUNNING_CRC, RunningCrc.fold(UnsafeApi.getInt(slot + RUNNING_CRC), record.payloadCrc()));
        count(slot, record);
        return null;
    }

    private static void count(final long slot, final RecordView record) {
        if (UnsafeApi.getLong(slot + KEPT) == FenceState.KEPT_AFTER_DELETION) {
            UnsafeApi.putLong(slot + KEPT, FenceState.KEPT);
        }
        if (record.isDeletion()) {
            putOffsets(slot, 0, 0, 0);
            return;
        }
        final long offset = UnsafeApi.getLong(slot + OFFSET_NEXT);
        UnsafeApi.putLong(slot + OFFSET_NEXT, offset + 1);
        if (offset == 0) {
            UnsafeApi.putLong(slot + INCARNATION, record.position());
        }
    }

    private String applyTrimmed(final RecordView record) {
        if (precedesReclaim(record)) {
            return null;
        }
        final String violation = checkFence(record, "a trim");
        if (violation != null) {
            return violation;
        }
        final long slot = memory.slot(record.handle());
        final long next = UnsafeApi.getLong(slot + OFFSET_NEXT);
        if (record.offsetTrimmed() < 0 || record.offsetTrimmed() > next) {
            return "S7 is violated, a trim is outside the resource's offsets: handle=" + record.handle()
                    + " offsetBefore=" + record.offsetTrimmed() + " offsetNext=" + next;
        }
        UnsafeApi.putLong(
                slot + OFFSET_TRIMMED, Math.max(UnsafeApi.getLong(slot + OFFSET_TRIMMED), record.offsetTrimmed()));
        final boolean isDeleted = UnsafeApi.getLong(slot + LAST_LOCATOR) == FenceState.DELETION_LOCATOR;
        UnsafeApi.putLong(slot + KEPT, isDeleted ? FenceState.KEPT_AFTER_DELETION : FenceState.KEPT);
        return null;
    }

    private String applyAssigned(final RecordView record) {
        if (record.isNumbering()) {
            isNumbered = true;
            return null;
        }
        if (isNumbered) {
            return "S7 is violated, final offsets are assigned again: handle=" + record.handle();
        }
        if (precedesReclaim(record)) {
            return null;
        }
        final String violation = checkFence(record, "an assignment");
        if (violation != null) {
            return violation;
        }
        final long slot = memory.slot(record.handle());
        final boolean hasRecord = UnsafeApi.getLong(slot + OFFSET_NEXT) > 0;
        if (record.offsetTrimmed() < 0
                || record.offsetTrimmed() > record.offsetNext()
                || record.offsetNext() > 0 != hasRecord
                || record.incarnation() > 0 != hasRecord) {
            return "S7 is violated, the assigned offsets are impossible: handle=" + record.handle() + " offsetTrimmed="
                    + record.offsetTrimmed() + " offsetNext=" + record.offsetNext() + " incarnation="
                    + record.incarnation() + " hasRecord=" + hasRecord;
        }
        putOffsets(slot, record.offsetTrimmed(), record.offsetNext(), record.incarnation());
        return null;
    }

    private String checkFence(final RecordView record, final String subject) {
        final int handle = record.handle();
        if (handle < 0 || handle >= journaled) {
            return unknown(handle, journaled);
        }
        final long fence = UnsafeApi.getLong(memory.slot(handle) + TOKEN);
        return record.token() == fence && fence > 0
                ? null
                : "S3 is violated, " + subject + "'s token differs from the fence: handle=" + handle + " token="
                        + record.token() + " fence=" + fence;
    }

    private String unknown(final int handle) {
        return handle >= 0 && handle < journaled ? null : unknown(handle, journaled);
    }

    private static String unknown(final int handle, final int known) {
        return "handle was never assigned: handle=" + handle + " resources=" + known;
    }

    /**
     * Returns whether the offsets are final. Until then, the members of an upgraded cluster may have counted different
     * ones, because each has its own start of history.
     */
    public boolean isNumbered() {
        return isNumbered;
    }

    /** Returns the offset of a resource's next accepted write. After a write is applied, its offset is one less. */
    public long offsetNext(final int handle) {
        return UnsafeApi.getLong(slotOf(handle) + OFFSET_NEXT);
    }

    private long slotOf(final int handle) {
        if (handle < 0 || handle >= memory.size()) {
            throw new IllegalArgumentException("no such resource: handle=" + handle + " resources=" + memory.size());
        }
        return memory.slot(handle);
    }

    /** Returns the token floor, or 0 if there is none. */
    public long floor() {
        return floor;
    }

    /** {@return the number of handles so far, including vacant ones; they are 0 to size - 1} */
    public int size() {
        return memory.size();
    }

    /** Returns the handle that has a name, or {@link RecordView#NO_HANDLE}. The name fills its buffer. */
    public int find(final DirectBuffer name) {
        return memory.find(name);
    }

    /** Points {@code view} at a handle's name, which is valid until the table is next updated. */
    public void name(final int handle, final UnsafeBuffer view) {
        memory.name(handle, view);
    }

    /** Returns the total length of all names, in bytes. */
    public long nameBytes() {
        return memory.nameBytes();
    }

    /** Returns the number of handles whose fence or reclaim only the fence log holds. */
    public int unjournaled() {
        int count = 0;
        for (int handle = 0; handle < memory.size(); handle++) {
            if (!isJournaled(memory.slot(handle)) || !isReclaimJournaled(memory.slot(handle))) {
                count++;
            }
        }
        return count;
    }

    /** Returns whether a checkpoint of this table makes a fence log entry obsolete. */
    boolean holds(final EntryView entry) {
        final int handle = entry.handle();
        if (entry.kind() == EntryView.Kind.DEFECT || handle < 0 || handle >= memory.size()) {
            return false;
        }
        return isReclaimed(handle, entry.token())
                || entry.kind() == EntryView.Kind.FENCE
                        && entry.token() <= UnsafeApi.getLong(memory.slot(handle) + TOKEN);
    }

    private static boolean isJournaled(final long slot) {
        return UnsafeApi.getLong(slot + TOKEN) >= UnsafeApi.getLong(slot + LOGGED_TOKEN);
    }

    /**
     * Reads a resource, with the higher of its journaled and logged fences.
     *
     * @param resource receives the state; its name is valid until the table is next updated
     * @return {@code resource}
     */
    public FenceState read(final int handle, final FenceState resource) {
        final long slot = slotOf(handle);
        memory.name(handle, resource.nameOf(handle));
        final boolean isJournaled = isJournaled(slot);
        resource.fence(
                UnsafeApi.getLong(slot + (isJournaled ? TOKEN : LOGGED_TOKEN)),
                UnsafeApi.getLong(slot + (isJournaled ? CLIENT_ID : LOGGED_CLIENT_ID)),
                UnsafeApi.getLong(slot + (isJournaled ? SEAL : LOGGED_SEAL)),
                isJournaled);
        return resource.reclaimed(reclaimedToken(slot), isReclaimJournaled(slot))
                .last(
                        UnsafeApi.getLong(slot + LAST_TOKEN),
                        UnsafeApi.getLong(slot + LAST_SEQUENCE),
                        UnsafeApi.getInt(slot + LAST_PAYLOAD_CRC),
                        isJournaled ? UnsafeApi.getInt(slot + RUNNING_CRC) : 0)
                .offsets(
                        UnsafeApi.getLong(slot + OFFSET_TRIMMED),
                        UnsafeApi.getLong(slot + OFFSET_NEXT),
                        UnsafeApi.getLong(slot + INCARNATION),
                        false)
                .kept((int) UnsafeApi.getLong(slot + KEPT))
                .lastRecord(
                        UnsafeApi.getLong(slot + LAST_GENERATION),
                        UnsafeApi.getLong(slot + LAST_POSITION),
                        UnsafeApi.getLong(slot + LAST_LOCATOR));
    }

    /** Frees the off-heap memory. The table is then empty, and can be reused. */
    @Override
    public void close() {
        memory.close();
        journaled = 0;
        logged = 0;
        floor = 0;
        isNumbered = false;
    }
}
