package io.fencegate.client.log;

import java.io.DataInputStream;
import java.io.IOException;

/** Tests a snapshot before it is stored; see {@link LogState#verifiedBy}. */
@FunctionalInterface
public interface SnapshotCheck {
    /**
     * Loads a snapshot into a separate, empty state, and compares that with the saved one.
     *
     * @param snapshot what {@link LogState#save} has just written
     * @return whether the two states are equal
     * @throws IOException if the snapshot does not load
     */
    boolean isRight(DataInputStream snapshot) throws IOException;
}
