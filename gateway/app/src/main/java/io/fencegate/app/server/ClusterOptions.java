package io.fencegate.app.server;

import io.fencegate.assembly.config.Settings;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Option;

/** The two options that describe a cluster of {@code fencegate server}. */
public final class ClusterOptions {
    @Option(
            names = "--members",
            paramLabel = "HOSTS",
            description = "The cluster's 1, 3 or 5 hosts, as host[:port],... in the same order everywhere;"
                    + " sets cluster.members.")
    private String members;

    @Option(
            names = "--secret",
            paramLabel = "FILE",
            description = "The file from 'fencegate server secret'; sets cluster.secret.file.")
    private String secret;

    /** Returns the options that were given, by setting name. The map may be changed. */
    public Map<String, String> flags() {
        final Map<String, String> flags = new HashMap<>();
        if (members != null) {
            flags.put(Settings.CLUSTER_MEMBERS.name(), members);
        }
        if (secret != null) {
            flags.put(Settings.CLUSTER_SECRET_FILE.name(), secret);
        }
        return flags;
    }
}
