package io.fencegate.client.login;

import io.fencegate.core.access.Principal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads a credentials file: one {@code name:secret} line, plus any comment lines starting with {@code #}.
 *
 * <p>Thread-safe.
 */
public final class LoginFile {
    private static final int LENGTH_MAX = 4096;

    private LoginFile() {}

    /**
     * Reads a login. A client reads the file again each time it logs in, so the secret can be rotated while it runs. It
     * keeps the last secret while the file is missing or invalid, or names another principal. A pipe is read only once.
     *
     * @param file a file with permissions that {@link SecretFile} accepts, such as 0600
     * @return the login
     * @throws IOException if the file cannot be read
     * @throws IllegalArgumentException if the permissions are too wide or the content is invalid; the message never
     *     includes the secret
     */
    public static Login read(final Path file) throws IOException {
        final Login first = parse(file);
        return Files.isRegularFile(file) ? first.reloadingFrom(() -> secretOf(first.principal(), file)) : first;
    }

    private static byte[] secretOf(final Principal principal, final Path file) throws IOException {
        // Opening a pipe would block the client's thread.
        if (!Files.isRegularFile(file)) {
            throw new IOException("it is missing, or not a regular file: file=" + file);
        }
        final Login found = parse(file);
        // The client's ID, and so its leases, belong to the first principal.
        if (!found.principal().equals(principal)) {
            throw new IllegalArgumentException("a running client cannot change its principal: file=" + file + " name="
                    + principal.name() + "; restart the client");
        }
        return found.secret();
    }

    private static Login parse(final Path file) throws IOException {
        final String line = SecretFile.read(file, "credentials", LENGTH_MAX)
                .replaceAll("(?md)^[ \\t]*#.*", "")
                .strip();
        if (line.startsWith("fencegate-secret ")) {
            throw new IllegalArgumentException("this is a cluster's secret file, which only servers and operators may"
                    + " have: file=" + file + "; give a client the file from fencegate credentials FILE add NAME"
                    + " --client LOGIN");
        }
        final int colon = line.indexOf(':');
        if (colon < 0 || line.indexOf('\n') >= 0) {
            throw new IllegalArgumentException(
                    "a credentials file must contain one line of the form name:secret: file=" + file);
        }
        try {
            return Login.of(line.substring(0, colon), line.substring(colon + 1));
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "invalid credentials file: file=" + file + " reason=" + e.getMessage(), e);
        }
    }
}
