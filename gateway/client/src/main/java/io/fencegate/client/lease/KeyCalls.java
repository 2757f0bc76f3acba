package io.fencegate.client.lease;

import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.session.keys.KeyChange;
import io.fencegate.client.session.keys.LiveKeys;
import io.fencegate.client.session.lease.LeaseAnswer;
import io.fencegate.client.session.lease.LeaseCommand;

/**
 * Blocking calls that list and rotate the sequencer's seal keys, identified by fingerprint.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class KeyCalls {
    private final LeaseHandles handles;
    private final long clientId;

    KeyCalls(final LeaseHandles handles, final long clientId) {
        this.handles = handles;
        this.clientId = clientId;
    }

    /**
     * Lists the live keys.
     *
     * @return the fingerprints, newest first
     * @throws io.fencegate.client.error.LeaseRefusedException if the sequencer refuses the command
     * @throws io.fencegate.client.error.NotReachableException if the sequencer does not respond within the call timeout
     */
    public LiveKeys live() {
        return call(LeaseCommand.describeKeys(clientId, handles.nextRequestId()), "keys");
    }

    /**
     * Adds or retires a key. This is an operator call. A node that lacks an added key exits, and this call does not
     * check the nodes' key files; {@code fencegate sequencer keys add} does.
     *
     * @param change the change, signed with the newest live key
     * @return the live keys after the change
     * @throws io.fencegate.client.error.LeaseRefusedException if the sequencer refuses the command
     * @throws io.fencegate.client.error.NotReachableException if the call times out; the change may have been applied
     */
    public LiveKeys change(final KeyChange change) {
        return call(
                LeaseCommand.changeKey(clientId, handles.nextRequestId(), change),
                String.format("key/%016x", change.fingerprint()));
    }

    private LiveKeys call(final LeaseCommand command, final String subject) {
        final LeaseAnswer response = handles.call(command);
        if (response.verdict() != null) {
            throw Refusals.of(subject, 0, response);
        }
        return response.keys();
    }
}
