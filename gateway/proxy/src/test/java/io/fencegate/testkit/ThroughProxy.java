package io.fencegate.testkit;

import io.fencegate.core.access.Principal;
import io.fencegate.core.login.CredentialBook;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.proxy.TlsProxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Makes the test kit's connections use TLS and a proxy. The build runs the thread-safe API's tests again with it. The
 * property {@code tests.distant} adds a login, and a link with a round trip of 300 ms and 1 Mbit/s.
 */
public final class ThroughProxy implements BeforeAllCallback {
    static final EmbeddedFencegate.Account ACCOUNT = account("alice", "correct-horse-battery");
    static final String LOGIN = ACCOUNT.principal() + ":" + ACCOUNT.secret() + "@";
    static final long MEGABIT = 1_000_000;

    @Override
    public void beforeAll(final ExtensionContext context) {
        final boolean isDistant = Boolean.getBoolean("tests.distant");
        EmbeddedFencegate.requiredAccount = isDistant ? ACCOUNT : null;
        EmbeddedFencegate.routes = servers -> {
            final TlsProxy proxy = TlsProxy.start(servers);
            return new Route(proxy, isDistant ? proxy.distantUrl(LOGIN, Duration.ofMillis(300), MEGABIT) : proxy.url());
        };
    }

    private static EmbeddedFencegate.Account account(final String principal, final String secret) {
        final LoginVerifier verifier = LoginVerifier.of(
                secret.getBytes(StandardCharsets.UTF_8),
                new byte[LoginVerifier.SALT_LENGTH],
                LoginVerifier.ITERATIONS_MIN);
        return new EmbeddedFencegate.Account(
                principal, secret, CredentialBook.NONE.with(new Principal(principal), verifier));
    }

    private record Route(TlsProxy proxy, String url) implements EmbeddedFencegate.Route {

        @Override
        public void close() {
            proxy.close();
        }
    }
}
