package io.fencegate.client.login;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A file with a client's name and secret: one line, {@code name:secret}, and any comment lines that start with {@code #}.
 *
 * <p>Any thread.
 */
public final class LoginFile {
    private static final int LENGTH_MAX = 4096;

    private LoginFile() {}

    /**
     * Reads a login.
     *
     * @param file with a mode that {@link SecretFile} accepts
     * @return the login
     * @throws IOException if it cannot be read
     * @throws IllegalArgumentException if others may use it, or it holds no login; never with what it holds
     */
    public static Login read(final Path file) throws IOException {
        final String line = SecretFile.read(file, "credentials", LENGTH_MAX)
                .replaceAll("(?md)^[ \\t]*#.*", "")
                .strip();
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
