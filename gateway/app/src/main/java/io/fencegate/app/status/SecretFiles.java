package io.fencegate.app.status;

import io.fencegate.assembly.config.ClusterSecret;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Compares the hosts' secret files. A status port needs no login, so it reports only a file's hash and its number of
 * principals. Their names come from the command's own copy. Immutable.
 */
final class SecretFiles {
    private final Map<String, List<Server>> hostsByFingerprint = new LinkedHashMap<>();
    private final Map<String, List<String>> lackingByFingerprint;

    /** {@code own} is the text of the command's secret file, if it has one. */
    SecretFiles(final List<Server> servers, final Optional<String> own) {
        lackingByFingerprint = own.map(ClusterSecret::earlierVersions).orElse(Map.of());
        for (final Server server : servers) {
            final String fingerprint = server.fields().getOrDefault("secret", "");
            if (!fingerprint.isEmpty() && !server.role().equals(Server.PROXY)) {
                final List<Server> hosts = hostsByFingerprint.computeIfAbsent(fingerprint, other -> new ArrayList<>());
                if (hosts.stream()
                        .noneMatch(host ->
                                host.node() == server.node() && host.host().equals(server.host()))) {
                    hosts.add(server);
                }
            }
        }
    }

    /** A host with an outdated file is ready, but refuses clients or their tickets once it leads. */
    boolean differ() {
        return hostsByFingerprint.size() > 1;
    }

    /** Returns a line for each file of the hosts, if they differ. */
    List<String> differences() {
        final List<String> lines = new ArrayList<>();
        if (differ()) {
            lines.add("the hosts have different secret files; copy the current one to all");
            hostsByFingerprint.keySet().forEach(fingerprint -> lines.add(describe(fingerprint)));
        }
        return lines;
    }

    /** Returns the principals that only the command's copy has. That copy may be the outdated one. */
    List<String> notes() {
        return hostsByFingerprint.keySet().stream()
                .filter(fingerprint -> !differ() && !lacking(fingerprint).isEmpty())
                .map(fingerprint -> describe(fingerprint)
                        + ", which only this command's file has; if that file is the newer one, copy it to every host,"
                        + " and otherwise replace it with a host's")
                .toList();
    }

    private List<String> lacking(final String fingerprint) {
        return lackingByFingerprint.getOrDefault(fingerprint, List.of());
    }

    private String describe(final String fingerprint) {
        final List<Server> hosts = hostsByFingerprint.get(fingerprint);
        final String file =
                "the secret file of " + hosts.stream().map(Server::address).collect(Collectors.joining(" and "));
        if (!lacking(fingerprint).isEmpty()) {
            return file + " lacks the login of " + String.join(" and ", lacking(fingerprint));
        }
        if (lackingByFingerprint.containsKey(fingerprint)) {
            return file + " equals this command's";
        }
        final String count = hosts.get(0).fields().get("principals");
        return file + " has" + (count == null ? "" : " principals=" + count) + " hash=" + fingerprint;
    }
}
