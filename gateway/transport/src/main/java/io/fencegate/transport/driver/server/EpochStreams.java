package io.fencegate.transport.driver.server;

/**
 * The stream IDs of a cluster's epochs. A resize starts a new Raft cluster on the ports of the old one, and Aeron's
 * messages do not name their cluster. Each epoch therefore has streams of its own.
 */
public final class EpochStreams {
    /** Above every stream ID that the members of epoch 0 use among themselves. */
    private static final int STEP = 10_000;

    private static final int EPOCHS = Integer.MAX_VALUE / STEP;

    private EpochStreams() {}

    /** Returns an epoch's ID for a stream of epoch 0. */
    public static int of(final int streamId, final int epoch) {
        return streamId + epoch % EPOCHS * STEP;
    }

    /** Returns whether an ID is among those that an epoch may use. */
    public static boolean isOf(final int streamId, final int epoch) {
        return streamId / STEP == epoch % EPOCHS;
    }

    /** Returns whether a stream is any epoch's counterpart of one of epoch 0. */
    public static boolean matches(final int streamId, final int ofFirstEpoch) {
        return streamId % STEP == ofFirstEpoch;
    }
}
