package io.fencegate.client.session.writer;

/**
 * Sends the oldest of the writes that were queued before the first open together with that open. If the response is
 * lost, the write stays in flight, and the next open shows whether it was stored. Not thread-safe.
 */
final class FirstWrite {
    /** The grant's mark, or {@link Marks#NONE}. */
    final long mark;

    private boolean isInPendingOpen;
    private boolean isOpenAlone;

    FirstWrite(final long mark) {
        this.mark = mark;
    }

    /** Sends the writer's open, with the write if that is possible. Returns what {@link SessionPort#offerOpen} does. */
    long offerOpen(final WriterSession writer, final SessionPort port) {
        final WriteWindow window = writer.window();
        final boolean isFirst = writer.life().opened() == null && window.doubtful() == 0 && window.unsent() > 0;
        final boolean mayWrite = isFirst && !isOpenAlone && port.canWriteWithOpen(0);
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

    /** The session may have ended unnoticed, which would leave a write in it in doubt. */
    void openAlone() {
        isOpenAlone = true;
    }
}
