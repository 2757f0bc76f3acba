package io.fencegate.client.gateway;

import io.fencegate.client.Receipt;
import io.fencegate.client.session.writer.WriteWindow;
import java.util.List;

/** Makes the receipts of accepted writes. */
public final class Receipts {
    private Receipts() {}

    /** Returns the receipt of a window's oldest write; for a batch, that of its last record. */
    public static Receipt ofOldest(final WriteWindow window) {
        return new Receipt(
                window.sequence(), window.verdict(), window.generation(), window.position(), window.offset());
    }

    /** Returns the receipts of a batch, whose sequences, positions and offsets are consecutive. */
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
