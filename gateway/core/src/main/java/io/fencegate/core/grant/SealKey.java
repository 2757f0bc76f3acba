package io.fencegate.core.grant;

import io.fencegate.core.hash.SipHash;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;

/**
 * The 128-bit secret shared by the sequencer and the gateways. It never appears in {@code toString()} or in an
 * exception.
 *
 * <p>Immutable and thread-safe.
 */
public final class SealKey {
    /** Length of a key, in bytes. */
    public static final int LENGTH = 16;

    /** Length of a key as text, in hexadecimal digits. */
    public static final int DIGITS = 2 * LENGTH;

    private static final int DERIVED_LENGTH = 32;

    // Every MAC input starts with a domain byte, so that a MAC made for one purpose never serves another. These values
    // are part of the seal's format and never change.

    /** A seal, which opens a fence. */
    static final byte DOMAIN_SEAL = 1;

    /** A proof, which shows that a grant was opened but opens nothing. */
    static final byte DOMAIN_PROOF = 2;

    /** A fingerprint, which identifies a key. */
    static final byte DOMAIN_FINGERPRINT = 3;

    /** A key change, which must be signed with the newest key. */
    static final byte DOMAIN_CHANGE = 4;

    /** A check-in, which only a server may send. */
    static final byte DOMAIN_CHECK_IN = 5;

    /** A seal that opens a fence only in a journal with one token floor. */
    static final byte DOMAIN_BOUND_SEAL = 6;

    /** Internal: a reloadable source of a server's keys. */
    @FunctionalInterface
    public interface Source {
        /**
         * Reads the current keys.
         *
         * @return the keys, newest last; possibly empty
         * @throws RuntimeException with a one-line message if the keys cannot be read
         */
        List<SealKey> read();

        /**
         * Creates a source of fixed keys.
         *
         * @param keys the keys, newest last
         * @return the source
         */
        static Source of(final SealKey... keys) {
            final List<SealKey> copy = List.of(keys);
            return () -> copy;
        }
    }

    /** A change to the sequencer's live keys. The numeric codes are stable across releases. */
    public enum Action {
        /** Makes the key live and uses it for new seals. */
        ADD((byte) 1),
        /** Removes the key from the live keys. */
        RETIRE((byte) 2);

        private final byte code;

        Action(final byte code) {
            this.code = code;
        }

        /** {@return the numeric code used on the wire} */
        public byte code() {
            return code;
        }

        /**
         * Looks up a constant by its code.
         *
         * @param code the encoded value
         * @return the constant, or null if the code is unknown
         */
        public static Action ofCode(final int code) {
            for (final Action action : values()) {
                if (action.code == code) {
                    return action;
                }
            }
            return null;
        }
    }

    private final byte[] bytes;
    private final SipHash mac;
    private final long fingerprint;

    private SealKey(final byte[] bytes) {
        this.bytes = bytes;
        mac = SipHash.of(bytes);
        fingerprint = mac.hash(new byte[] {DOMAIN_FINGERPRINT}, 1);
    }

    /**
     * Parses a key.
     *
     * @param hex 32 hexadecimal digits; surrounding white space is ignored
     * @return the key
     * @throws IllegalArgumentException if the text is malformed or the key is all zeros
     */
    public static SealKey parse(final String hex) {
        final String digits = hex.strip();
        if (digits.length() != DIGITS || !digits.chars().allMatch(HexFormat::isHexDigit)) {
            throw new IllegalArgumentException(
                    "a seal key must be " + DIGITS + " hexadecimal digits: length=" + digits.length());
        }
        final byte[] bytes = HexFormat.of().parseHex(digits);
        int bits = 0;
        for (final byte b : bytes) {
            bits |= b;
        }
        if (bits == 0) {
            throw new IllegalArgumentException("a seal key must not be all zeros; generate one with fencegate keygen");
        }
        return new SealKey(bytes);
    }

    /** {@return a 64-bit value that identifies this key without revealing it} */
    public long fingerprint() {
        return fingerprint;
    }

    /**
     * Internal: derives a key for the traffic among hosts, with HKDF-SHA256.
     *
     * @param purpose names what the key is for
     * @return a key of 256 bits
     */
    public SecretKey derive(final String purpose) {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveKey(
                            "HmacSHA256",
                            HKDFParameterSpec.ofExtract()
                                    .addIKM(bytes)
                                    .thenExpand(
                                            ("fencegate " + purpose).getBytes(StandardCharsets.UTF_8), DERIVED_LENGTH));
        } catch (final GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    SipHash mac() {
        return mac;
    }

    /** {@return a description that shows only the fingerprint and is safe to log} */
    @Override
    public String toString() {
        return "SealKey[fingerprint=" + HexFormat.of().toHexDigits(fingerprint) + "]";
    }
}
