package io.fencegate.proxy.tls;

import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import javax.net.ssl.KeyManagerFactory;

/**
 * Chooses the implementation of TLS. The JDK's takes several times the CPU time of BoringSSL for a handshake, and most
 * of all before it is compiled, which is when the clients of a failed host arrive.
 */
final class TlsProviders {
    private static final int CURVE_BITS_MAX = 384;

    private TlsProviders() {}

    static SslContextBuilder builderOf(
            final KeyManagerFactory identity, final PublicKey key, final boolean verifiesClients) {
        final SslProvider provider = choose(key, verifiesClients);
        // Without the cache, BoringSSL would parse the key and the chain for each handshake.
        return SslContextBuilder.forServer(
                        provider == SslProvider.JDK ? identity : new OpenSslCachingX509KeyManagerFactory(identity))
                .sslProvider(provider);
    }

    /** Netty's BoringSSL takes fewer types of key, and those of clients are not known in advance. */
    static SslProvider choose(final PublicKey key, final boolean verifiesClients) {
        final boolean isCommonKey = key.getAlgorithm().equals("RSA")
                || key instanceof ECPublicKey curve
                        && curve.getParams().getOrder().bitLength() <= CURVE_BITS_MAX;
        return isCommonKey && !verifiesClients && OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK;
    }
}
