package io.fencegate.benchmarks.peers.server;

import java.nio.file.Files;
import java.nio.file.Path;

/** Where the peers' adapters and their libraries are. Stateless. */
@FunctionalInterface
public interface Libraries {
    /** Returns the class path of a peer by its name, or null if that is not installed. */
    String classPathOf(String peer);

    /** Returns those that the install script has built in a directory, with a subdirectory for each peer. */
    static Libraries under(final Path directory) {
        return peer -> {
            final Path lib = directory.resolve(peer).resolve("target/lib");
            return Files.isDirectory(lib) ? lib.resolve("*").toString() : null;
        };
    }
}
