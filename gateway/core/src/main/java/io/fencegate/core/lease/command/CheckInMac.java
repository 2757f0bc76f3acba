package io.fencegate.core.lease.command;

import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalEntry;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Signs and verifies a check-in. The MAC's input is every field in the order of the wire message, each number as eight
 * little-endian bytes, and last the location's UTF-8.
 *
 * <p>Any thread may call it, also with a sealer that another thread uses.
 */
public final class CheckInMac {
    private CheckInMac() {}

    /** Returns the MAC under the sealer's first key, or 0 without a key. */
    public static long of(final Sealer sealer, final CheckIn request) {
        return sealer.checkIn(fieldsOf(request));
    }

    /** Returns whether one of the sealer's keys produced the MAC; false without a key. */
    public static boolean verifies(final Sealer sealer, final long mac, final CheckIn request) {
        return sealer.verifiesCheckIn(mac, fieldsOf(request));
    }

    private static byte[] fieldsOf(final CheckIn request) {
        final JournalEntry journal = request.journal();
        final long[] numbers = {
            journal.journalId(),
            journal.floor(),
            journal.members(),
            request.expected().count(),
            request.expected().nonce(),
            request.next().count(),
            request.next().nonce(),
            request.place(),
            request.position(),
            request.tokenHighest(),
            request.tokenRaise(),
            journal.partition().index(),
            journal.partition().count(),
            request.kind().code(),
            request.member(),
            request.isStopping() ? 1 : 0
        };
        final int locationOffset = numbers.length * Long.BYTES;
        final UnsafeBuffer fields = new UnsafeBuffer(new byte[locationOffset + ResourceName.LENGTH_MAX]);
        for (int i = 0; i < numbers.length; i++) {
            fields.putLong(i * Long.BYTES, numbers[i], ByteOrder.LITTLE_ENDIAN);
        }
        final String location = journal.location();
        final int locationLength = location.isEmpty() ? 0 : ResourceName.encode(location, fields, locationOffset);
        return Arrays.copyOf(fields.byteArray(), locationOffset + locationLength);
    }
}
