package io.fencegate.app.config;

import io.fencegate.replica.MemberConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Rejects settings that are each valid but conflict with one another.
 *
 * <p>Thread-safe.
 */
public final class Contradictions {
    /** The number of consecutive ports that a sequencer node uses. */
    private static final int PORTS_PER_MEMBER = 5;

    private Contradictions() {}

    /**
     * Validates a configuration before anything is built from it.
     *
     * @throws ConfigurationException naming every conflict
     */
    public static void check(final Configuration configuration) {
        final List<String> found = new ArrayList<>();
        checkUdp(configuration, found);
        checkMembers(configuration, found);
        checkGatewayMembers(configuration, found);
        checkReplicated(configuration, found);
        checkNames(configuration, found);
        checkIssuer(configuration, found);
        if (!found.isEmpty()) {
            throw new ConfigurationException(String.join("; ", found));
        }
    }

    private static void checkUdp(final Configuration configuration, final List<String> found) {
        final Optional<String> requests = configuration.get(Settings.GATEWAY_UDP_REQUESTS);
        final Optional<String> answers = configuration.get(Settings.GATEWAY_UDP_ANSWERS);
        if (requests.isPresent() != answers.isPresent()) {
            found.add("gateway.udp.requests and gateway.udp.answers must be set together: "
                    + said(configuration, Settings.GATEWAY_UDP_REQUESTS) + " "
                    + said(configuration, Settings.GATEWAY_UDP_ANSWERS) + "; set both or neither");
        } else if (requests.isPresent() && requests.equals(answers)) {
            found.add("gateway.udp.requests and gateway.udp.answers must use different ports: "
                    + said(configuration, Settings.GATEWAY_UDP_REQUESTS));
        }
    }

    private static void checkMembers(final Configuration configuration, final List<String> found) {
        final List<String> members = configuration.get(Settings.SEQUENCER_MEMBERS);
        if (members.isEmpty()) {
            return;
        }
        final int count = members.size();
        if (count != 1 && count != 3 && count != 5) {
            found.add("a sequencer must have 1, 3 or 5 nodes: sequencer.members lists " + count);
        }
        final boolean isChosen = !configuration.origin(Settings.SEQUENCER_NODES).equals(Configuration.DEFAULT_ORIGIN);
        if (isChosen && configuration.get(Settings.SEQUENCER_NODES).count() != count) {
            found.add("sequencer.members lists " + count + " nodes, but "
                    + said(configuration, Settings.SEQUENCER_NODES) + "; remove sequencer.nodes");
        }
        checkPorts("sequencer.members", members, PORTS_PER_MEMBER, found);
    }

    private static void checkGatewayMembers(final Configuration configuration, final List<String> found) {
        final List<String> members = configuration.get(Settings.GATEWAY_MEMBERS);
        final int count = members.size();
        if (count == 0) {
            return;
        }
        if (count != 3 && count != 5) {
            found.add("a replicated gateway must have 3 or 5 members: gateway.members lists " + count);
        }
        if (!Settings.isReplicated(configuration)) {
            found.add("gateway.members is set, but " + said(configuration, Settings.JOURNAL_DURABILITY)
                    + "; set journal.durability=replicated, or remove gateway.members");
        }
        if (configuration.get(Settings.GATEWAY_NODES).map(Majority::count).orElse(count) != count) {
            found.add("gateway.members lists " + count + " members, but " + said(configuration, Settings.GATEWAY_NODES)
                    + "; remove gateway.nodes or --gateways");
        }
        checkPorts("gateway.members", members, MemberConfig.PORTS, found);
    }

    private static void checkReplicated(final Configuration configuration, final List<String> found) {
        if (!Settings.isReplicated(configuration)) {
            return;
        }
        final String origin = configuration.origin(Settings.JOURNAL_DURABILITY);
        final boolean isChosen = !origin.equals(Configuration.DEFAULT_ORIGIN) && !origin.startsWith("profile ");
        final boolean isOther = !Settings.REPLICATED.equalsIgnoreCase(configuration.text(Settings.JOURNAL_DURABILITY));
        if (isChosen && isOther || configuration.get(Settings.GATEWAY_NODES).equals(Optional.of(Majority.ONE))) {
            found.add(said(configuration, Settings.GATEWAY_NODES) + " contradicts "
                    + said(configuration, Settings.JOURNAL_DURABILITY)
                    + "; 3 or 5 gateways need replicated, and 1 needs process or disk");
        }
        if (configuration.get(Settings.GATEWAY_UDP_REQUESTS).isPresent()) {
            found.add("a replicated gateway takes its ports from gateway.members, but "
                    + said(configuration, Settings.GATEWAY_UDP_REQUESTS)
                    + "; remove gateway.udp.requests and gateway.udp.answers");
        }
        if (configuration.get(Settings.JOURNAL_DIRECTORY).isPresent()) {
            found.add("a gateway member keeps its journal beside its Raft log under --dir, but "
                    + said(configuration, Settings.JOURNAL_DIRECTORY) + "; remove journal.directory");
        }
    }

    private static void checkPorts(
            final String setting, final List<String> members, final int ports, final List<String> found) {
        for (int i = 0; i < members.size(); i++) {
            for (int j = 0; j < i; j++) {
                if (host(members.get(i)).equals(host(members.get(j)))
                        && Math.abs(port(members.get(i)) - port(members.get(j))) < ports) {
                    found.add("two nodes of " + setting + " share ports: " + members.get(j) + " and " + members.get(i)
                            + "; each uses " + ports + " consecutive ports");
                }
            }
        }
    }

    private static void checkIssuer(final Configuration configuration, final List<String> found) {
        if (configuration.get(Settings.TOKENS_ISSUER).isExternal()
                && configuration.get(Settings.SEAL_KEY_FILE).isPresent()) {
            found.add(said(configuration, Settings.TOKENS_ISSUER) + " has no seals, but "
                    + said(configuration, Settings.SEAL_KEY_FILE)
                    + "; remove seal.key.file, and restrict writers with gateway.credentials.file");
        }
    }

    private static void checkNames(final Configuration configuration, final List<String> found) {
        final int resources = configuration.get(Settings.FENCES_CAPACITY);
        if (configuration.get(Settings.FENCES_NAMES_LENGTH) < resources) {
            found.add("fences.names.length must allow at least one byte per resource: "
                    + said(configuration, Settings.FENCES_CAPACITY) + " "
                    + said(configuration, Settings.FENCES_NAMES_LENGTH) + "; raise fences.names.length");
        }
    }

    private static String said(final Configuration configuration, final Setting<?> setting) {
        return setting.name() + "=" + configuration.text(setting) + " (" + configuration.origin(setting) + ")";
    }

    private static String host(final String endpoint) {
        return endpoint.substring(0, endpoint.lastIndexOf(':'));
    }

    private static int port(final String endpoint) {
        return Integer.parseInt(endpoint.substring(endpoint.lastIndexOf(':') + 1));
    }
}
