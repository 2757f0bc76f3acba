package io.fencegate.client.lease;

import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.sequencer.SequencerLink;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseState;

/** A non-blocking describe that advances whenever the client is polled. Use it on the client's thread. */
public final class PendingDescribe {
    private final SequencerLink link;
    private final LeaseCommand command;

    /**
     * Internal: use {@code FencegateClient.offerDescribe}.
     *
     * @param calls the client's sequencer calls
     * @param clientId the client's id
     * @param resource the resource name
     * @hidden
     */
    public PendingDescribe(final LeaseCalls calls, final long clientId, final String resource) {
        Refusals.checkName(resource);
        link = calls.link();
        command = LeaseCommand.describe(clientId, link.engine().requestIds().next(), resource);
        link.engine().start(command, System.nanoTime());
    }

    /**
     * Returns the response, or throws what {@code FencegateClient.describe} throws.
     *
     * @return the state of the lease, or null until the response has arrived
     */
    public LeaseState state() {
        if (!command.isDone()) {
            return null;
        }
        if (command.isTimedOut()) {
            throw link.unreachable(command);
        }
        if (command.answer().verdict() != null) {
            throw Refusals.of(command.resource(), 0, command.answer());
        }
        return command.answer().state();
    }
}
