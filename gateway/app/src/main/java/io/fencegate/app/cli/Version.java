package io.fencegate.app.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The version of this build. Thread-safe. */
public final class Version {
    private Version() {}

    /** Returns the version in the jar's manifest. */
    public static String number() {
        return Objects.requireNonNullElse(Version.class.getPackage().getImplementationVersion(), "(not packaged)");
    }

    /** Returns the commit that the build recorded when it packaged this class. */
    public static String commit() {
        try (InputStream recorded = Version.class.getResourceAsStream("/io/fencegate/app/commit.txt")) {
            return recorded == null ? "unknown" : new String(recorded.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
