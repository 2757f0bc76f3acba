package io.fencegate.client.session.writer;

/**
 * The mark of a settled release, which the sequencer passes on to the next grant. It names the run of the gateway in
 * which no earlier token can write, and says whether the resource has a record.
 */
public final class Marks {
    /** The mark of a release that is not settled, and of the grant that follows it. */
    public static final long NONE = 0;

    private static final long HAS_RECORD = 1;
    private static final long PRESENT = 2;

    private Marks() {}

    public static long of(final GatewayIdentity gateway, final boolean hasRecord) {
        return gateway.journalId() + gateway.generation() << 2 | PRESENT | (hasRecord ? HAS_RECORD : 0);
    }

    /** Returns whether a grant with this mark needs no open to fence the earlier holders at a gateway. */
    public static boolean isValidAt(final long mark, final GatewayIdentity gateway) {
        return mark == of(gateway, hasRecord(mark));
    }

    /** The gateway may reclaim the fence of a resource without a record, and then refuse a late first open. */
    public static boolean hasRecord(final long mark) {
        return (mark & HAS_RECORD) != 0;
    }
}
