package io.fencegate.assembly.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The settings in environment variables: {@code a.b.c} is {@code FENCEGATE_A_B_C}. An empty variable counts as unset.
 * Other programs also define variables with this prefix, so one that names no setting is never an error.
 *
 * <p>Immutable.
 */
public final class EnvironmentSettings {
    private static final String PREFIX = "FENCEGATE_";
    private static final String AERON_PREFIX = PREFIX + "AERON_";

    /** Kubernetes defines these in every pod, for each Service whose name starts with {@code fencegate}. */
    private static final String SERVICE_LINK =
            ".*_(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT|PORT_\\d+_(TCP|UDP|SCTP)(_(ADDR|PORT|PROTO))?)";

    /** Variables that Fencegate sets or reads, and that are not settings. */
    private static final String OWN = PREFIX
            + "(URL|TOKEN|TICKET|PROFILE|CACHE|JVM_ARGS|IMAGE|ALLOW_WORLD_READABLE_SECRETS|CALLER_ENVIRONMENT_.*)";

    /** Options that look as if they had a variable. */
    private static final Set<String> OPTIONS = Set.of("CONFIG", "DIR", "NODE");

    private final SortedMap<String, String> variables = new TreeMap<>();

    /** Keeps the variables of an environment that may be settings. */
    public EnvironmentSettings(final Map<String, String> environment) {
        for (final Map.Entry<String, String> variable : environment.entrySet()) {
            if (variable.getKey().startsWith(PREFIX) && !variable.getValue().isEmpty()) {
                variables.put(variable.getKey(), variable.getValue());
            }
        }
    }

    /** Returns the name of a setting's variable. */
    public static String variable(final String setting) {
        return PREFIX + setting.toUpperCase(Locale.ROOT).replace('.', '_');
    }

    /** Removes the settings from the environment of a process that must run with its own configuration only. */
    public static void removeFrom(final Map<String, String> environment) {
        Settings.own().forEach(setting -> environment.remove(variable(setting.name())));
        environment.keySet().removeIf(variable -> variable.startsWith(AERON_PREFIX));
    }

    /**
     * Returns one source for each variable that names a setting, so that an origin names the variable.
     *
     * @throws ConfigurationException if a value is ambiguous
     */
    public List<Source> sources() {
        final List<Source> sources = new ArrayList<>();
        if (variables.isEmpty()) {
            return sources;
        }
        final Map<String, String> names = namesByVariable(Settings.own());
        variables.forEach((variable, written) -> {
            final Optional<String> name = variable.startsWith(AERON_PREFIX)
                    ? AeronSettings.nameOf(variable)
                    : Optional.ofNullable(names.get(variable));
            if (name.isPresent()) {
                final String origin = "environment " + variable;
                sources.add(new Source(origin, Map.of(name.get(), ValueSyntax.value(origin, name.get(), written))));
            }
        });
        return sources;
    }

    /**
     * Returns a warning for each variable that names no setting but is probably meant to: it resembles one, is the
     * end of one, or starts with the first word of one. Values are left out, because they may be secrets.
     */
    public List<String> warnings(final List<Setting<?>> settings) {
        final Map<String, String> names = namesByVariable(settings);
        final List<String> known = names.keySet().stream()
                .map(EnvironmentSettings::suffix)
                .sorted()
                .toList();
        final Pattern expected = Pattern.compile(OWN + "|" + SERVICE_LINK);
        final List<String> warnings = new ArrayList<>();
        for (final String variable : variables.keySet()) {
            if (!names.containsKey(variable) && !expected.matcher(variable).matches()) {
                advice(suffix(variable), known)
                        .ifPresent(advice -> warnings.add(
                                "ignoring an environment variable that names no setting: " + variable + advice));
            }
        }
        return warnings;
    }

    private static Optional<String> advice(final String suffix, final List<String> known) {
        if (OPTIONS.contains(suffix)) {
            return Optional.of("; pass --" + suffix.toLowerCase(Locale.ROOT) + " instead");
        }
        final String upper = suffix.toUpperCase(Locale.ROOT);
        final List<String> completions = known.stream()
                .filter(name -> name.endsWith("_" + upper))
                .map(name -> PREFIX + name)
                .filter(variable -> !variable.startsWith(AERON_PREFIX))
                .toList();
        if (!completions.isEmpty()) {
            return Optional.of(", did you mean " + String.join(" or ", completions) + "?");
        }
        final String group = upper.substring(0, upper.indexOf('_') + 1);
        final boolean isInGroup = !group.isEmpty() && known.stream().anyMatch(name -> name.startsWith(group));
        return Configuration.nearest(upper, known)
                .map(nearest -> ", did you mean " + PREFIX + nearest + "?")
                .or(() -> isInGroup ? Optional.of("; --print-config lists the settings") : Optional.empty());
    }

    private static String suffix(final String variable) {
        return variable.substring(PREFIX.length());
    }

    private static Map<String, String> namesByVariable(final List<Setting<?>> settings) {
        final Map<String, String> names = new HashMap<>();
        for (final Setting<?> setting : settings) {
            names.put(variable(setting.name()), setting.name());
        }
        return names;
    }
}
