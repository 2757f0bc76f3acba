package io.fencegate.sequencer.bootstrap;

import io.aeron.cluster.service.Cluster;
import io.fencegate.cluster.IncompatibleNodeException;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.sequencer.counters.SequencerCounter;
import io.fencegate.sequencer.counters.SequencerCounters;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Tracks the live seal keys and loads them into the sealer. The log identifies keys by fingerprint. The keys themselves
 * are in this node's key file, which is read again when a fingerprint is unknown. A node that still lacks the key
 * stops.
 *
 * <p>The first key enters the log like the bootstrap configuration. If no key is live at the start of a term, each node
 * that has one schedules a {@link BootstrapTimer} with the upper bits of its fingerprint. The first such entry counts.
 *
 * <p>Its replicated state comes only from the log. Runs on the service thread.
 */
public final class SealKeyTracker {
    private static final int OMITTED_BITS = Long.SIZE - BootstrapTimer.VALUE_BITS;

    private final SealKey.Source file;
    private final Sealer sealer = Sealer.none();
    private final SequencerCounters counters;
    private List<SealKey> loaded;
    private SealKeyState live = SealKeyState.NONE;

    /**
     * Reads the key file. No key is live yet.
     *
     * @param file the source of this node's keys, newest last
     * @throws RuntimeException if the file cannot be read
     */
    public SealKeyTracker(final SealKey.Source file, final SequencerCounters counters) {
        this.file = file;
        this.counters = counters;
        loaded = file.read();
    }

    /** Returns the sealer, which always uses the current live keys. Only the service thread may use it. */
    public Sealer sealer() {
        return sealer;
    }

    /** Returns the live keys at the applied log position. */
    public SealKeyState live() {
        return live;
    }

    /** Proposes this node's newest key, if it has one and no key is live. */
    public void onNewTerm(final Cluster cluster, final long timestamp) {
        if (live.fingerprints().isEmpty() && !loaded.isEmpty()) {
            BootstrapTimer.schedule(cluster, proposalTimerId(), timestamp);
        }
    }

    /**
     * Applies a timer that names the first key, which any leader may have scheduled.
     *
     * @throws IncompatibleNodeException if this node lacks that key
     */
    public void onFired(final Cluster cluster, final long timerId) {
        if (!live.fingerprints().isEmpty()) {
            counters.increment(SequencerCounter.BOOTSTRAPS_IGNORED);
            return;
        }
        final long bits = BootstrapTimer.value(timerId);
        final SealKey key = find(
                fingerprint -> fingerprint >>> OMITTED_BITS == bits,
                // The timer ID has no room for all bits of the last digit.
                String.format("%016x", bits << OMITTED_BITS).substring(0, 15) + "?");
        activate(live.withFirstKey(key.fingerprint()));
        BootstrapTimer.cancel(cluster, proposalTimerId());
    }

    /**
     * Validates and applies a key change.
     *
     * @param logPosition the log position after the command
     * @return the refusal, or null if the change was applied
     * @throws IncompatibleNodeException if this node lacks a key that becomes live
     */
    public LeaseVerdict change(final ChangeKeyCommand change, final long logPosition) {
        final boolean hasMac =
                sealer.verifiesChange(change.mac(), change.action(), change.fingerprint(), change.revision());
        final LeaseVerdict refusal = live.validate(change, hasMac);
        if (refusal == null) {
            activate(live.apply(change, logPosition));
        }
        return refusal;
    }

    /**
     * Restores the live keys from a verified snapshot.
     *
     * @throws IncompatibleNodeException if this node lacks one of them
     */
    public void restore(final SealKeyState restored) {
        activate(restored);
    }

    private void activate(final SealKeyState next) {
        sealer.rekey(next.fingerprints().stream()
                .map(live -> find(fingerprint -> fingerprint == live, String.format("%016x", live)))
                .toList());
        live = next;
        counters.onKeys(next.revision(), next.fingerprints());
    }

    private long proposalTimerId() {
        return BootstrapTimer.KEY.id(loaded.getLast().fingerprint() >>> OMITTED_BITS);
    }

    private SealKey find(final LongPredicate isWanted, final String name) {
        SealKey key = findLoaded(isWanted);
        if (key == null) {
            loaded = reload(name);
            key = findLoaded(isWanted);
        }
        if (key == null) {
            throw missingKeyError(name, "keysInFile=" + loaded.size());
        }
        return key;
    }

    private SealKey findLoaded(final LongPredicate isWanted) {
        for (final SealKey key : loaded) {
            if (isWanted.test(key.fingerprint())) {
                return key;
            }
        }
        return null;
    }

    private List<SealKey> reload(final String name) {
        try {
            return file.read();
        } catch (final RuntimeException unreadable) {
            throw missingKeyError(name, "reason=" + unreadable.getMessage());
        }
    }

    private static IncompatibleNodeException missingKeyError(final String name, final String detail) {
        return new IncompatibleNodeException(
                "the cluster seals with a key that this node does not have: fingerprint=" + name + " " + detail
                        + "; copy it into this node's key file (seal.key.file), and start the node again");
    }
}
