package io.fencegate.proxy.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.handler.ssl.SslProvider;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without the native library, the proxy would silently use the slower TLS. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
class TlsProvidersTest {
    @ParameterizedTest
    @CsvSource({
        "RSA, 1024, false, OPENSSL",
        "EC, 256, false, OPENSSL",
        "EC, 384, false, OPENSSL",
        "EC, 256, true, JDK",
        "EC, 521, false, JDK",
        "RSASSA-PSS, 1024, false, JDK",
        "Ed25519, 255, false, JDK"
    })
    void boringSslLoadsAndServesTheKeysThatItSupports(
            final String algorithm, final int bits, final boolean verifiesClients, final SslProvider expected)
            throws NoSuchAlgorithmException {
        final KeyPairGenerator keys = KeyPairGenerator.getInstance(algorithm);
        keys.initialize(bits);
        assertEquals(expected, TlsProviders.choose(keys.generateKeyPair().getPublic(), verifiesClients));
    }
}
