package io.fencegate.client;

import io.fencegate.client.session.writer.WriteWindow;
import java.util.List;

/**
 * Internal: makes the receipts of accepted writes.
 *
 * @hidden
 */
public final class Receipts {
    private Receipts() {}

    /**
     * Makes the receipt of a window's oldest write.
     *
     * @param window a window whose oldest write was accepted
     * @return the receipt; for a batch, that of its last record
     */
    public static Receipt ofOldest(final WriteWindow window) {
        return new Receipt(
                window.sequence(), window.verdict(), window.generation(), window.position(), window.offset());
    }

    /**
     * Makes the receipts of a batch, whose sequences, positions and offsets are consecutive.
     *
     * @param last the receipt of its last record
     * @param count the number of its records
     * @return one receipt per record, in order
     */
    public static List<Receipt> ofBatch(final Receipt last, final int count) {
        final Receipt[] receipts = new Receipt[count];
        for (int i = 0; i < count; i++) {
            final int later = count - 1 - i;
            receipts[i] = new Receipt(
                    last.sequence() - later,
                    last.verdict(),
                    last.generation(),
                    last.position() == 0 ? 0 : last.position() - later,
                    last.offset() - later);
        }
        return List.of(receipts);
    }
}
