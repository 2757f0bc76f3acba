package io.fencegate.transport.link;

import java.util.List;
import java.util.function.Function;
import javax.crypto.SecretKey;

/**
 * The keys with which a server authenticates its peers, and whether it still accepts peers that use none.
 *
 * <p>Thread-safe.
 */
public interface Sealing {
    /** Of a server without a seal key. */
    Sealing NONE = of(purpose -> List.of(), State.OFF);

    /** Whether a server requires sealed traffic from its peers. While it runs, only {@link #seal} changes that. */
    enum State {
        /** There is no key, so nothing is sealed. */
        OFF,
        /** Peers may run 0.5.0, and the operator keeps it that way. */
        HELD,
        /** Peers may run 0.5.0, until all have been upgraded. */
        PENDING,
        /** Sealed because the server began with an empty directory. It does not know its cluster's state yet. */
        ASSUMED,
        /** The cluster is sealed for good. */
        SEALED
    }

    /** Returns an instance whose state never changes, as for a command. */
    static Sealing of(final Function<String, List<SecretKey>> keys, final State state) {
        return new Sealing() {
            @Override
            public List<SecretKey> keys(final String purpose) {
                return keys.apply(purpose);
            }

            @Override
            public State state() {
                return state;
            }

            @Override
            public void seal() {
                // There is nothing to store.
            }
        };
    }

    /**
     * Returns a 256-bit key for each seal key that is not retired, the newest last. It may read a file.
     *
     * @param purpose names what the keys are for; those of one purpose reveal nothing about those of another
     */
    List<SecretKey> keys(String purpose);

    /** Returns the current state, without blocking or allocating. */
    State state();

    /** Stores that the cluster is sealed for good, unless there is no key. It may write a file. */
    void seal();

    /** Returns whether unsealed traffic among the members is refused, without blocking or allocating. */
    default boolean isSealed() {
        final State state = state();
        return state == State.ASSUMED || state == State.SEALED;
    }
}
