package io.fencegate.proxy.sequencer;

/** Counts the memory of the unsent commands, and that of the unread responses, in all sessions of a proxy. */
final class Backlog {
    /** About 30,000 commands. */
    static final int LENGTH_MAX_DEFAULT = 12 << 20;

    /** The objects that track a command. */
    private static final int OVERHEAD_LENGTH = 320;

    private final int lengthMax;
    private long length;
    private long unreadLength;

    Backlog(final int lengthMax) {
        this.lengthMax = lengthMax;
    }

    void add(final Request request) {
        length += OVERHEAD_LENGTH + request.command.capacity();
    }

    void remove(final Request request) {
        length -= OVERHEAD_LENGTH + request.command.capacity();
    }

    void onUnreadChanged(final int change) {
        unreadLength += change;
    }

    boolean hasTooMuchUnread() {
        return unreadLength >= lengthMax;
    }

    boolean isFull() {
        return length >= lengthMax;
    }
}
