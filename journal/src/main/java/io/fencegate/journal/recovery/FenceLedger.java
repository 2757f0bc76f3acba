package io.fencegate.journal.recovery;

import static io.fencegate.journal.recovery.ResourceMemory.CLIENT_ID;
import static io.fencegate.journal.recovery.ResourceMemory.LAST_GENERATION;
import static io.fencegate.journal.recovery.ResourceMemory.LAST_LOCATOR;
import static io.fencegate.journal.recovery.ResourceMemory.LAST_PAYLOAD_CRC;
import static io.fencegate.journal.recovery.ResourceMemory.LAST_POSITION;
import static io.fencegate.journal.recovery.ResourceMemory.LAST_SEQUENCE;
import static io.fencegate.journal.recovery.ResourceMemory.LAST_TOKEN;
import static io.fencegate.journal.recovery.ResourceMemory.LOGGED_CLIENT_ID;
import static io.fencegate.journal.recovery.ResourceMemory.LOGGED_SEAL;
import static io.fencegate.journal.recovery.ResourceMemory.LOGGED_TOKEN;
import static io.fencegate.journal.recovery.ResourceMemory.RUNNING_CRC;
import static io.fencegate.journal.recovery.ResourceMemory.SEAL;
import static io.fencegate.journal.recovery.ResourceMemory.TOKEN;

import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;

/**
 * All resources as fence log and journal tell them, and what neither may contradict: handles are given densely, one to a
 * name; tokens never fall (S3); sequences under one token are 1, 2, 3 … (S4). Both remember the same opens in the same
 * order, so one may only know more than the other: the fence is the higher of both.
 *
 * <p>The fence log is read first. Every method that takes something returns what is wrong with it in words, or null.
 * Kept outside the heap. One thread.
 */
public final class FenceLedger implements AutoCloseable {
    private final ResourceMemory memory;
    private int journaled;
    private int logged;
    private long floor;

    /**
     * An empty ledger.
     *
     * @param nameSeed by which names are spread over its index: random, and known to no client; decides nothing
     */
    public FenceLedger(final long nameSeed) {
        memory = new ResourceMemory(nameSeed);
    }

    /**
     * Takes the next resource of a checkpoint.
     *
     * @param resource as the checkpoint tells it
     * @return what is wrong with it, or null
     */
    public String restore(final FenceState resource) {
        if (resource.handle() != memory.size()) {
            return "checkpoint handles are not consecutive: handle=" + resource.handle() + " expected=" + memory.size();
        }
        final String wrong = introduced(resource.handle(), resource.name());
        if (wrong != null) {
            return wrong;
        }
        final long slot = memory.slot(resource.handle());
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

    /** The fence log gave so many handles before its first entry that follows. */
    void expectLogged(final int resources) {
        logged = resources;
    }

    /**
     * Takes a fence of the fence log.
     *
     * @param entry that holds a fence
     * @return what is wrong with it, or null
     */
    public String apply(final EntryView entry) {
        final int handle = entry.handle();
        final String wrong = checkRaised(handle, logged, LOGGED_TOKEN, entry.token(), entry.name());
        if (wrong == null) {
            logged = Math.max(logged, handle + 1);
            final long slot = memory.slot(handle);
            UnsafeApi.putLong(slot + LOGGED_TOKEN, entry.token());
            UnsafeApi.putLong(slot + LOGGED_CLIENT_ID, entry.clientId());
            UnsafeApi.putLong(slot + LOGGED_SEAL, entry.seal());
            return contradiction(handle, slot);
        }
        return wrong;
    }

    /**
     * Takes the fence of a resource as another ledger has it, which knows more than this one: by handle, 0, 1, 2 …
     *
     * @param resource of the other ledger
     * @return what is wrong with it, or null
     */
    String raise(final FenceState resource) {
        final int handle = resource.handle();
        final String wrong = introduced(handle, resource.name());
        if (wrong != null) {
            return wrong;
        }
        logged = Math.max(logged, handle + 1);
        final long slot = memory.slot(handle);
        putGrant(slot + LOGGED_TOKEN, slot + LOGGED_CLIENT_ID, slot + LOGGED_SEAL, resource);
        return contradiction(handle, slot);
    }

    private static String contradiction(final int handle, final long slot) {
        final long token = UnsafeApi.getLong(slot + TOKEN);
        final boolean agree = token != UnsafeApi.getLong(slot + LOGGED_TOKEN)
                || UnsafeApi.getLong(slot + CLIENT_ID) == UnsafeApi.getLong(slot + LOGGED_CLIENT_ID)
                        && UnsafeApi.getLong(slot + SEAL) == UnsafeApi.getLong(slot + LOGGED_SEAL);
        return agree
                ? null
                : "fence log and journal contradict each other, one token has two grants: handle=" + handle + " token="
                        + token;
    }

    /**
     * Takes a record of the journal.
     *
     * @param record verified by its chain
     * @return what is wrong with it, or null
     */
    public String apply(final RecordView record) {
        return switch (record.kind()) {
            case WRITE_ACCEPTED -> accepted(record);
            case FENCE_RAISED -> raised(record);
            case REQUEST_REFUSED -> record.handle() == RecordView.NO_HANDLE ? null : unknown(record.handle());
            case GENERATION_STARTED -> floored(record.token());
            case DEFECT -> record.defect();
        };
    }

    /**
     * Takes the floor of a checkpoint, or the one with which a generation began: least fence of every resource.
     *
     * @param token of the floor, 0 for none
     * @return what is wrong with it, or null
     */
    String floored(final long token) {
        if (token < floor) {
            return "S3 is violated, the token floor decreases: floor=" + token + " before=" + floor;
        }
        floor = token;
        return null;
    }

    private String raised(final RecordView record) {
        final int handle = record.handle();
        final long token = record.token();
        final String wrong = checkRaised(handle, journaled, TOKEN, token, record.bytes());
        if (wrong != null) {
            return wrong;
        }
        journaled = Math.max(journaled, handle + 1);
        final long slot = memory.slot(handle);
        UnsafeApi.putLong(slot + TOKEN, token);
        UnsafeApi.putLong(slot + CLIENT_ID, record.clientId());
        UnsafeApi.putLong(slot + SEAL, record.seal());
        UnsafeApi.putInt(slot + RUNNING_CRC, 0);
        return contradiction(handle, slot);
    }

    private String checkRaised(
            final int handle, final int known, final int tokenOffset, final long token, final DirectBuffer name) {
        if (token <= 0) {
            return "token is not positive: handle=" + handle + " token=" + token;
        }
        if (handle < 0 || handle > known) {
            return unknown(handle, known);
        }
        final String wrong = introduced(handle, name);
        if (wrong != null) {
            return wrong;
        }
        final long fence = UnsafeApi.getLong(memory.slot(handle) + tokenOffset);
        return token > fence
                ? null
                : "S3 is violated, the fence does not increase: handle=" + handle + " token=" + token + " fence="
                        + fence;
    }

    private String introduced(final int handle, final DirectBuffer name) {
        if (handle < memory.size()) {
            return memory.isNamed(handle, name) ? null : "one handle has two names: handle=" + handle;
        }
        final int other = memory.add(name);
        return other == handle ? null : "one name has two handles: handle=" + handle + " other=" + (-1 - other);
    }

    private String accepted(final RecordView record) {
        final int handle = record.handle();
        if (handle < 0 || handle >= journaled) {
            return unknown(handle, journaled);
        }
        final long slot = memory.slot(handle);
        final long token = UnsafeApi.getLong(slot + TOKEN);
        if (record.token() != token) {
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
        UnsafeApi.putLong(slot + LAST_LOCATOR, record.locator());
        UnsafeApi.putLong(slot + LAST_GENERATION, record.generation());
        UnsafeApi.putInt(slot + LAST_PAYLOAD_CRC, record.payloadCrc());
        UnsafeApi.putInt(
                slot + RUNNING_CRC, RunningCrc.fold(UnsafeApi.getInt(slot + RUNNING_CRC), record.payloadCrc()));
        return null;
    }

    private String unknown(final int handle) {
        return handle >= 0 && handle < journaled ? null : unknown(handle, journaled);
    }

    private static String unknown(final int handle, final int known) {
        return "handle was never assigned: handle=" + handle + " resources=" + known;
    }

    /** Least fence of every resource. @return its token, 0 for none */
    public long floor() {
        return floor;
    }

    /** Resources so far. @return count; their handles are 0 to size - 1 */
    public int size() {
        return memory.size();
    }

    /** Length of their names. @return in bytes, all together */
    public long nameBytes() {
        return memory.nameBytes();
    }

    /** Fences that only the fence log knows at their height. @return count */
    public int unjournaled() {
        int count = 0;
        for (int handle = 0; handle < memory.size(); handle++) {
            if (!isJournaled(memory.slot(handle))) {
                count++;
            }
        }
        return count;
    }

    /** Whether the journal holds a fence that the fence log tells, or a higher one. */
    boolean holds(final int handle, final long token) {
        return handle >= 0 && handle < memory.size() && token <= UnsafeApi.getLong(memory.slot(handle) + TOKEN);
    }

    private static boolean isJournaled(final long slot) {
        return UnsafeApi.getLong(slot + TOKEN) >= UnsafeApi.getLong(slot + LOGGED_TOKEN);
    }

    /**
     * Tells a resource, its fence at the higher of both.
     *
     * @param handle of it
     * @param resource filled; its name is valid until the ledger takes something
     * @return the resource
     */
    public FenceState read(final int handle, final FenceState resource) {
        if (handle < 0 || handle >= memory.size()) {
            throw new IllegalArgumentException("no such resource: handle=" + handle + " resources=" + memory.size());
        }
        memory.name(handle, resource.nameOf(handle));
        final long slot = memory.slot(handle);
        final boolean isJournaled = isJournaled(slot);
        resource.fence(
                UnsafeApi.getLong(slot + (isJournaled ? TOKEN : LOGGED_TOKEN)),
                UnsafeApi.getLong(slot + (isJournaled ? CLIENT_ID : LOGGED_CLIENT_ID)),
                UnsafeApi.getLong(slot + (isJournaled ? SEAL : LOGGED_SEAL)),
                isJournaled);
        return resource.last(
                        UnsafeApi.getLong(slot + LAST_TOKEN),
                        UnsafeApi.getLong(slot + LAST_SEQUENCE),
                        UnsafeApi.getInt(slot + LAST_PAYLOAD_CRC),
                        isJournaled ? UnsafeApi.getInt(slot + RUNNING_CRC) : 0)
                .lastRecord(
                        UnsafeApi.getLong(slot + LAST_GENERATION),
                        UnsafeApi.getLong(slot + LAST_POSITION),
                        UnsafeApi.getLong(slot + LAST_LOCATOR));
    }

    /** Gives the memory back. The ledger is empty then, and may be filled anew. */
    @Override
    public void close() {
        memory.close();
        journaled = 0;
        logged = 0;
        floor = 0;
    }
}
