package io.fencegate.client.session.keys;

import java.util.List;

/**
 * Public API: the sequencer's live seal keys.
 *
 * <p>Immutable and thread-safe.
 *
 * @param revision the number of key changes; 0 if there has never been a key
 * @param fingerprints the live keys, newest first; the newest seals grants
 * @param retirementPosition the cluster log position of the latest retirement, or 0 if there is none
 */
public record LiveKeys(long revision, List<Long> fingerprints, long retirementPosition) {
    /**
     * Copies the fingerprints.
     *
     * @param revision the number of key changes; 0 if there has never been a key
     * @param fingerprints the live keys, newest first; the newest seals grants
     * @param retirementPosition the cluster log position of the latest retirement, or 0 if there is none
     */
    public LiveKeys {
        fingerprints = List.copyOf(fingerprints);
    }
}
