package io.fencegate.journal.kept;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/** Reads the rows of one table of a kept file a page at a time, and verifies them. Not thread-safe. */
final class RowReader {
    private static final int PAGE_ROWS = 128;

    /** The keys that the first ten steps of a binary search compare are cached. */
    private static final int KEYS_CACHED_MAX = 1024;

    private final CRC32C crc = new CRC32C();
    private final KeptFile file;
    private final long tableAt;
    private final int rowLength;
    private final int rows;
    private final ByteBuffer page;
    private final long[] keys;
    private int pageIndex = -1;
    private int rowAt;

    /** Creates a reader. {@code isSearched} is true for a table that is sorted by its first field. */
    RowReader(final KeptFile file, final long tableAt, final int rowLength, final int rows, final boolean isSearched) {
        this.file = file;
        this.tableAt = tableAt;
        this.rowLength = rowLength;
        this.rows = rows;
        page = ByteBuffer.allocate(Math.min(rows, PAGE_ROWS) * rowLength).order(ByteOrder.LITTLE_ENDIAN);
        keys = new long[isSearched ? Math.min(rows, KEYS_CACHED_MAX) : 0];
    }

    /** Makes a row the one whose fields are read. */
    RowReader seek(final int row) {
        if (row < 0 || row >= rows) {
            throw file.corrupt("a kept file refers to a row that it lacks: row=" + row + " rows=" + rows);
        }
        if (row / PAGE_ROWS != pageIndex) {
            pageIndex = -1;
            final int first = row - row % PAGE_ROWS;
            page.clear().limit(Math.min(PAGE_ROWS, rows - first) * rowLength);
            file.fill(page, tableAt + (long) first * rowLength);
            pageIndex = row / PAGE_ROWS;
        }
        rowAt = row % PAGE_ROWS * rowLength;
        final long at = tableAt + (long) row * rowLength;
        if (getInt(rowLength - Integer.BYTES)
                != KeptDescriptor.checksum(crc, page.array(), rowAt, rowLength, file.id() + at)) {
            throw file.corrupt("checksum mismatch in a kept file: offset=" + at);
        }
        return this;
    }

    /** Returns the row whose first field, of {@code keyLength} bytes and not negative, is {@code key}; else -1. */
    int find(final long key, final int keyLength) {
        int low = 0;
        int high = rows - 1;
        for (long node = 0; low <= high; ) {
            final int middle = low + high >>> 1;
            final long found = keyOf(middle, node, keyLength);
            if (found == key) {
                return middle;
            }
            low = found < key ? middle + 1 : low;
            high = found < key ? high : middle - 1;
            node = 2 * node + (found < key ? 2 : 1);
        }
        return -1;
    }

    /** The cache is indexed like a binary heap, and holds each key plus 1, so that 0 means unknown. */
    private long keyOf(final int row, final long node, final int keyLength) {
        if (node < keys.length && keys[(int) node] != 0) {
            return keys[(int) node] - 1;
        }
        seek(row);
        final long key = keyLength == Integer.BYTES ? getInt(0) : getLong(0);
        if (node < keys.length) {
            keys[(int) node] = key + 1;
        }
        return key;
    }

    int getInt(final int field) {
        return page.getInt(rowAt + field);
    }

    long getLong(final int field) {
        return page.getLong(rowAt + field);
    }
}
