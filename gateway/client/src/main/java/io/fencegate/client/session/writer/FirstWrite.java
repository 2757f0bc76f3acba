package io.fencegate.client.session.writer;

/**
 * Sends a write that was queued before the first open together with that open. If the response is lost, the write stays
 * in flight, and the next open shows whether it was stored. Not thread-safe.
 */
final class FirstWrite {
    private boolean isInPendingOpen;
    private boolean needsReopen;

    /** Sends the writer's open, with the write if that is possible. Returns what {@link SessionPort#offerOpen} does. */
    long offerOpen(final WriterSession writer, final SessionPort port) {
        final WriteWindow window = writer.window();
        final boolean mayWrite = writer.life().opened() == null && window.unsent() == 1 && port.canWriteWithOpen(0);
        final Batch batch = mayWrite ? window.unsentAsBatch(port.emptyBatch()) : null;
        isInPendingOpen = batch != null && port.canWriteWithOpen(batch.packedLength());
        if (!isInPendingOpen) {
            return port.offerOpen(writer);
        }
        final long correlationId = port.offerOpenAndWrite(writer, batch);
        if (correlationId > 0) {
            window.onSent();
            writer.expect(port.identity());
        }
        return correlationId;
    }

    /** The pending open got the response to a plain one, so it has stored nothing. */
    void onNotWritten(final WriteWindow window) {
        if (isInPendingOpen) {
            window.rewind();
        }
    }

    void onWritten() {
        needsReopen = true;
    }

    /** Returns true once after the write was stored with its open, which leaves the resource without an owner. */
    boolean takeReopen() {
        final boolean isDue = needsReopen;
        needsReopen = false;
        return isDue;
    }
}
