package io.fencegate.verification.fuzz;

import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.codecs.packed.FetchedRecords;
import io.fencegate.codecs.packed.PackedList;
import io.fencegate.codecs.packed.ResourceEntries;
import java.util.function.IntSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/** The packed lists of wire messages: either their entries cover the bytes exactly, or there are none. */
public final class PackedListFuzz {
    private PackedListFuzz() {}

    /** Called by Jazzer with any bytes. */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        final AppendRecords appended = new AppendRecords();
        check(bytes, appended, () -> appended.payloadOffset() + appended.payloadLength());
        final FetchedRecords fetched = new FetchedRecords();
        check(bytes, fetched, () -> fetched.payloadOffset() + fetched.payloadLength());
        final ResourceEntries entries = new ResourceEntries();
        check(bytes, entries, () -> entries.nameOffset() + entries.nameLength());
    }

    private static void check(final byte[] bytes, final PackedList list, final IntSupplier entryEnd) {
        final int count = list.wrap(new UnsafeBuffer(bytes), 0, bytes.length);
        int entries = 0;
        int end = 0;
        while (list.next()) {
            entries++;
            end = entryEnd.getAsInt();
        }
        if (count == PackedList.MALFORMED ? entries > 0 : entries != count || end != bytes.length) {
            throw new AssertionError("count=" + count + " entries=" + entries + " end=" + end);
        }
    }
}
