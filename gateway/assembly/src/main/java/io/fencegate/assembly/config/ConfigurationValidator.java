package io.fencegate.assembly.config;

import io.fencegate.replica.MemberConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Rejects settings that are each valid but conflict with one another.
 *
 * <p>Thread-safe.
 */
public final class ConfigurationValidator {
    /** The number of consecutive ports that a sequencer node uses. */
    private static final int PORTS_PER_MEMBER = 5;

    private ConfigurationValidator() {}

    /**
     * Validates a configuration before anything is built from it.
     *
     * @throws ConfigurationException naming every conflict
     */
    public static void check(final Configuration configuration) {
        final List<String> conflicts = new ArrayList<>();
        checkUdp(configuration, conflicts);
        checkMembers(configuration, conflicts);
        checkGatewayMembers(configuration, conflicts);
        checkReplicated(configuration, conflicts);
        checkNames(configuration, conflicts);
        checkIssuer(configuration, conflicts);
        checkProxyTls(configuration, conflicts);
        if (!conflicts.isEmpty()) {
            throw new ConfigurationException(String.join("; ", conflicts));
        }
    }

    private static void checkUdp(final Configuration configuration, final List<String> conflicts) {
        final Optional<String> requests = configuration.get(Settings.GATEWAY_UDP_REQUESTS);
        final Optional<String> responses = configuration.get(Settings.GATEWAY_UDP_RESPONSES);
        if (requests.isPresent() != responses.isPresent()) {
            conflicts.add("gateway.udp.requests and gateway.udp.answers must be set together: "
                    + describe(configuration, Settings.GATEWAY_UDP_REQUESTS) + " "
                    + describe(configuration, Settings.GATEWAY_UDP_RESPONSES) + "; set both or neither");
        } else if (requests.isPresent() && requests.equals(responses)) {
            conflicts.add("gateway.udp.requests and gateway.udp.answers must use different ports: "
                    + describe(configuration, Settings.GATEWAY_UDP_REQUESTS));
        }
    }

    private static void checkMembers(final Configuration configuration, final List<String> conflicts) {
        final List<String> members = configuration.get(Settings.SEQUENCER_MEMBERS);
        if (members.isEmpty()) {
            return;
        }
        final int count = members.size();
        if (count != 1 && count != 3 && count != 5) {
            conflicts.add("a sequencer must have 1, 3 or 5 nodes: sequencer.members lists " + count);
        }
        final boolean isChosen = !configuration.origin(Settings.SEQUENCER_NODES).equals(Configuration.DEFAULT_ORIGIN);
        if (isChosen && configuration.get(Settings.SEQUENCER_NODES).count() != count) {
            conflicts.add(nameOf(configuration, Settings.SEQUENCER_MEMBERS) + " lists " + count + " nodes, but "
                    + describe(configuration, Settings.SEQUENCER_NODES) + "; remove sequencer.nodes");
        }
        checkPorts(nameOf(configuration, Settings.SEQUENCER_MEMBERS), members, PORTS_PER_MEMBER, conflicts);
    }

    private static void checkGatewayMembers(final Configuration configuration, final List<String> conflicts) {
        final List<String> members = configuration.get(Settings.GATEWAY_MEMBERS);
        final int count = members.size();
        if (count == 0) {
            return;
        }
        final boolean isCluster = !configuration.get(Settings.CLUSTER_MEMBERS).isEmpty();
        if (count != 3 && count != 5 && !isCluster) {
            conflicts.add("a replicated gateway must have 3 or 5 members: gateway.members lists " + count);
        }
        if (!Settings.isReplicated(configuration) && isCluster) {
            conflicts.add(describe(configuration, Settings.JOURNAL_DURABILITY) + " does not apply to "
                    + describe(configuration, Settings.CLUSTER_MEMBERS)
                    + ", whose hosts replicate and sync every write; remove journal.durability."
                    + " For a gateway that is not replicated, see docs/operate/low-latency.md");
        } else if (!Settings.isReplicated(configuration)) {
            conflicts.add("gateway.members is set, but " + describe(configuration, Settings.JOURNAL_DURABILITY)
                    + "; set journal.durability=replicated, or remove gateway.members");
        }
        if (configuration.get(Settings.GATEWAY_NODES).map(ClusterSize::count).orElse(count) != count) {
            conflicts.add(nameOf(configuration, Settings.GATEWAY_MEMBERS) + " lists " + count + " members, but "
                    + describe(configuration, Settings.GATEWAY_NODES) + "; remove gateway.nodes or --gateways");
        }
        checkPorts(nameOf(configuration, Settings.GATEWAY_MEMBERS), members, MemberConfig.PORTS, conflicts);
    }

    private static void checkReplicated(final Configuration configuration, final List<String> conflicts) {
        if (!Settings.isReplicated(configuration)) {
            return;
        }
        final boolean isChosen = !ClusterSettings.isUnset(configuration, Settings.JOURNAL_DURABILITY);
        final boolean isOther = !Settings.REPLICATED.equalsIgnoreCase(configuration.text(Settings.JOURNAL_DURABILITY));
        if (isChosen && isOther || configuration.get(Settings.GATEWAY_NODES).equals(Optional.of(ClusterSize.ONE))) {
            conflicts.add(describe(configuration, Settings.GATEWAY_NODES) + " contradicts "
                    + describe(configuration, ClusterSettings.sourceOf(configuration, Settings.JOURNAL_DURABILITY))
                    + "; 3 or 5 gateways need replicated, and 1 needs process or disk");
        }
        if (configuration.get(Settings.GATEWAY_UDP_REQUESTS).isPresent()) {
            conflicts.add("a replicated gateway takes its ports from " + nameOf(configuration, Settings.GATEWAY_MEMBERS)
                    + ", but "
                    + describe(configuration, Settings.GATEWAY_UDP_REQUESTS)
                    + "; remove gateway.udp.requests and gateway.udp.answers");
        }
        if (configuration.get(Settings.JOURNAL_DIRECTORY).isPresent()) {
            conflicts.add("a gateway member keeps its journal beside its Raft log under --dir, but "
                    + describe(configuration, Settings.JOURNAL_DIRECTORY) + "; remove journal.directory");
        }
    }

    private static void checkPorts(
            final String setting, final List<String> members, final int ports, final List<String> conflicts) {
        for (int i = 0; i < members.size(); i++) {
            for (int j = 0; j < i; j++) {
                if (host(members.get(i)).equals(host(members.get(j)))
                        && Math.abs(port(members.get(i)) - port(members.get(j))) < ports) {
                    conflicts.add("two nodes of " + setting + " share ports: " + members.get(j) + " and "
                            + members.get(i) + "; each uses " + ports + " consecutive ports");
                }
            }
        }
    }

    private static void checkIssuer(final Configuration configuration, final List<String> conflicts) {
        // Separate members seal their traffic with the key. The hosts of a cluster have a sequencer for their tokens.
        final boolean areSeparateMembers =
                configuration.get(Settings.GATEWAY_MEMBERS).size() > 1
                        && configuration.get(Settings.CLUSTER_MEMBERS).isEmpty();
        if (configuration.get(Settings.TOKENS_ISSUER).isExternal()
                && !areSeparateMembers
                && configuration.get(Settings.SEAL_KEY_FILE).isPresent()) {
            final Setting<?> given = ClusterSettings.sourceOf(configuration, Settings.SEAL_KEY_FILE);
            conflicts.add(describe(configuration, Settings.TOKENS_ISSUER) + " has no seals, but "
                    + describe(configuration, given) + "; remove " + given.name()
                    + ", and restrict writers with gateway.credentials.file");
        }
    }

    private static void checkProxyTls(final Configuration configuration, final List<String> conflicts) {
        final boolean hasCertificate =
                configuration.get(Settings.PROXY_TLS_CERTIFICATE).isPresent();
        if (hasCertificate != configuration.get(Settings.PROXY_TLS_KEY).isPresent()) {
            conflicts.add("proxy.tls.certificate and proxy.tls.key must be set together: "
                    + describe(configuration, Settings.PROXY_TLS_CERTIFICATE) + " "
                    + describe(configuration, Settings.PROXY_TLS_KEY) + "; set both or neither");
        } else if (!hasCertificate
                && configuration.get(Settings.PROXY_TLS_CLIENT_CA).isPresent()) {
            conflicts.add("client certificates need TLS: " + describe(configuration, Settings.PROXY_TLS_CLIENT_CA)
                    + "; set proxy.tls.certificate and proxy.tls.key");
        }
    }

    private static void checkNames(final Configuration configuration, final List<String> conflicts) {
        final int resources = configuration.get(Settings.FENCES_CAPACITY).orElse(0);
        if (configuration.get(Settings.FENCES_NAMES_LENGTH).orElse(Long.MAX_VALUE) < resources) {
            conflicts.add("fences.names.length must allow at least one byte per resource: "
                    + describe(configuration, Settings.FENCES_CAPACITY) + " "
                    + describe(configuration, Settings.FENCES_NAMES_LENGTH) + "; raise fences.names.length");
        }
    }

    private static String describe(final Configuration configuration, final Setting<?> setting) {
        return setting.name() + "=" + configuration.text(setting) + " (" + configuration.origin(setting) + ")";
    }

    /** An error names the setting that the user has made, and not one that is derived from it. */
    private static String nameOf(final Configuration configuration, final Setting<?> setting) {
        return ClusterSettings.sourceOf(configuration, setting).name();
    }

    private static String host(final String endpoint) {
        return endpoint.substring(0, endpoint.lastIndexOf(':'));
    }

    private static int port(final String endpoint) {
        return Integer.parseInt(endpoint.substring(endpoint.lastIndexOf(':') + 1));
    }
}
