package io.fencegate.cluster;

import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.NodeConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Maps the aliases of {@link NodeConfig#aliases()} to the members' current endpoints, each as {@code host:port}.
 *
 * <p>Thread-safe; allocates only after a change.
 */
final class MemberRoutes implements Supplier<Map<String, String>> {
    private final NodeConfig config;
    private volatile Routes latest = new Routes(List.of(), Map.of());

    private record Routes(List<MemberAddress> addresses, Map<String, String> endpoints) {}

    MemberRoutes(final NodeConfig config) {
        this.config = config;
    }

    /** Returns the same map until an address changes. */
    @Override
    public Map<String, String> get() {
        final List<MemberAddress> addresses = config.topology().addresses().get();
        Routes routes = latest;
        if (routes.addresses() != addresses) {
            routes = new Routes(addresses, endpointsOf(addresses));
            latest = routes;
        }
        return routes.endpoints();
    }

    private Map<String, String> endpointsOf(final List<MemberAddress> addresses) {
        final List<MemberAddress> aliases = config.aliases();
        final Map<String, String> endpoints = new HashMap<>();
        for (int member = 0; member < addresses.size(); member++) {
            if (member != config.memberId()) {
                final MemberAddress alias = aliases.get(member);
                final MemberAddress address = addresses.get(member);
                endpoints.put(alias.endpoint(alias.consensusPort()), address.endpoint(address.consensusPort()));
                endpoints.put(alias.endpoint(alias.logPort()), address.endpoint(address.logPort()));
                endpoints.put(alias.endpoint(alias.catchupPort()), address.endpoint(address.catchupPort()));
                endpoints.put(alias.endpoint(alias.archivePort()), address.endpoint(address.archivePort()));
            }
        }
        return endpoints;
    }
}
