package io.fencegate.testkit;

import io.fencegate.proxy.TlsProxy;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Makes the test kit's connections use TLS and a proxy. The build runs the thread-safe API's tests again with it. */
public final class ThroughProxy implements BeforeAllCallback {
    @Override
    public void beforeAll(final ExtensionContext context) {
        EmbeddedFencegate.routes = servers -> new Route(TlsProxy.start(servers));
    }

    private record Route(TlsProxy proxy) implements EmbeddedFencegate.Route {
        @Override
        public String url() {
            return proxy.url();
        }

        @Override
        public void close() {
            proxy.close();
        }
    }
}
