package io.fencegate.app.cli;

import io.fencegate.app.output.Json;
import io.fencegate.app.output.ServerLog;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.AeronSettings;
import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.ConfigurationException;
import io.fencegate.assembly.config.ConfigurationValidator;
import io.fencegate.assembly.config.EnvironmentSettings;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.config.ValueSyntax;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.tuning.Profile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.slf4j.event.Level;
import picocli.CommandLine.Option;

/**
 * The options that select a command's settings and data directory.
 *
 * <p>From lowest to highest precedence: defaults, the profile, the endpoints file of a running {@code up}, the file of
 * {@code --config}, environment variables, system properties, {@code --set} and the command's own flags.
 */
public final class ConfigurationOptions {
    private static final String NAME_CACHE_SECONDS = "2";

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Data directory, which holds the journal, the sequencer's logs and the endpoints file."
                    + " Default: $XDG_STATE_HOME/fencegate, else ~/.local/state/fencegate.")
    private Path directory;

    @Option(names = "--config", paramLabel = "FILE", description = "Read settings from this properties file.")
    private Path file;

    @Option(
            names = "--set",
            paramLabel = "NAME=VALUE",
            description = "Override a setting; may be repeated. --print-config lists the names.")
    private List<String> settings = new ArrayList<>();

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "Tuning profile: laptop, pinned or server. Default: $FENCEGATE_PROFILE, else laptop.")
    private String profile;

    @Option(names = "--print-config", description = "Print every setting with its value and origin, then exit.")
    private boolean printOnly;

    private boolean mayRunMember;

    /** From now on, uses the profile's form for members if the settings list any. Returns this. */
    public ConfigurationOptions allowMembers() {
        mayRunMember = true;
        return this;
    }

    /** Returns whether {@code --print-config} was given. */
    public boolean printOnly() {
        return printOnly;
    }

    /** Returns the absolute path of the data directory. */
    public Path directory(final Terminal terminal) {
        if (directory != null) {
            return directory.toAbsolutePath().normalize();
        }
        final String state = terminal.environment().getOrDefault("XDG_STATE_HOME", "");
        if (Path.of(state).isAbsolute()) {
            return Path.of(state, "fencegate");
        }
        return Path.of(System.getProperty("user.home"), ".local", "state", "fencegate");
    }

    /**
     * Reads and validates the configuration.
     *
     * @param endpoints sources that override only the profile, such as the endpoints file
     * @param flags the command's own flags, by setting name
     * @throws ConfigurationException if the configuration is invalid
     */
    public Configuration read(final Terminal terminal, final List<Source> endpoints, final Map<String, String> flags) {
        shortenNameCache();
        final List<Source> sources = new ArrayList<>();
        sources.add(Settings.profile(profileName(terminal)));
        sources.addAll(endpoints);
        if (file != null) {
            if (!Files.exists(file)) {
                throw new ConfigurationException("no such file: --config " + file);
            }
            sources.add(Source.file(file));
        }
        sources.addAll(new EnvironmentSettings(terminal.environment()).sources());
        sources.add(Source.systemProperties(System.getProperties()));
        sources.add(Source.texts("--set", settings));
        sources.add(new Source("flag", flags));
        if (mayRunMember && listsMembers(sources)) {
            final Profile forMember = Profile.named(profileName(terminal)).forMember();
            sources.set(0, new Source(sources.get(0).origin(), forMember.values()));
        }
        NativeDirectory.choose(terminal.environment(), directory(terminal));
        return validate(sources, endpoints);
    }

    /** Reads the configuration, with the settings that the servers of the data directory have published. */
    public Configuration readLocal(final Terminal terminal) {
        final Path endpoints = DataDirectory.endpointsFile(directory(terminal));
        return read(
                terminal, Files.isRegularFile(endpoints) ? List.of(Source.published(endpoints)) : List.of(), Map.of());
    }

    /**
     * Reads the configuration and runs a command with it, or only prints it with {@code --print-config}.
     *
     * @param flags the command's own flags, by setting name
     * @param command returns its exit code
     * @return the exit code
     */
    public int run(
            final Terminal terminal,
            final boolean json,
            final Map<String, String> flags,
            final ToIntFunction<Configuration> command) {
        return run(terminal, json, read(terminal, List.of(), flags), command);
    }

    /** Runs a command with a configuration, or only prints that with {@code --print-config}. */
    public int run(
            final Terminal terminal,
            final boolean json,
            final Configuration configuration,
            final ToIntFunction<Configuration> command) {
        if (printOnly) {
            print(configuration, terminal, json);
            return ExitCode.DONE.code();
        }
        return command.applyAsInt(configuration);
    }

    /** Prints a warning for each environment variable that is probably a misspelt setting. */
    public static void warnAboutVariables(final Configuration configuration, final Terminal terminal) {
        new EnvironmentSettings(terminal.environment())
                .warnings(configuration.settings())
                .forEach(warning -> ServerLog.write(terminal.err(), Level.WARN, warning));
    }

    /**
     * The JVM caches an address for 30 s and a failed lookup for 10 s, which would delay finding a server that has
     * moved. It reads these properties at its first lookup. A lifetime that the user has set stays.
     */
    private static void shortenNameCache() {
        if (Security.getProperty("networkaddress.cache.ttl") == null
                && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty("networkaddress.cache.ttl", NAME_CACHE_SECONDS);
            Security.setProperty("networkaddress.cache.negative.ttl", NAME_CACHE_SECONDS);
        }
    }

    /** Aeron's settings must be applied before a configuration can be built, so this reads the sources. */
    private static boolean listsMembers(final List<Source> sources) {
        final Map<String, String> values = new HashMap<>();
        sources.forEach(source -> values.putAll(source.values()));
        return Stream.of(Settings.CLUSTER_MEMBERS, Settings.GATEWAY_MEMBERS)
                .anyMatch(setting -> !values.getOrDefault(setting.name(), "").isBlank());
    }

    private static Configuration validate(final List<Source> sources, final List<Source> endpoints) {
        final Properties before = (Properties) System.getProperties().clone();
        try {
            AeronSettings.apply(sources);
            final Configuration configuration =
                    ClusterSettings.apply(Configuration.of(Settings.all(), sources), endpoints);
            ConfigurationValidator.check(configuration);
            return configuration;
        } catch (final ConfigurationException invalid) {
            System.setProperties(before);
            throw invalid;
        }
    }

    /** Prints every setting with its value and origin, except for Aeron's settings that are not set. */
    public static void print(final Configuration configuration, final Terminal terminal, final boolean json) {
        final List<Setting<?>> shown = new ArrayList<>();
        for (final Setting<?> setting : configuration.settings()) {
            if (!AeronSettings.isAeronSetting(setting.name())
                    || !configuration.origin(setting).equals(Configuration.DEFAULT_ORIGIN)) {
                shown.add(setting);
            }
        }
        for (final Setting<?> setting : shown) {
            final String text = configuration.text(setting);
            final String origin = configuration.origin(setting);
            if (json) {
                terminal.print(Json.text(Json.object()
                        .put("setting", setting.name())
                        .put("value", text)
                        .put("origin", origin)
                        .put("help", setting.help())));
            } else {
                // If this output is loaded as a file, the default node count could contradict the list of members.
                final boolean isUnused = setting == Settings.SEQUENCER_NODES
                        && origin.equals(Configuration.DEFAULT_ORIGIN)
                        && !configuration.get(Settings.SEQUENCER_MEMBERS).isEmpty();
                final String line = (isUnused ? "# " : "") + setting.name() + "=" + ValueSyntax.format(text);
                terminal.print(String.format("%-44s # %s; %s", line, origin, setting.help()));
            }
        }
        terminal.printNotice("not shown: " + (configuration.settings().size() - shown.size())
                + " aeron.* settings that are not set");
        warnAboutVariables(configuration, terminal);
    }

    /** Returns the profile named by {@code --profile}, the launcher or the environment, in that order. */
    public String profileName(final Terminal terminal) {
        if (profile != null) {
            return profile;
        }
        final String launched = System.getProperty("fencegate.profile");
        return launched != null ? launched : terminal.environment().getOrDefault("FENCEGATE_PROFILE", "laptop");
    }
}
