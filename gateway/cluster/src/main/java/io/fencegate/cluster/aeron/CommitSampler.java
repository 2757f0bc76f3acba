package io.fencegate.cluster.aeron;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.aeron.driver.status.PublisherPos;
import io.aeron.driver.status.ReceiverHwm;
import io.aeron.driver.status.StreamCounter;
import io.fencegate.cluster.latency.OperationTimer;
import org.agrona.concurrent.status.CountersReader;

/**
 * Times one log entry after another, from when this member has appended or received it until it knows that the entry
 * is committed.
 *
 * <p>Aeron does not expose the end of the log before it is recorded, so this reads the media driver's counter for the
 * log's stream. It relies on the key that {@code StreamCounter} writes. No upstream issue is known.
 *
 * <p>Runs on the consensus thread, and does not allocate.
 */
public final class CommitSampler {
    private final ConsensusModule.Context consensus;
    private final OperationTimer timer;
    private boolean isJoined;
    private int endCounterId = CountersReader.NULL_COUNTER_ID;
    private long endRegistrationId;
    private long awaitedPosition;

    /** Takes the context of a consensus module, and the timer to run. */
    public CommitSampler(final ConsensusModule.Context consensus, final OperationTimer timer) {
        this.consensus = consensus;
        this.timer = timer;
    }

    /** Called at the end of each duty cycle. */
    public void onDutyCycle(final long electionState) {
        final CountersReader counters = consensus.aeron().countersReader();
        if (isJoined != (electionState == ElectionState.CLOSED.code())) {
            isJoined = !isJoined;
            timer.cancel();
            findEndCounter(counters);
        }
        final long committed = consensus.commitPositionCounter().get();
        if (timer.isRunning() && committed >= awaitedPosition) {
            timer.stop(System.nanoTime());
        }
        if (isJoined && !timer.isRunning() && hasEndCounter(counters)) {
            awaitedPosition = counters.getCounterValue(endCounterId);
            if (awaitedPosition > committed) {
                timer.start(System.nanoTime());
            }
        }
    }

    private boolean hasEndCounter(final CountersReader counters) {
        return endCounterId != CountersReader.NULL_COUNTER_ID
                && counters.getCounterRegistrationId(endCounterId) == endRegistrationId;
    }

    /** The streams of earlier terms may linger, so it takes the newest. */
    private void findEndCounter(final CountersReader counters) {
        final int typeId = consensus.clusterNodeRoleCounter().get() == Cluster.Role.LEADER.code()
                ? PublisherPos.PUBLISHER_POS_TYPE_ID
                : ReceiverHwm.RECEIVER_HWM_TYPE_ID;
        endCounterId = CountersReader.NULL_COUNTER_ID;
        endRegistrationId = 0;
        for (int id = 0;
                id <= counters.maxCounterId() && counters.getCounterState(id) != CountersReader.RECORD_UNUSED;
                id++) {
            if (isOfLog(counters, id, typeId) && counters.getCounterRegistrationId(id) > endRegistrationId) {
                endCounterId = id;
                endRegistrationId = counters.getCounterRegistrationId(id);
            }
        }
    }

    private boolean isOfLog(final CountersReader counters, final int id, final int typeId) {
        final int key = CountersReader.metaDataOffset(id) + CountersReader.KEY_OFFSET;
        return counters.getCounterState(id) == CountersReader.RECORD_ALLOCATED
                && counters.getCounterTypeId(id) == typeId
                && counters.metaDataBuffer().getInt(key + StreamCounter.STREAM_ID_OFFSET) == consensus.logStreamId();
    }
}
