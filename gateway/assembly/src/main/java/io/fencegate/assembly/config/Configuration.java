package io.fencegate.assembly.config;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The value and origin of every setting, parsed and validated before anything is built. It opens nothing.
 *
 * <p>Immutable.
 */
public final class Configuration {
    /** The origin of a setting that has its default value. */
    public static final String DEFAULT_ORIGIN = "default";

    private final Map<Setting<?>, Entry> entries;

    private Configuration(final Map<Setting<?>, Entry> entries) {
        this.entries = entries;
    }

    /**
     * Parses all settings.
     *
     * @param settings the declared settings
     * @param sources in ascending order of precedence
     * @throws ConfigurationException naming up to 20 unknown settings and invalid values
     */
    public static Configuration of(final List<Setting<?>> settings, final List<Source> sources) {
        final Map<String, Setting<?>> byName = new LinkedHashMap<>();
        final Map<Setting<?>, Entry> entries = new LinkedHashMap<>();
        final List<String> errors = new ArrayList<>();
        for (final Setting<?> setting : settings) {
            if (byName.put(setting.name(), setting) != null) {
                throw new IllegalStateException("setting declared twice: name=" + setting.name());
            }
            entries.put(setting, Entry.of(setting, setting.defaultText(), DEFAULT_ORIGIN));
        }
        for (final Source source : sources) {
            source.values().forEach((name, text) -> {
                final Setting<?> setting = byName.get(name);
                if (setting == null) {
                    errors.add("unknown setting: " + name + " (" + source.origin() + ")"
                            + nearest(name, byName.keySet().stream().toList())
                                    .map(nearest -> ", did you mean " + nearest + "?")
                                    .orElse(""));
                    return;
                }
                try {
                    entries.put(setting, Entry.of(setting, text, source.origin()));
                } catch (final IllegalArgumentException invalid) {
                    errors.add(name + "=" + text + " (" + source.origin() + "): " + invalid.getMessage());
                }
            });
        }
        if (!errors.isEmpty()) {
            throw new ConfigurationException(ConfigurationException.list("; ", errors));
        }
        return new Configuration(entries);
    }

    /** Returns the parsed value of a declared setting. */
    @SuppressWarnings("unchecked")
    public <T> T get(final Setting<T> setting) {
        return (T) entry(setting).value();
    }

    /** Returns the text from which the value was parsed. */
    public String text(final Setting<?> setting) {
        return entry(setting).text();
    }

    /** Returns where the value came from, such as a file or a flag. */
    public String origin(final Setting<?> setting) {
        return entry(setting).origin();
    }

    /** Returns all settings, in declaration order. */
    public List<Setting<?>> settings() {
        return List.copyOf(entries.keySet());
    }

    /**
     * Returns a copy with some settings replaced.
     *
     * @param values the new text of each setting
     * @param origin where the new values came from
     */
    public Configuration with(final Map<Setting<?>, String> values, final String origin) {
        final Map<Setting<?>, Entry> changed = new LinkedHashMap<>(entries);
        values.forEach((setting, text) -> changed.put(setting, Entry.of(setting, text, origin)));
        return new Configuration(changed);
    }

    private Entry entry(final Setting<?> setting) {
        final Entry entry = entries.get(setting);
        if (entry == null) {
            throw new IllegalStateException("setting is not declared: name=" + setting.name());
        }
        return entry;
    }

    /** Returns the name that a misspelt one most probably stands for. */
    static Optional<String> nearest(final String name, final List<String> names) {
        String nearest = null;
        int distanceLeast = Math.max(3, name.length() / 3);
        for (final String candidate : names) {
            if (Math.abs(name.length() - candidate.length()) >= distanceLeast) {
                continue;
            }
            final int distance = distance(name, candidate);
            if (distance < distanceLeast) {
                distanceLeast = distance;
                nearest = candidate;
            }
        }
        return Optional.ofNullable(nearest);
    }

    /** Returns the Levenshtein distance. */
    private static int distance(final String a, final String b) {
        int[] above = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            above[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            final int[] row = new int[b.length() + 1];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                final int changed = above[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(changed, 1 + Math.min(above[j], row[j - 1]));
            }
            above = row;
        }
        return above[b.length()];
    }

    /** A parsed value, its text and its origin. */
    private record Entry(Object value, String text, String origin) {
        private static Entry of(final Setting<?> setting, final String text, final String origin) {
            return new Entry(setting.reader().read(text), text, origin);
        }
    }
}
