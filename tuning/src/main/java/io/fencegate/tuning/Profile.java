package io.fencegate.tuning;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A named set of default settings for one kind of machine. Anything that a user configures overrides it. Immutable.
 *
 * @param settings in the order of the file {@code tuning/profiles/NAME/fencegate.properties}
 * @param jvmArguments from {@code tuning/profiles/NAME/jvm.args}, which the launcher gives to the JVM
 */
public record Profile(String name, List<ProfileSetting> settings, List<String> jvmArguments) {
    /** The profile that is used when none is named. */
    public static final String DEFAULT_NAME = "laptop";

    /** The prefix of the keys that are Aeron's own property names. */
    static final String AERON_PREFIX = "aeron.";

    private static final List<String> NAMES = List.of(DEFAULT_NAME, "pinned", "server");

    /** Returns the names of all profiles, in a fixed order. */
    public static List<String> names() {
        return NAMES;
    }

    /**
     * Reads one of the profiles in {@link #names()} from the class path.
     *
     * @throws IllegalArgumentException if there is none of that name; the message lists those that exist
     */
    public static Profile named(final String name) {
        if (!NAMES.contains(name)) {
            throw new IllegalArgumentException("no such profile: profile=" + name + " known=" + NAMES);
        }
        return new Profile(
                name,
                SettingsReader.settings("profiles/" + name + "/fencegate.properties"),
                SettingsReader.arguments("profiles/" + name + "/jvm.args"));
    }

    /** Returns the values by key, in the order of the file. */
    public Map<String, String> values() {
        final Map<String, String> values = new LinkedHashMap<>();
        settings.forEach(setting -> values.put(setting.key(), setting.value()));
        return values;
    }

    /**
     * Returns this profile as it applies to a member of a replicated gateway. A member has its own media driver and no
     * dedicated threads, so {@code server} takes the threads and buffers of {@code pinned}.
     */
    public Profile forMember() {
        if (!"dedicated".equals(values().get("threads.mode"))) {
            return this;
        }
        final Stream<ProfileSetting> layout = named("pinned").settings.stream().filter(Profile::isLayout);
        final Stream<ProfileSetting> rest = settings.stream().filter(setting -> !isLayout(setting));
        return new Profile(name, Stream.concat(layout, rest).toList(), jvmArguments);
    }

    private static boolean isLayout(final ProfileSetting setting) {
        return Stream.of("threads.", "driver.", AERON_PREFIX).anyMatch(setting.key()::startsWith);
    }

    /** Returns a copy with the values that are in effect, which {@code effective} looks up by key. */
    public Profile withValues(final UnaryOperator<String> effective) {
        return new Profile(
                name,
                settings.stream()
                        .map(setting ->
                                new ProfileSetting(setting.key(), effective.apply(setting.key()), setting.reason()))
                        .toList(),
                jvmArguments);
    }
}
