package io.fencegate.core.grant;

import io.fencegate.core.hash.SipHash;
import java.util.List;
import org.agrona.DirectBuffer;

/**
 * Computes and verifies the SipHash-2-4 MACs of grants, proofs, key changes and check-ins. A client needs it only to
 * sign a key change with {@link #change}. The MAC inputs are:
 *
 * <pre>
 *    0        1               9               17                  17 + n
 *   +--------+---------------+---------------+----- - - - -------+
 *   | domain | token (LE)    | clientId (LE) | name, n bytes     |   a seal, a proof
 *   +--------+---------------+---------------+----- - - - -------+
 *   +--------+---------------+---------------+--------+
 *   | domain | fingerprint   | revision (LE) | action |              a change of keys
 *   +--------+---------------+---------------+--------+
 *   +--------+---------------+---------------+
 *   | domain | seal (LE)     | floor (LE)    |                       a seal that is bound to a floor
 *   +--------+---------------+---------------+
 * </pre>
 *
 * <p>Several keys can be live during a rotation: the first signs, and all verify. Without a key every seal is 0 and
 * every seal verifies.
 *
 * <p>Not thread-safe, except that any thread may call {@link #rekey}. After construction only that method and
 * those for check-ins allocate.
 */
public final class Sealer {
    private static final int TOKEN_OFFSET = 1;
    private static final int CLIENT_ID_OFFSET = TOKEN_OFFSET + Long.BYTES;
    private static final int NAME_OFFSET = CLIENT_ID_OFFSET + Long.BYTES;

    private final byte[] message = new byte[NAME_OFFSET + ResourceName.LENGTH_MAX];

    /** Replaced as a whole by {@link #rekey}. */
    private volatile SipHash[] macs;

    private volatile Binding binding = (name, offset, length) -> 0;
    private volatile boolean acceptsUnbound;

    /** Internal: finds the token floor that a resource's seals are bound to. */
    @FunctionalInterface
    public interface Binding {
        /**
         * Looks up a resource without allocating.
         *
         * @param name the buffer containing the resource name
         * @param offset the offset of the first byte
         * @param length the length in bytes
         * @return the floor, or 0 if its seals are not bound
         */
        long floorOf(DirectBuffer name, int offset, int length);
    }

    private Sealer(final List<SealKey> keys) {
        macs = macs(keys);
    }

    /**
     * Creates a sealer without a key, which accepts every seal.
     *
     * @return a new sealer
     */
    public static Sealer none() {
        return new Sealer(List.of());
    }

    /**
     * Creates a sealer.
     *
     * @param keys the live keys; the first signs, and all verify
     * @return a new sealer
     */
    public static Sealer of(final SealKey... keys) {
        return new Sealer(List.of(keys));
    }

    /**
     * Creates a sealer from a list of keys.
     *
     * @param keys the live keys; the first signs, and all verify
     * @return a new sealer
     */
    public static Sealer of(final List<SealKey> keys) {
        return new Sealer(keys);
    }

    /**
     * Replaces the keys from the next call on. With an empty list, every seal verifies.
     *
     * @param keys the live keys; the first signs, and all verify
     */
    public void rekey(final List<SealKey> keys) {
        macs = macs(keys);
    }

    /**
     * Internal: binds the seals from the next call on. Proofs are never bound.
     *
     * @param floors the floor of each resource
     * @param isUnboundValid whether a seal that is bound to no floor verifies too
     */
    public void bind(final Binding floors, final boolean isUnboundValid) {
        acceptsUnbound = isUnboundValid;
        binding = floors;
    }

    /** {@return internal: the floors that seals are bound to} */
    public Binding binding() {
        return binding;
    }

    /** {@return whether there is a key} */
    public boolean hasKey() {
        return macs.length > 0;
    }

    /**
     * Seals a grant with the first key.
     *
     * @param token the fencing token
     * @param clientId the holder's client ID
     * @param name the buffer containing the resource name
     * @param offset the offset of the first byte
     * @param length the length in bytes
     * @return the seal, or 0 without a key
     */
    public long seal(
            final long token, final long clientId, final DirectBuffer name, final int offset, final int length) {
        final SipHash[] live = macs;
        if (live.length == 0) {
            return 0;
        }
        final long unbound = mac(live[0], SealKey.DOMAIN_SEAL, token, clientId, name, offset, length);
        return bound(live[0], unbound, binding.floorOf(name, offset, length));
    }

    /**
     * Computes the proof that a grant was opened, with the first key.
     *
     * @param token the fencing token
     * @param clientId the holder's client ID
     * @param name the buffer containing the resource name
     * @param offset the offset of the first byte
     * @param length the length in bytes
     * @return the proof, or 0 without a key
     */
    public long proof(
            final long token, final long clientId, final DirectBuffer name, final int offset, final int length) {
        final SipHash[] live = macs;
        return live.length == 0 ? 0 : mac(live[0], SealKey.DOMAIN_PROOF, token, clientId, name, offset, length);
    }

    /**
     * Verifies a grant's seal.
     *
     * @param seal the seal
     * @param token the fencing token
     * @param clientId the holder's client ID
     * @param name the buffer containing the resource name
     * @param offset the offset of the first byte
     * @param length the length in bytes
     * @return true if a live key produced it, or there is no key
     */
    public boolean verifies(
            final long seal,
            final long token,
            final long clientId,
            final DirectBuffer name,
            final int offset,
            final int length) {
        final SipHash[] live = macs;
        for (int i = 0; i < live.length; i++) {
            final long unbound = mac(live[i], SealKey.DOMAIN_SEAL, token, clientId, name, offset, length);
            if (seal == bound(live[i], unbound, binding.floorOf(name, offset, length))
                    || acceptsUnbound && seal == unbound) {
                return true;
            }
        }
        return live.length == 0;
    }

    /**
     * Verifies a gateway's proof.
     *
     * @param proof the proof
     * @param token the fencing token
     * @param clientId the holder's client ID
     * @param name the buffer containing the resource name
     * @param offset the offset of the first byte
     * @param length the length in bytes
     * @return true if a live key produced it; false without a key
     */
    public boolean proves(
            final long proof,
            final long token,
            final long clientId,
            final DirectBuffer name,
            final int offset,
            final int length) {
        final SipHash[] live = macs;
        for (int i = 0; i < live.length; i++) {
            if (proof == mac(live[i], SealKey.DOMAIN_PROOF, token, clientId, name, offset, length)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Signs a key change with the first key.
     *
     * @param action whether to add or retire the key
     * @param fingerprint the key's fingerprint
     * @param revision the key revision that the change applies to
     * @return the MAC, or 0 without a key
     */
    public long change(final SealKey.Action action, final long fingerprint, final long revision) {
        final SipHash[] live = macs;
        return live.length == 0 ? 0 : change(live[0], action, fingerprint, revision);
    }

    /**
     * Verifies a key change.
     *
     * @param mac the change's MAC
     * @param action whether to add or retire the key
     * @param fingerprint the key's fingerprint
     * @param revision the key revision that the change applies to
     * @return true if the first key produced it; false without a key
     */
    public boolean verifiesChange(
            final long mac, final SealKey.Action action, final long fingerprint, final long revision) {
        final SipHash[] live = macs;
        return live.length > 0 && mac == change(live[0], action, fingerprint, revision);
    }

    /**
     * Internal: signs a server's check-in with the first key.
     *
     * @param fields the check-in's encoded fields
     * @return the MAC, or 0 without a key
     */
    public long checkIn(final byte[] fields) {
        final SipHash[] live = macs;
        return live.length == 0 ? 0 : checkIn(live[0], fields);
    }

    /**
     * Internal: verifies a server's check-in.
     *
     * @param mac the check-in's MAC
     * @param fields the check-in's encoded fields
     * @return true if a live key produced it; false without a key
     */
    public boolean verifiesCheckIn(final long mac, final byte[] fields) {
        for (final SipHash key : macs) {
            if (mac == checkIn(key, fields)) {
                return true;
            }
        }
        return false;
    }

    private static long checkIn(final SipHash key, final byte[] fields) {
        final byte[] input = new byte[1 + fields.length];
        input[0] = SealKey.DOMAIN_CHECK_IN;
        System.arraycopy(fields, 0, input, 1, fields.length);
        return key.hash(input, input.length);
    }

    private long bound(final SipHash key, final long seal, final long floor) {
        if (floor == 0) {
            return seal;
        }
        message[0] = SealKey.DOMAIN_BOUND_SEAL;
        putLong(TOKEN_OFFSET, seal);
        putLong(CLIENT_ID_OFFSET, floor);
        return key.hash(message, NAME_OFFSET);
    }

    private long mac(
            final SipHash key,
            final byte domain,
            final long token,
            final long clientId,
            final DirectBuffer name,
            final int offset,
            final int length) {
        if (length < 1 || length > ResourceName.LENGTH_MAX) {
            throw new IllegalArgumentException(ResourceName.RULE + ": length=" + length);
        }
        message[0] = domain;
        putLong(TOKEN_OFFSET, token);
        putLong(CLIENT_ID_OFFSET, clientId);
        name.getBytes(offset, message, NAME_OFFSET, length);
        return key.hash(message, NAME_OFFSET + length);
    }

    private long change(final SipHash key, final SealKey.Action action, final long fingerprint, final long revision) {
        message[0] = SealKey.DOMAIN_CHANGE;
        putLong(TOKEN_OFFSET, fingerprint);
        putLong(CLIENT_ID_OFFSET, revision);
        message[NAME_OFFSET] = action.code();
        return key.hash(message, NAME_OFFSET + 1);
    }

    private void putLong(final int offset, final long value) {
        for (int i = 0; i < Long.BYTES; i++) {
            message[offset + i] = (byte) (value >>> (Byte.SIZE * i));
        }
    }

    private static SipHash[] macs(final List<SealKey> keys) {
        return keys.stream().map(SealKey::mac).toArray(SipHash[]::new);
    }
}
