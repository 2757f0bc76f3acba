package io.fencegate.core.login;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The client proof of SCRAM-SHA-256 (RFC 5802), by which a client shows that it knows a secret without sending it. The
 * messages and the {@link ServerSignature} are Fencegate's own, so the login does not interoperate with SASL.
 * <pre>
 *   salted    = PBKDF2-HMAC-SHA256(secret, salt, iterations)     slow, at the client, once
 *   clientKey = HMAC(salted, "Client Key")                       what the client must know
 *   storedKey = SHA256(clientKey)                                what the server stores
 *   proof     = clientKey XOR HMAC(storedKey, transcript)        what the client sends
 * </pre>
 *
 * <p>Verifying a proof takes one HMAC of a short message and one hash, however slow the first step is. Thread-safe.
 */
public final class Scram {
    /** Length of a key and of a proof, in bytes. */
    public static final int KEY_LENGTH = 32;

    private static final String HMAC = "HmacSHA256";
    private static final byte[] FIRST_BLOCK = {0, 0, 0, 1};
    private static final byte[] CLIENT_KEY = {'C', 'l', 'i', 'e', 'n', 't', ' ', 'K', 'e', 'y'};

    private Scram() {}

    /** Derives the client key from a secret. This is the slow step. */
    public static byte[] clientKey(final byte[] secret, final byte[] salt, final int iterations) {
        if (iterations < 1) {
            throw new IllegalArgumentException("iterations must be at least 1: " + iterations);
        }
        // One block of PBKDF2. The JDK's own takes characters, but a secret is any bytes.
        final Mac mac = newMac(secret);
        mac.update(salt);
        byte[] link = mac.doFinal(FIRST_BLOCK);
        final byte[] salted = link.clone();
        for (int i = 1; i < iterations; i++) {
            link = mac.doFinal(link);
            for (int j = 0; j < KEY_LENGTH; j++) {
                salted[j] ^= link[j];
            }
        }
        return hmac(salted, CLIENT_KEY);
    }

    /** Derives the key that a server stores. */
    public static byte[] storedKey(final byte[] clientKey) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(clientKey);
        } catch (final GeneralSecurityException missing) {
            throw new IllegalStateException("logins need SHA-256, which this JVM does not provide", missing);
        }
    }

    /** Computes the client's proof, which is valid only for this transcript. */
    public static byte[] proof(final byte[] clientKey, final byte[] transcript) {
        return xor(clientKey, hmac(storedKey(clientKey), transcript));
    }

    /** Returns whether the proof, which may be any bytes, was made with the client key. Compares in constant time. */
    public static boolean verifies(final byte[] storedKey, final byte[] transcript, final byte[] proof) {
        if (proof.length != KEY_LENGTH) {
            return false;
        }
        final byte[] found = storedKey(xor(proof, hmac(storedKey, transcript)));
        int difference = 0;
        for (int i = 0; i < KEY_LENGTH; i++) {
            difference |= found[i] ^ storedKey[i];
        }
        return difference == 0;
    }

    /** Computes HMAC-SHA256. */
    static byte[] hmac(final byte[] key, final byte[] message) {
        return newMac(key).doFinal(message);
    }

    private static Mac newMac(final byte[] key) {
        try {
            final Mac mac = Mac.getInstance(HMAC);
            // The JDK refuses an empty key. HMAC pads keys with zeros, so one zero byte is the same key.
            mac.init(new SecretKeySpec(key.length == 0 ? new byte[1] : key, HMAC));
            return mac;
        } catch (final GeneralSecurityException missing) {
            throw new IllegalStateException("logins need " + HMAC + ", which this JVM refuses", missing);
        }
    }

    private static byte[] xor(final byte[] one, final byte[] other) {
        final byte[] result = new byte[KEY_LENGTH];
        for (int i = 0; i < KEY_LENGTH; i++) {
            result[i] = (byte) (one[i] ^ other[i]);
        }
        return result;
    }
}
