package io.fencegate.core.login;

import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.macs.HMac;
import org.bouncycastle.crypto.params.KeyParameter;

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

    private static final byte[] CLIENT_KEY = {'C', 'l', 'i', 'e', 'n', 't', ' ', 'K', 'e', 'y'};

    private Scram() {}

    /** Derives the client key from a secret. This is the slow step. */
    public static byte[] clientKey(final byte[] secret, final byte[] salt, final int iterations) {
        final PKCS5S2ParametersGenerator generator = new PKCS5S2ParametersGenerator(new SHA256Digest());
        generator.init(secret, salt, iterations);
        final KeyParameter salted = (KeyParameter) generator.generateDerivedMacParameters(KEY_LENGTH * Byte.SIZE);
        return hmac(salted.getKey(), CLIENT_KEY);
    }

    /** Derives the key that a server stores. */
    public static byte[] storedKey(final byte[] clientKey) {
        final SHA256Digest digest = new SHA256Digest();
        digest.update(clientKey, 0, clientKey.length);
        final byte[] key = new byte[KEY_LENGTH];
        digest.doFinal(key, 0);
        return key;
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
        final HMac mac = new HMac(new SHA256Digest());
        mac.init(new KeyParameter(key));
        mac.update(message, 0, message.length);
        final byte[] result = new byte[KEY_LENGTH];
        mac.doFinal(result, 0);
        return result;
    }

    private static byte[] xor(final byte[] one, final byte[] other) {
        final byte[] result = new byte[KEY_LENGTH];
        for (int i = 0; i < KEY_LENGTH; i++) {
            result[i] = (byte) (one[i] ^ other[i]);
        }
        return result;
    }
}
