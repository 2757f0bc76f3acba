package io.fencegate.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A new self-signed certificate and its key, in two PEM files. Immutable. */
public record SelfSigned(Path certificate, Path key) {
    /**
     * Creates {@code tls.crt} and {@code tls.key} in a directory, with openssl.
     *
     * @param host as {@code DNS:name} or {@code IP:address}
     */
    public static SelfSigned create(final Path directory, final String host) {
        final SelfSigned files = new SelfSigned(directory.resolve("tls.crt"), directory.resolve("tls.key"));
        final List<String> command = new ArrayList<>(
                List.of("openssl req -config /dev/null -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 2"
                        .split(" ")));
        command.addAll(List.of("-subj", "/CN=fencegate", "-addext", "subjectAltName=" + host));
        command.addAll(List.of("-keyout", files.key.toString(), "-out", files.certificate.toString()));
        try {
            final Process openssl =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            final String output = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (openssl.onExit().join().exitValue() != 0) {
                throw new IOException("openssl failed: " + output.strip());
            }
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return files;
    }
}
