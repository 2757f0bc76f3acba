package io.fencegate.client.session.writer;

/**
 * Public API: the lifecycle state of a writer. It starts in {@link #OPENING}, then alternates between {@link #OPEN} and
 * {@link #RESUMING} as sessions are lost and restored. Each of these can lead to {@link #STOPPED}, from which a reopen
 * leads to {@link #RESUMING}.
 */
public enum WriterState {
    /** The first open has not completed. */
    OPENING,
    /** The writer accepts and sends writes. */
    OPEN,
    /** The writer is reopening the resource, and queues offered writes. */
    RESUMING,
    /** The writer has stopped; see its {@link StopReason}. */
    STOPPED,
    /** The writer is closed. */
    CLOSED
}
