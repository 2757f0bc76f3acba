package io.fencegate.transport.datagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** OpenSSL's AES-GCM against the JDK's. */
class GcmTest {
    private final Random random = new Random(1);

    @Test
    void hostsWithAndWithoutOpenSslUnderstandEachOther() {
        assumeTrue(OpenSslGcm.isAvailable(), "the system has no libcrypto");
        final byte[] key = bytes(Gcm.KEY_LENGTH);
        final Gcm[] sides = {new OpenSslGcm(key), new JdkGcm(key)};
        try (Arena arena = Arena.ofConfined()) {
            for (int i = 0; i < 200; i++) {
                final int length = 1 + random.nextInt(2000);
                final long nonce = arena.allocateFrom(ValueLayout.JAVA_BYTE, bytes(Gcm.NONCE_LENGTH))
                        .address();
                final MemorySegment plain = arena.allocateFrom(ValueLayout.JAVA_BYTE, bytes(length));
                final MemorySegment sealed = arena.allocate(length + Gcm.TAG_LENGTH);
                final MemorySegment opened = arena.allocate(length);
                final Gcm receiver = sides[1 - i % 2];

                sides[i % 2].encrypt(nonce, plain.address(), length, sealed.address());
                assertTrue(receiver.tryDecrypt(nonce, sealed.address(), length, opened.address()));
                assertEquals(-1, plain.mismatch(opened));

                final long changed = random.nextLong(sealed.byteSize());
                sealed.set(ValueLayout.JAVA_BYTE, changed, (byte) ~sealed.get(ValueLayout.JAVA_BYTE, changed));
                assertFalse(receiver.tryDecrypt(nonce, sealed.address(), length, opened.address()));
            }
        }
    }

    private byte[] bytes(final int length) {
        final byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
