package io.fencegate.assembly.config;

import io.fencegate.codecs.text.TextFiles;
import io.fencegate.codecs.text.UnusableFileException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

/**
 * The settings from one origin, such as a file or the command line. Immutable.
 *
 * @param origin as {@code --print-config} shows it
 * @param values the text of each setting, by name
 */
public record Source(String origin, Map<String, String> values) {
    /** System properties with this prefix are settings. */
    static final String PROPERTY_PREFIX = "fencegate.";

    /** System properties that the launcher sets, and that are not settings. */
    private static final Set<String> LAUNCHER_PROPERTIES = Set.of("home", "profile");

    private static final int LENGTH_MAX = 16 << 20;

    public Source {
        values = Map.copyOf(values);
    }

    /**
     * Reads a properties file in UTF-8.
     *
     * @throws ConfigurationException if it cannot be read, or repeats a name
     */
    public static Source file(final Path file) {
        final Source written = published(file);
        final Map<String, String> values = new LinkedHashMap<>();
        written.values.forEach((name, value) -> values.put(name, ValueSyntax.value(written.origin, name, value)));
        return new Source(written.origin, values);
    }

    /** Like {@link #file}, for a file that a server has written: its values have no quotes or comments. */
    public static Source published(final Path file) {
        final FileProperties properties = new FileProperties();
        try {
            properties.load(new StringReader(TextFiles.read(file, LENGTH_MAX)));
        } catch (final UnusableFileException unusable) {
            throw new ConfigurationException("the configuration " + unusable.getMessage());
        } catch (final IllegalArgumentException invalid) {
            throw new ConfigurationException(
                    "cannot read the configuration: file=" + file + " reason=" + invalid.getMessage());
        } catch (final IOException unreadable) {
            throw new ConfigurationException("cannot read the configuration: file=" + file + " reason="
                    + unreadable.getClass().getSimpleName() + ": " + unreadable.getMessage());
        }
        if (!properties.repeated.isEmpty()) {
            throw new ConfigurationException("settings appear more than once in one file: file=" + file + " settings="
                    + ConfigurationException.list(",", properties.repeated) + "; keep one line of each");
        }
        final Map<String, String> values = new LinkedHashMap<>();
        for (final String name : properties.stringPropertyNames()) {
            values.put(name, properties.getProperty(name));
        }
        return new Source("file " + file, values);
    }

    /**
     * Parses settings of the form {@code NAME=VALUE}.
     *
     * @throws ConfigurationException if one is malformed, or a name is repeated
     */
    public static Source texts(final String origin, final List<String> texts) {
        final Map<String, String> values = new LinkedHashMap<>();
        for (final String text : texts) {
            final int end = text.indexOf('=');
            if (end < 1) {
                throw new ConfigurationException("invalid setting: " + origin + " " + text + "; expected NAME=VALUE");
            }
            final String name = text.substring(0, end).strip();
            if (values.put(name, ValueSyntax.value(origin, name, text.substring(end + 1))) != null) {
                throw new ConfigurationException("setting given twice: " + origin + " " + name + "; keep one");
            }
        }
        return new Source(origin, values);
    }

    /** Collects the system properties {@code fencegate.NAME}, without the prefix, and Aeron's own. */
    public static Source systemProperties(final Properties properties) {
        final Map<String, String> values = new LinkedHashMap<>();
        for (final String property : properties.stringPropertyNames()) {
            if (AeronSettings.isAeronSetting(property)) {
                values.put(property, properties.getProperty(property).trim());
            } else if (property.startsWith(PROPERTY_PREFIX)) {
                final String name = property.substring(PROPERTY_PREFIX.length());
                if (!LAUNCHER_PROPERTIES.contains(name)) {
                    values.put(name, ValueSyntax.value("system property", name, properties.getProperty(property)));
                }
            }
        }
        return new Source("system property", values);
    }

    /** Notes repeated names, and refuses a file that is plainly something else before its entries are processed. */
    private static final class FileProperties extends Properties {
        private static final long serialVersionUID = 1L;
        private static final int SETTINGS_MAX = 1000;
        private static final int NAME_LENGTH_MAX = 256;
        private static final int VALUE_LENGTH_MAX = 64 << 10;

        private final transient Set<String> repeated = new TreeSet<>();

        @Override
        public synchronized Object put(final Object written, final Object value) {
            final String name = ValueSyntax.trim((String) written);
            if (name.length() > NAME_LENGTH_MAX) {
                throw new IllegalArgumentException("a setting's name has more than " + NAME_LENGTH_MAX + " characters");
            }
            if (((String) value).length() > VALUE_LENGTH_MAX) {
                throw new IllegalArgumentException(
                        "the value of " + name + " has more than " + VALUE_LENGTH_MAX + " characters");
            }
            final Object before = super.put(name, value);
            if (before != null) {
                repeated.add(name);
            }
            if (size() > SETTINGS_MAX) {
                throw new IllegalArgumentException("it has more than " + SETTINGS_MAX + " settings");
            }
            return before;
        }
    }
}
