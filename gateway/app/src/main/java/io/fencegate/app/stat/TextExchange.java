package io.fencegate.app.stat;

import com.sun.net.httpserver.HttpExchange;
import io.prometheus.metrics.exporter.httpserver.HttpExchangeAdapter;

/**
 * A scrape that gets one of the text formats. Prometheus' library chooses protocol buffers whenever {@code Accept} names
 * them, even though their classes are not shipped. Not thread-safe.
 */
final class TextExchange extends HttpExchangeAdapter {
    TextExchange(final HttpExchange exchange) {
        super(exchange);
    }

    @Override
    public HttpRequest getRequest() {
        return new HttpRequest() {
            @Override
            public String getHeader(final String name) {
                final String value = super.getHeader(name);
                return value != null && name.equalsIgnoreCase("Accept")
                        ? value.replaceAll("application/vnd\\.google\\.protobuf[^,]*,?", "")
                        : value;
            }
        };
    }
}
