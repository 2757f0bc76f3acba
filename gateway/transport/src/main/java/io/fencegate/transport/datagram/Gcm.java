package io.fencegate.transport.datagram;

/**
 * AES-128-GCM with one key, for one direction, on native memory. The caller checks all bounds.
 *
 * <p>Not thread-safe.
 */
sealed interface Gcm permits OpenSslGcm, JdkGcm {
    int KEY_LENGTH = 16;
    int NONCE_LENGTH = 12;
    int TAG_LENGTH = 16;

    /** Returns OpenSSL's implementation if the system has it, and otherwise the JDK's, which allocates. */
    static Gcm of(final byte[] key) {
        return OpenSslGcm.isAvailable() ? new OpenSslGcm(key) : new JdkGcm(key);
    }

    /** Writes {@code length} encrypted bytes, followed by their tag. */
    void encrypt(long nonce, long from, int length, long to);

    /** Reads {@code length} encrypted bytes and the tag after them. If it returns false, the output must not be used. */
    boolean tryDecrypt(long nonce, long from, int length, long to);
}
