package io.fencegate.core.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Base64;
import java.util.Random;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.macs.HMac;
import org.bouncycastle.crypto.params.KeyParameter;
import org.junit.jupiter.api.Test;

/** Released credentials were derived with BouncyCastle, so every bit must match it. */
final class ScramTest {
    @Test
    void matchesTheExampleOfRfc7677() {
        final String salt = "W22ZaJ0SNY7soEsUEjb6gQ==";
        final String nonce = "rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
        final String transcript =
                "n=user,r=rOprNGfwEbeRWgbNEkqO,r=" + nonce + ",s=" + salt + ",i=4096,c=biws,r=" + nonce;
        final byte[] key =
                Scram.clientKey("pencil".getBytes(UTF_8), Base64.getDecoder().decode(salt), 4096);
        assertEquals(
                "dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=",
                Base64.getEncoder().encodeToString(Scram.proof(key, transcript.getBytes(UTF_8))));
    }

    /** The secrets include the empty one, bytes that are not UTF-8, and more than a block of SHA-256. */
    @Test
    void matchesBouncyCastleForAnySecret() {
        final Random random = new Random(1);
        for (int length = 0; length <= 200; length++) {
            final byte[] secret = new byte[length];
            final byte[] salt = new byte[length % 33];
            random.nextBytes(secret);
            random.nextBytes(salt);
            final int iterations = 1 + length % 7;

            final var generator = new PKCS5S2ParametersGenerator(new SHA256Digest());
            generator.init(secret, salt, iterations);
            final HMac mac = new HMac(new SHA256Digest());
            mac.init((KeyParameter) generator.generateDerivedMacParameters(256));
            mac.update("Client Key".getBytes(UTF_8), 0, 10);
            final byte[] expected = new byte[Scram.KEY_LENGTH];
            mac.doFinal(expected, 0);

            assertArrayEquals(expected, Scram.clientKey(secret, salt, iterations), "length " + length);
        }
    }

    @Test
    void refusesZeroIterations() {
        assertThrows(IllegalArgumentException.class, () -> Scram.clientKey(new byte[1], new byte[1], 0));
    }
}
