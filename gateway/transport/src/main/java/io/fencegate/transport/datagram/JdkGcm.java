package io.fencegate.transport.datagram;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.security.GeneralSecurityException;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** The JDK's AES-GCM, for systems without OpenSSL. It allocates for each datagram. */
final class JdkGcm implements Gcm {
    private final SecretKeySpec key;
    private final Cipher cipher;

    JdkGcm(final byte[] key) {
        this.key = new SecretKeySpec(key, "AES");
        try {
            cipher = Cipher.getInstance("AES/GCM/NoPadding");
        } catch (final GeneralSecurityException missing) {
            throw new IllegalStateException("this JVM has no AES-GCM", missing);
        }
    }

    @Override
    public void encrypt(final long nonce, final long from, final int length, final long to) {
        run(Cipher.ENCRYPT_MODE, nonce, memory(from, length), memory(to, length + TAG_LENGTH));
    }

    @Override
    public boolean tryDecrypt(final long nonce, final long from, final int length, final long to) {
        return run(Cipher.DECRYPT_MODE, nonce, memory(from, length + TAG_LENGTH), memory(to, length));
    }

    private boolean run(final int mode, final long nonce, final MemorySegment from, final MemorySegment to) {
        final byte[] nonceBytes = memory(nonce, NONCE_LENGTH).toArray(ValueLayout.JAVA_BYTE);
        try {
            cipher.init(mode, key, new GCMParameterSpec(TAG_LENGTH * Byte.SIZE, nonceBytes));
            // The JDK's fast code works only on arrays.
            to.copyFrom(MemorySegment.ofArray(cipher.doFinal(from.toArray(ValueLayout.JAVA_BYTE))));
            return true;
        } catch (final AEADBadTagException forged) {
            return false;
        } catch (final GeneralSecurityException refused) {
            throw new IllegalStateException("the JVM's AES-GCM has failed", refused);
        }
    }

    @SuppressWarnings("restricted")
    private static MemorySegment memory(final long address, final int length) {
        return MemorySegment.ofAddress(address).reinterpret(length);
    }
}
