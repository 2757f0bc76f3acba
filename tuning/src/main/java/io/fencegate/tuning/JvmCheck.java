package io.fencegate.tuning;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that this JVM has the flags of {@code tuning/jvm/required.args}. */
final class JvmCheck {
    /** These flags only silence warnings. */
    private static final Pattern OPTIONAL =
            Pattern.compile("--(enable-native-access|sun-misc-unsafe-memory-access)=.*");

    private static final Pattern PACKAGE = Pattern.compile("--add-(opens|exports)=java\\.base/([\\w.]+)=ALL-UNNAMED");
    private static final Pattern PROPERTY = Pattern.compile("-D([\\w.]+)=(.*)");

    private final HostInfo host;

    JvmCheck(final HostInfo host) {
        this.host = host;
    }

    Finding jvm() {
        final List<String> missing = new ArrayList<>();
        for (final String flag : SettingsReader.arguments("jvm/required.args")) {
            if (!OPTIONAL.matcher(flag).matches() && !isInEffect(flag)) {
                missing.add(flag);
            }
        }
        final String found = "jdk=" + host.jdkFeature()
                + (missing.isEmpty() ? " flags=complete" : " missing=" + String.join(",", missing));
        return Finding.of(
                "jvm",
                missing.isEmpty() ? Health.OK : Health.FAIL,
                found,
                "Agrona and Chronicle need access to java.base internals;"
                        + " without these flags start-up fails or the journal opens read-only, and Chronicle may"
                        + " send usage analytics",
                "use the fencegate launcher, or run java @tuning/jvm/required.args");
    }

    private boolean isInEffect(final String flag) {
        final Matcher access = PACKAGE.matcher(flag);
        if (access.matches()) {
            return host.isAccessible(access.group(2), access.group(1).equals("opens"));
        }
        final Matcher property = PROPERTY.matcher(flag);
        if (property.matches()) {
            return host.property(property.group(1))
                    .filter(property.group(2)::equals)
                    .isPresent();
        }
        throw new IllegalStateException("cannot check the JVM flag: flag=" + flag);
    }
}
