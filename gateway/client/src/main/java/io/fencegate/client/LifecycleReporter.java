package io.fencegate.client;

import io.fencegate.client.session.writer.WriterLife;
import io.fencegate.client.session.writer.WriterState;

/**
 * Reports to a listener how a writer's state has changed since the last poll. Several outages between two polls are
 * reported as one.
 *
 * <p>Used on the client's thread. It does not allocate.
 */
final class LifecycleReporter {
    private final WriterLife life;
    private long lossesReported;
    private boolean isOpenReported;
    private boolean isOutageReported;
    private long stopsReported;

    LifecycleReporter(final WriterLife life) {
        this.life = life;
    }

    boolean hasChanges() {
        return !isOpenReported || isOutageReported || life.losses() != lossesReported;
    }

    /** Reports everything but a stop. */
    int reportChanges(final WriteListener listener) {
        int count = 0;
        final boolean isOpen = life.state() == WriterState.OPEN;
        if (!isOpenReported && life.opened() != null) {
            isOpenReported = true;
            isOutageReported = false;
            listener.onOpened(life.opened());
            count++;
        }
        if (isOpenReported && life.losses() != lossesReported) {
            lossesReported = life.losses();
            if (!isOutageReported) {
                isOutageReported = true;
                listener.onConnectionLost(life.lossReason());
                count++;
            }
        }
        if (isOutageReported && isOpen) {
            isOutageReported = false;
            listener.onResumed(life.opened());
            count++;
        }
        return count;
    }

    /** Reports a stop, once. */
    int reportStop(final WriteListener listener) {
        if (life.state() != WriterState.STOPPED || life.stops() == stopsReported) {
            return 0;
        }
        stopsReported = life.stops();
        isOutageReported = true;
        listener.onStopped(life.stopReason());
        return 1;
    }
}
