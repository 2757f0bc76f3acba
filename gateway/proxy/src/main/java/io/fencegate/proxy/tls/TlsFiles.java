package io.fencegate.proxy.tls;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The PEM files of a TLS server.
 *
 * @param certificate its certificate, followed by any intermediate ones
 * @param key its private key; this may be the same file
 * @param clientCa the issuers of the certificates that clients must have, or null if they need none
 */
public record TlsFiles(Path certificate, Path key, Path clientCa) {
    /** Returns whether one is a pipe, which can be read only once. */
    boolean hasPipe() {
        return Stream.of(certificate, key, clientCa)
                .filter(Objects::nonNull)
                .anyMatch(file -> Files.exists(file) && !Files.isRegularFile(file));
    }
}
