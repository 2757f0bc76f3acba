package io.fencegate.benchmarks.testbed;

import io.fencegate.benchmarks.peers.server.Libraries;
import io.fencegate.benchmarks.peers.server.Programs;
import java.nio.file.Path;
import java.util.List;

/**
 * Where the programs of a benchmark are.
 *
 * @param launcher the command that stands for {@code fencegate}
 * @param programs the peers' servers
 * @param libraries the peers' adapters and client libraries
 */
public record Installation(List<String> launcher, Programs programs, Libraries libraries) {
    /** Returns the root of the checkout whose launcher started this JVM. */
    public static Path home() {
        return Path.of(System.getProperty("fencegate.home", "."));
    }

    /** Returns that checkout's launcher, and the peers that its install script has added. */
    public static Installation ofCheckout() {
        final Path home = home().toAbsolutePath();
        return new Installation(
                List.of(home.resolve("fencegate").toString()),
                Programs.ofCheckout(home),
                Libraries.under(home.resolve("benchmarks/peers")));
    }

    /**
     * Returns what a peer lacks and how to install it, or null.
     *
     * @param server what its server lacks, or null
     */
    public String missing(final String peer, final String server) {
        if (server == null && libraries.classPathOf(peer) != null) {
            return null;
        }
        return (server == null ? "no client library in benchmarks/peers/" + peer + "/target" : server)
                + "; install: benchmarks/peers/install " + peer;
    }

    /** Returns the command that runs a class of a peer with nothing but that peer's libraries. */
    public List<String> java(final String peer, final String mainClass, final int port) {
        return Programs.java(libraries.classPathOf(peer), mainClass, Integer.toString(port));
    }
}
