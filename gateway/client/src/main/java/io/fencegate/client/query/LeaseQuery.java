package io.fencegate.client.query;

import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;

/**
 * A question to the sequencer that may take several commands, one after the other. An object is used once.
 *
 * @param <T> the result
 */
public interface LeaseQuery<T> {
    /** Returns the name or prefix that it is about. */
    String name();

    /** Returns the next command. */
    LeaseCommand command(long clientId, long requestId);

    /** Takes that command's response, and returns whether another command must follow. It throws nothing. */
    boolean continuesAfter(LeaseResponse response);

    /** Returns the result after the last response, or throws if that is a refusal. Never null. */
    T result(LeaseResponse last);
}
