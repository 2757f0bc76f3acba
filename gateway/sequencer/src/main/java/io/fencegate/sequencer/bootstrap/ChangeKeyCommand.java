package io.fencegate.sequencer.bootstrap;

import io.fencegate.core.grant.SealKey.Action;

/**
 * An operator's command to add or retire a seal key.
 *
 * <p>Immutable.
 *
 * @param fingerprint identifies the key
 * @param revision the revision of the live keys that the command expects
 * @param mac authorizes the change; computed with the newest live key
 */
public record ChangeKeyCommand(
        long clientId, long requestId, Action action, long fingerprint, long revision, long mac) {
    /** Returns whether this is a retry of the other command, which may be null. */
    boolean isRetryOf(final ChangeKeyCommand other) {
        return other != null
                && clientId == other.clientId
                && requestId == other.requestId
                && action == other.action
                && fingerprint == other.fingerprint
                && revision == other.revision;
    }
}
