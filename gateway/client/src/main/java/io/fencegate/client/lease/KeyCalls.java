package io.fencegate.client.lease;

import io.fencegate.client.connection.address.StatusQuery;
import io.fencegate.client.sequencer.Refusals;
import io.fencegate.client.session.keys.KeyChange;
import io.fencegate.client.session.keys.LiveKeys;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseResponse;
import io.fencegate.core.grant.SealKey.Action;
import java.time.Duration;

/**
 * Blocking calls that list and rotate the sequencer's seal keys, identified by fingerprint.
 *
 * <p>Not thread-safe: use it on its client's thread.
 */
public final class KeyCalls {
    private final LeaseHandles handles;
    private final long clientId;
    private final String endpoints;

    /** {@code endpoints} are those of the sequencer, or empty if the client knows only proxies. */
    KeyCalls(final LeaseHandles handles, final long clientId, final String endpoints) {
        this.handles = handles;
        this.clientId = clientId;
        this.endpoints = endpoints;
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
     * Adds or retires a key. This is an operator call. Before it adds a key, it asks the servers' status ports
     * whether they have it, because a node that lacks a live key exits. A node that cannot be checked, as through a
     * proxy, is assumed to have it; {@link #change(KeyChange, boolean)} can refuse that too.
     *
     * @param change the change, signed with the newest live key
     * @return the live keys after the change
     * @throws io.fencegate.client.error.UnsafeKeyException if a server reports that it lacks the key
     * @throws io.fencegate.client.error.LeaseRefusedException if the sequencer refuses the command
     * @throws io.fencegate.client.error.NotReachableException if the call times out; the change may have been applied
     */
    public LiveKeys change(final KeyChange change) {
        return change(change, true);
    }

    /**
     * Like {@link #change(KeyChange)}, but unless it is forced, it also refuses if a node cannot be checked.
     *
     * @param change the change, signed with the newest live key
     * @param isForced whether a node that cannot be checked is assumed to have the key
     * @return the live keys after the change
     */
    public LiveKeys change(final KeyChange change, final boolean isForced) {
        if (change.action() == Action.ADD && mayBecomeLive(change)) {
            requireOnServers(change.fingerprint(), isForced);
        }
        return call(
                LeaseCommand.changeKey(clientId, handles.nextRequestId(), change),
                String.format("key/%016x", change.fingerprint()));
    }

    /** Otherwise the sequencer refuses the change, and its verdict is the better explanation. */
    private boolean mayBecomeLive(final KeyChange change) {
        final LiveKeys live = live();
        return change.revision() > live.revision()
                || change.revision() == live.revision() && !live.fingerprints().contains(change.fingerprint());
    }

    private void requireOnServers(final long fingerprint, final boolean isForced) {
        // The check asks up to three groups of servers in turn.
        final Duration timeout = Duration.ofNanos(handles.engine().times().callTimeoutNs() / 3);
        new KeyCheck(
                        String.format("%016x", fingerprint),
                        server -> StatusQuery.start(server, timeout),
                        report -> handles.await(report::isDone))
                .require(endpoints, isForced);
    }

    private LiveKeys call(final LeaseCommand command, final String subject) {
        final LeaseResponse response = handles.call(command);
        if (response.verdict() != null) {
            throw Refusals.of(subject, 0, response);
        }
        return response.keys();
    }
}
