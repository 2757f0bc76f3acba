package io.fencegate.sequencer;

import io.fencegate.cluster.NodeListener;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.sequencer.bootstrap.IncompatibleNodeException;
import io.fencegate.sequencer.integrity.DamagedFileException;
import io.fencegate.sequencer.service.StopListener;
import io.fencegate.sequencer.service.StopListener.StopReason;

/** Reports a cluster node's events with the reasons and exceptions of the sequencer's public API. */
record StopListenerAdapter(StopListener listener) implements NodeListener {
    @Override
    public void onStopped(final int memberId, final Reason reason, final String message, final Throwable cause) {
        if (cause instanceof IncompatibleNodeException incompatible) {
            listener.onStopped(
                    memberId, reasonOf(incompatible), "member=" + memberId + ": " + incompatible.getMessage(), null);
        } else {
            listener.onStopped(memberId, reasonOf(reason), message, translate(cause));
        }
    }

    @Override
    public void onProgress(final int memberId, final String message) {
        listener.onProgress(memberId, message);
    }

    @Override
    public String describe(final Throwable error) {
        return translate(error).toString();
    }

    static DamagedFileException damaged(final CorruptFileException corrupt) {
        final DamagedFileException damaged = new DamagedFileException(corrupt.file(), corrupt.reason());
        damaged.setStackTrace(corrupt.getStackTrace());
        return damaged;
    }

    private static Throwable translate(final Throwable cause) {
        return cause instanceof CorruptFileException corrupt ? damaged(corrupt) : cause;
    }

    private static StopReason reasonOf(final IncompatibleNodeException incompatible) {
        return switch (incompatible.mismatch()) {
            case CONFIGURATION -> StopReason.CONFIGURATION;
            case KEY -> StopReason.KEY_MISSING;
        };
    }

    private static StopReason reasonOf(final Reason reason) {
        return switch (reason) {
            case CONFIGURATION, DIRECTORY_OUTDATED -> StopReason.CONFIGURATION;
            case FILE_DAMAGED, SERVICE_FAILED -> StopReason.IMPOSSIBLE_STATE;
            case RESTART_REQUIRED, COMPONENT_LOST -> StopReason.CLUSTER_LOST;
        };
    }
}
