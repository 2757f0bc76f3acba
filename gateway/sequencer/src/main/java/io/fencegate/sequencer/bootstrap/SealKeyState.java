package io.fencegate.sequencer.bootstrap;

import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.SealKey.Action;
import java.util.ArrayList;
import java.util.List;

/**
 * The fingerprints of the live seal keys. This is replicated state, changed only by log entries.
 *
 * <p>Immutable.
 *
 * @param revision the number of changes; 0 if there has never been a key
 * @param fingerprints at most two, newest first
 * @param retirementPosition the log position of the latest retirement, or 0 if there was none; a replay that starts
 *     after it needs no retired key
 * @param last the latest command that changed the keys, kept to recognize a retry; null if there was none
 */
public record SealKeyState(long revision, List<Long> fingerprints, long retirementPosition, ChangeKeyCommand last) {
    /** The maximum number of live keys: the one being retired and its replacement. */
    static final int KEYS_MAX = 2;

    /** The state before the first key. */
    public static final SealKeyState NONE = new SealKeyState(0, List.of(), 0, null);

    /** Validates the values and copies the list. */
    public SealKeyState {
        fingerprints = List.copyOf(fingerprints);
        final boolean hasDuplicates = fingerprints.stream().distinct().count() < fingerprints.size();
        if (fingerprints.size() > KEYS_MAX || hasDuplicates || fingerprints.isEmpty() != (revision == 0)) {
            throw new IllegalStateException("invalid set of live keys: revision=" + revision + " keys="
                    + fingerprints.size() + " duplicates=" + hasDuplicates);
        }
    }

    /**
     * Validates a change.
     *
     * @param hasMac whether its MAC was computed with the newest live key
     * @return the first refusal that applies, or null if the change is valid or is a retry of the latest one
     */
    LeaseVerdict validate(final ChangeKeyCommand change, final boolean hasMac) {
        if (change.isRetryOf(last)) {
            return null;
        }
        if (change.revision() != revision) {
            return LeaseVerdict.KEYS_CHANGED;
        }
        if (!hasMac) {
            return LeaseVerdict.BAD_KEY_SEAL;
        }
        final boolean isLive = fingerprints.contains(change.fingerprint());
        if (change.action() == Action.ADD) {
            if (isLive) {
                return LeaseVerdict.KEY_LIVE;
            }
            return fingerprints.size() == KEYS_MAX ? LeaseVerdict.TOO_MANY_KEYS : null;
        }
        if (!isLive) {
            return LeaseVerdict.KEY_NOT_LIVE;
        }
        return fingerprints.size() == 1 ? LeaseVerdict.LAST_KEY : null;
    }

    /** Returns the state in which this is the first live key. */
    SealKeyState withFirstKey(final long fingerprint) {
        return new SealKeyState(1, List.of(fingerprint), 0, null);
    }

    /**
     * Returns the state after a valid change, or this one if the change is a retry.
     *
     * @param logPosition the log position after the command
     */
    SealKeyState apply(final ChangeKeyCommand change, final long logPosition) {
        if (change.isRetryOf(last)) {
            return this;
        }
        final List<Long> live = new ArrayList<>(fingerprints);
        final boolean isAdded = change.action() == Action.ADD;
        if (isAdded) {
            live.add(0, change.fingerprint());
        } else {
            live.remove(change.fingerprint());
        }
        return new SealKeyState(revision + 1, live, isAdded ? retirementPosition : logPosition, change);
    }
}
