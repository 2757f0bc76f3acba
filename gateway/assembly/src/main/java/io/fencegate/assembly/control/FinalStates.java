package io.fencegate.assembly.control;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The states that a retired epoch leaves, and with which the next one's logs begin. The arrays are not to be changed.
 *
 * @param sequencer its final snapshot
 * @param gateway the snapshot that names the journal's last record
 */
public record FinalStates(byte[] sequencer, byte[] gateway) {
    /** Reverses {@link #toPayload}. */
    public static FinalStates of(final byte[] payload) {
        final int split = Integer.BYTES + ByteBuffer.wrap(payload).getInt();
        return new FinalStates(
                Arrays.copyOfRange(payload, split, payload.length), Arrays.copyOfRange(payload, Integer.BYTES, split));
    }

    /** Returns the length of the gateway's state, that state, and the sequencer's. */
    public byte[] toPayload() {
        return ByteBuffer.allocate(Integer.BYTES + gateway.length + sequencer.length)
                .putInt(gateway.length)
                .put(gateway)
                .put(sequencer)
                .array();
    }
}
