package io.fencegate.spring;

import io.fencegate.client.connection.ConnectionState;
import io.fencegate.client.connection.FencegateConnection;
import java.util.LinkedHashMap;
import java.util.Map;

/** The details of the health indicator, for Boot 3 and 4. */
final class HealthDetails {
    private HealthDetails() {}

    static Map<String, String> of(final FencegateConnection gate, final ConnectionState state) {
        final Map<String, String> details = new LinkedHashMap<>();
        details.put("state", state.name());
        details.put("clientId", String.format("%016x", gate.clientId()));
        if (state != ConnectionState.CONNECTED) {
            gate.failure().ifPresent(failure -> details.put("error", failure.getMessage()));
        }
        return details;
    }
}
