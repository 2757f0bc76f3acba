package io.fencegate.replica.transfer;

import io.fencegate.replica.state.LogPoint;
import java.util.concurrent.Future;

/** A member's leadership, as its peers can query it. Any thread. */
public interface LeaderStatus {
    /** {@return whether the member decides requests, which may be out of date during a partition} */
    boolean isServing();

    /**
     * Reads the end of the journal linearizably.
     *
     * @return a record that is not before any that was acknowledged before this call, or {@link LogPoint#NONE} if the
     *     member does not lead; it may never complete
     */
    Future<LogPoint> confirmEnd();
}
