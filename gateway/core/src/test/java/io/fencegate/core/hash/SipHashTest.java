package io.fencegate.core.hash;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HexFormat;
import java.util.Random;
import org.bouncycastle.crypto.params.KeyParameter;
import org.junit.jupiter.api.Test;

/** Released tickets and key fingerprints were computed with BouncyCastle, so every bit must match it. */
final class SipHashTest {
    @Test
    void matchesThePublishedVectors() {
        final byte[] counting = HexFormat.of().parseHex("000102030405060708090a0b0c0d0e0f");
        final SipHash hash = SipHash.of(counting);
        assertEquals(0x726fdb47dd0e0e31L, hash.hash(counting, 0));
        assertEquals(0x74f839c593dc67fdL, hash.hash(counting, 1));
        assertEquals(0x93f5f5799a932462L, hash.hash(counting, 8));
        assertEquals(0xa129ca6149be45e5L, hash.hash(counting, 15));
    }

    @Test
    void matchesBouncyCastleAtEveryLength() {
        final Random random = new Random(1);
        final byte[] key = new byte[16];
        final byte[] message = new byte[300];
        final var reference = new org.bouncycastle.crypto.macs.SipHash();
        for (int i = 0; i < 10_000; i++) {
            random.nextBytes(key);
            random.nextBytes(message);
            final int length = i % (message.length + 1);
            reference.init(new KeyParameter(key));
            reference.update(message, 0, length);
            assertEquals(reference.doFinal(), SipHash.of(key).hash(message, length), "length " + length);
        }
    }
}
