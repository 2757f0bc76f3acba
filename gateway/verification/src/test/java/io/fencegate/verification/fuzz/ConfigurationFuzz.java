package io.fencegate.verification.fuzz;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.ConfigurationValidator;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Settings as somebody may write them, one a line. */
public final class ConfigurationFuzz {
    private ConfigurationFuzz() {}

    /** Called by Jazzer. @param bytes any text */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        final List<String> lines =
                new String(bytes, StandardCharsets.UTF_8).lines().toList();
        try {
            ConfigurationValidator.check(Configuration.of(Settings.all(), List.of(Source.texts("--set", lines))));
        } catch (final ConfigurationException mistake) {
            if (mistake.getMessage().isBlank()) {
                throw new AssertionError("refused without a reason: " + lines, mistake);
            }
        }
    }
}
