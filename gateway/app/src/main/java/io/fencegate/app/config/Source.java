package io.fencegate.app.config;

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
 * Where settings were given: an origin that people recognise, and what it says.
 *
 * <p>Immutable; any thread.
 *
 * @param origin as {@code --print-config} shows it
 * @param values text by name of the setting
 */
public record Source(String origin, Map<String, String> values) {
    /** System properties with this prefix are settings. */
    public static final String PROPERTY_PREFIX = "fencegate.";

    /** What the launcher tells about itself. */
    private static final Set<String> LAUNCHER_PROPERTIES = Set.of("home", "profile");

    private static final int LENGTH_MAX = 16 << 20;

    /** Freezes the values. */
    public Source {
        values = Map.copyOf(values);
    }

    /**
     * A properties file.
     *
     * @param file in UTF-8, Latin-1, or UTF-16 with a byte order mark
     * @return what it says
     * @throws ConfigurationException if it cannot be read
     */
    public static Source file(final Path file) {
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
            values.put(name, ValueSyntax.value("file " + file, name, properties.getProperty(name)));
        }
        return new Source("file " + file, values);
    }

    /**
     * Settings as {@code NAME=VALUE}.
     *
     * @param origin who says so
     * @param texts one for each setting
     * @return what they say
     * @throws ConfigurationException if one is no setting, or two are of one name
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

    /**
     * The system properties {@code fencegate.NAME}, and Aeron's own.
     *
     * @param properties of this JVM
     * @return what they say, without the prefix
     */
    public static Source systemProperties(final Properties properties) {
        final Map<String, String> values = new LinkedHashMap<>();
        for (final String property : properties.stringPropertyNames()) {
            if (AeronSettings.isAerons(property)) {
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
