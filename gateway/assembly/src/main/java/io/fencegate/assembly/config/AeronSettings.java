package io.fencegate.assembly.config;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Aeron's own settings. The names come from Aeron's classes, so a name that Aeron does not know is rejected. They reach
 * Aeron as system properties, before its classes are initialised.
 *
 * <p>Thread-safe.
 */
public final class AeronSettings {
    private static final String PREFIX = "aeron.";

    private static final List<Class<?>> DECLARED_BY = List.of(
            CommonContext.class,
            Aeron.Configuration.class,
            io.aeron.driver.Configuration.class,
            Archive.Configuration.class,
            AeronArchive.Configuration.class,
            ConsensusModule.Configuration.class,
            ClusteredServiceContainer.Configuration.class,
            AeronCluster.Configuration.class);

    private AeronSettings() {}

    /**
     * Returns the setting that an environment variable names. Unlike {@link #all()}, it initialises none of Aeron's
     * classes, which would fix their properties before the variable is applied. It reads the constants in their class
     * files instead.
     */
    static Optional<String> nameOf(final String variable) {
        return Optional.ofNullable(ClassFileNames.BY_VARIABLE.get(variable));
    }

    /** Returns every setting that Aeron declares, sorted by name. An empty value selects Aeron's default. */
    static List<Setting<?>> all() {
        final Map<String, Setting<?>> settings = new TreeMap<>();
        for (final Class<?> type : DECLARED_BY) {
            for (final Field field : type.getFields()) {
                if (Modifier.isStatic(field.getModifiers()) && field.getType() == String.class) {
                    final String name = constant(field);
                    if (name != null && name.startsWith(PREFIX)) {
                        settings.put(name, new Setting<>(name, "", Readers.text(), "see Aeron's documentation"));
                    }
                }
            }
        }
        return new ArrayList<>(settings.values());
    }

    /** Returns whether a setting is passed on to Aeron. */
    public static boolean isAeronSetting(final String name) {
        return name.startsWith(PREFIX);
    }

    /**
     * Sets Aeron's system properties. Call this before any other use of Aeron, including {@link #all()}, because some
     * of its classes read their properties only when they are initialised.
     *
     * @param sources in ascending order of precedence; not validated yet
     */
    public static void apply(final List<Source> sources) {
        for (final Source source : sources) {
            source.values().forEach((name, text) -> {
                if (isAeronSetting(name) && !text.isEmpty()) {
                    System.setProperty(name, text);
                }
            });
        }
    }

    private static String constant(final Field field) {
        try {
            return (String) field.get(null);
        } catch (final IllegalAccessException hidden) {
            return null;
        }
    }

    /** The names in the class files, read at first use. */
    private static final class ClassFileNames {
        /** A text in a constant pool is the tag 1, its length in two bytes, and its characters. */
        private static final Pattern NAME = Pattern.compile("(?s)\\x01\\x00(.)(aeron\\.[\\w.]+)");

        private static final Map<String, String> BY_VARIABLE = read();

        private static Map<String, String> read() {
            final Map<String, String> names = new HashMap<>();
            for (final Class<?> type : DECLARED_BY) {
                try (InputStream file =
                        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
                    NAME.matcher(new String(file.readAllBytes(), StandardCharsets.ISO_8859_1))
                            .results()
                            .filter(found ->
                                    found.group(1).charAt(0) == found.group(2).length())
                            .forEach(found -> names.put(EnvironmentSettings.variable(found.group(2)), found.group(2)));
                } catch (final IOException unreadable) {
                    throw new UncheckedIOException("cannot read a class file: class=" + type.getName(), unreadable);
                }
            }
            return names;
        }
    }
}
