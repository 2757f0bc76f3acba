package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.ClientSettings;
import io.fencegate.assembly.config.ClusterSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Hosts;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.address.GatewayDiscovery;
import io.fencegate.client.connection.address.LocalEndpoints;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.login.Login;
import io.fencegate.client.relay.ProxyAddresses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of every client command: the servers' addresses, the login and the timeout. */
public final class ClientOptions {
    private static final long DISCOVERY_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final String DISCOVERY = "gateway=auto";

    private static final List<String> SELECTING_OPTIONS =
            List.of("--url", "--dir", "--config", "--sequencer", "--gateway", "--aeron-dir", "--credentials");
    private static final Pattern SELECTING_SETTING =
            Pattern.compile("^(client\\.(sequencer|gateway|aeron|credentials)\\.|cluster\\.|sequencer\\.members)");

    @Mixin
    private ConfigurationOptions configuration;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "Connection string, such as fencegate://a,b,c or fencegate+tls://proxy."
                    + " Default: $FENCEGATE_URL, else the local 'fencegate up'.")
    private String urlText;

    @Option(names = "--sequencer", paramLabel = "ENDPOINTS", description = "The sequencer's nodes: 0=host:port,…")
    private String sequencer;

    @Option(names = "--gateway", paramLabel = "CHANNEL", description = "The gateway's channel: aeron:…")
    private String gateway;

    @Option(names = "--aeron-dir", paramLabel = "DIR", description = "Directory of the media driver to use.")
    private String aeronDirectory;

    @Option(names = "--credentials", paramLabel = "FILE", description = "File with the name and secret to log in with.")
    private String credentials;

    @Option(names = "--timeout", paramLabel = "TIME", description = "How long to wait for a response, such as 10s.")
    private String timeout;

    private ConnectionString url = ConnectionString.parse(ConnectionString.LOCAL);
    private Path defaultDirectory;
    private boolean isSignatureChosen;

    /** Replaces the default of {@code --dir}. Like that option, it makes the command ignore {@code $FENCEGATE_URL}. */
    void defaultDirectory(final Path directory) {
        defaultDirectory = directory;
    }

    /** Returns whether {@code --print-config} was given. */
    public boolean printOnly() {
        return configuration.printOnly();
    }

    /** Returns the absolute path of the local data directory. */
    public Path directory(final Terminal terminal) {
        return url.directory()
                .filter(given -> !hasDirectoryFlag())
                .map(given -> given.toAbsolutePath().normalize())
                .orElseGet(() -> defaultDirectory == null || hasDirectoryFlag()
                        ? configuration.directory(terminal)
                        : defaultDirectory);
    }

    /** Reads and validates the configuration. */
    public Configuration read(final Terminal terminal) {
        return read(terminal, Map.of());
    }

    /** Reads and validates the configuration, with a command's own flags by setting name. */
    Configuration read(final Terminal terminal, final Map<String, String> own) {
        url = parseUrl(terminal);
        final Configuration settings = readSources(terminal, own);
        isSignatureChosen = !ClusterSettings.isUnset(settings, Settings.CLIENT_SIGNATURE_REQUIRED);
        final boolean isLocal = settings.get(Settings.CLIENT_GATEWAY_CHANNEL).startsWith("aeron:ipc");
        return isLocal && !isSignatureChosen
                ? settings.with(Map.of(Settings.CLIENT_SIGNATURE_REQUIRED, "false"), "IPC")
                : settings;
    }

    /** Reads the configuration of a command that uses only the data directory, and connects to no server. */
    public Configuration readLocal(final Terminal terminal) {
        if (hasUrlFlag() || sequencer != null || gateway != null || aeronDirectory != null) {
            throw new CommandException(
                    ExitCode.USAGE, "--local takes no addresses; select servers with --dir and --config");
        }
        return configuration.readLocal(terminal);
    }

    private Configuration readSources(final Terminal terminal, final Map<String, String> own) {
        final List<Source> defaults = new ArrayList<>();
        final Map<String, String> flags = new LinkedHashMap<>(own);
        if (urlText == null) {
            defaults.add(new Source(ConnectionString.VARIABLE, urlSettings()));
        } else {
            flags.putAll(urlSettings());
        }
        put(flags, Settings.CLIENT_SEQUENCER_ENDPOINTS, sequencer);
        put(flags, Settings.CLIENT_GATEWAY_CHANNEL, gateway);
        put(flags, Settings.CLIENT_AERON_DIRECTORY, aeronDirectory);
        put(flags, Settings.CLIENT_CREDENTIALS_FILE, credentials);
        put(flags, Settings.CLIENT_TIMEOUT, timeout);
        final Path endpoints = LocalEndpoints.file(directory(terminal));
        if (url.isLocal() && Files.isRegularFile(endpoints)) {
            final List<Source> local = new ArrayList<>(List.of(Source.published(endpoints)));
            local.addAll(defaults);
            final Configuration settings = configuration.read(terminal, local, flags);
            // A command for a cluster must not use the media driver or the token issuer of another server on this host.
            if (settings.get(Settings.CLUSTER_MEMBERS).isEmpty()) {
                return settings;
            }
        }
        return configuration.read(terminal, defaults, flags);
    }

    /** Returns the URL's proxies, unless something of a higher rank names a server. */
    public Optional<ProxyAddresses> proxies(final Configuration settings) {
        if (url.proxies().isPresent()
                && hasUrlFlag()
                && (sequencer != null || gateway != null || aeronDirectory != null)) {
            throw new CommandException(
                    ExitCode.USAGE, "--url names proxies, so --sequencer, --gateway and --aeron-dir do not apply");
        }
        final boolean isNamed =
                !settings.get(Settings.CLIENT_SEQUENCER_ENDPOINTS).isEmpty()
                        || !settings.get(Settings.CLIENT_GATEWAY_CHANNEL).isEmpty();
        return url.proxies().filter(given -> hasUrlFlag() || !isNamed);
    }

    /** Returns whether the gateways are to be discovered: nothing names them, or {@code gateway=auto} outranks it. */
    public boolean discoversGateways(final Configuration settings) {
        final boolean isNamed = !settings.get(Settings.CLIENT_GATEWAY_CHANNEL).isEmpty();
        if (!url.hasGatewayParameter()) {
            return !isNamed
                    && !settings.get(Settings.CLIENT_SEQUENCER_ENDPOINTS).isEmpty()
                    && proxies(settings).isEmpty();
        }
        return url.isGatewayDiscovered() && gateway == null && (hasUrlFlag() || !isNamed);
    }

    /**
     * Returns the configuration with the discovered gateways, if the deployment has any. It asks again until the timeout.
     *
     * @throws CommandException NOT_REACHABLE if no host names them
     */
    Configuration withGateways(final Configuration settings) {
        final long deadlineNs =
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(settings.get(Settings.CLIENT_TIMEOUT));
        while (discoversGateways(settings)) {
            try {
                return GatewayDiscovery.find(
                                settings.get(Settings.CLIENT_SEQUENCER_ENDPOINTS),
                                Duration.ofNanos(deadlineNs - System.nanoTime()),
                                url.hasGatewayParameter())
                        .map(channel -> settings.with(Map.of(Settings.CLIENT_GATEWAY_CHANNEL, channel), DISCOVERY))
                        .orElse(settings);
            } catch (final NotReachableException silent) {
                if (deadlineNs - System.nanoTime() < 2 * DISCOVERY_PAUSE_NS) {
                    Hosts.check(settings);
                    throw new CommandException(ExitCode.NOT_REACHABLE, silent.getMessage());
                }
                LockSupport.parkNanos(DISCOVERY_PAUSE_NS);
            }
        }
        return settings;
    }

    /**
     * Returns the login in the connection string, unless something of a higher rank names a credentials file.
     *
     * @throws CommandException USAGE if a proxy of {@code $FENCEGATE_URL} would be sent the operator's secret instead
     */
    Optional<Login> login(final Configuration settings) {
        final boolean usesProxyOfVariable = !hasUrlFlag() && proxies(settings).isPresent();
        if (usesProxyOfVariable && url.login().isEmpty() && ClusterSettings.isLoginDerived(settings)) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "FENCEGATE_URL names proxies but no login, and cluster.secret.file may be another cluster's;"
                            + " pass --credentials, or set cluster.members");
        }
        final boolean isOverridden = credentials != null || !hasUrlFlag() && namesCredentials(settings);
        final boolean isSignatureRequired = settings.get(Settings.CLIENT_SIGNATURE_REQUIRED);
        return url.login()
                .filter(login -> !isOverridden)
                .map(login -> isSignatureRequired ? login : login.acceptingUnsignedServers());
    }

    /** Returns the login of the connection string or of the credentials file, which it reads. */
    public Login readLogin(final Configuration settings) {
        final Optional<Path> file = settings.get(Settings.CLIENT_CREDENTIALS_FILE);
        final boolean isSignatureRequired = settings.get(Settings.CLIENT_SIGNATURE_REQUIRED);
        final Optional<Login> inUrl = login(settings);
        if (inUrl.isPresent()) {
            return inUrl.get();
        }
        if (file.isEmpty() && isSignatureChosen && isSignatureRequired) {
            throw new CommandException(ExitCode.USAGE, "client.signature.required needs a login: pass --credentials");
        }
        return ClientSettings.login(settings);
    }

    /** A secret file without {@code cluster.members} may be that of other servers than the connection string's. */
    private static boolean namesCredentials(final Configuration settings) {
        return ClusterSettings.isLoginDerived(settings)
                ? !settings.get(Settings.CLUSTER_MEMBERS).isEmpty()
                : settings.get(Settings.CLIENT_CREDENTIALS_FILE).isPresent();
    }

    /** Returns whether the connection string came from {@code --url}, which overrides the settings. */
    boolean hasUrlFlag() {
        return urlText != null;
    }

    /** Returns whether {@code $FENCEGATE_URL} is set, and would apply without {@code --dir}. */
    boolean isUrlVariableIgnored(final Terminal terminal) {
        return hasDirectoryFlag()
                && !hasUrlFlag()
                && !terminal.environment()
                        .getOrDefault(ConnectionString.VARIABLE, "")
                        .isBlank();
    }

    /**
     * Returns a connection string with which another process reaches the same servers under the same login. It is empty
     * if no option selects them, because that process then finds them as this one has.
     */
    Optional<String> urlForProgram(final Configuration settings, final Terminal terminal) {
        final boolean isSelected = SELECTING_OPTIONS.stream().anyMatch(this::isGiven)
                || command.findOption("--set").originalStringValues().stream()
                        .anyMatch(SELECTING_SETTING.asPredicate());
        if (!isSelected) {
            return Optional.empty();
        }
        final UrlBuilder built = new UrlBuilder(
                hasUrlFlag()
                        ? urlText
                        : hasDirectoryFlag() ? "" : terminal.environment().getOrDefault(ConnectionString.VARIABLE, ""));
        if (proxies(settings).isEmpty()) {
            final Path directory = directory(terminal);
            built.setServers(settings, url.isLocal() ? directory : null, discoversGateways(settings));
        }
        final Optional<Path> file = settings.get(Settings.CLIENT_CREDENTIALS_FILE);
        if (login(settings).isEmpty() && file.filter(ClientOptions::isPipe).isEmpty()) {
            built.setCredentials(file);
        }
        if (isSignatureChosen) {
            built.setSignature(settings.get(Settings.CLIENT_SIGNATURE_REQUIRED) ? "required" : "optional");
        }
        return Optional.of(built.build());
    }

    /** This process reads a pipe to its end, which leaves nothing for another. */
    private static boolean isPipe(final Path file) {
        return Files.exists(file) && !Files.isRegularFile(file);
    }

    /** Returns the TTL in the connection string. */
    Optional<String> ttl() {
        return url.ttl().map(ttl -> ttl.toMillis() + "ms");
    }

    /** Returns whether a connection string names the sequencer, so that the local system is not used. */
    public boolean hasRemoteUrl() {
        return !url.isLocal();
    }

    private ConnectionString parseUrl(final Terminal terminal) {
        try {
            if (urlText != null) {
                return ConnectionString.parse(urlText);
            }
            return hasDirectoryFlag() || defaultDirectory != null
                    ? url
                    : ConnectionString.fromEnvironment(terminal.environment()).orElse(url);
        } catch (final IllegalArgumentException invalid) {
            throw new CommandException(ExitCode.USAGE, invalid.getMessage());
        }
    }

    private boolean hasDirectoryFlag() {
        return isGiven("--dir");
    }

    private boolean isGiven(final String option) {
        return command.findOption(option).getValue() != null;
    }

    private Map<String, String> urlSettings() {
        final Map<String, String> values = new LinkedHashMap<>();
        url.sequencerEndpoints().ifPresent(nodes -> put(values, Settings.CLIENT_SEQUENCER_ENDPOINTS, nodes));
        if (url.hasGatewayParameter() && !url.isGatewayDiscovered()) {
            put(values, Settings.CLIENT_GATEWAY_CHANNEL, url.gatewayChannel().orElse(""));
        }
        url.replyChannel().ifPresent(channel -> put(values, Settings.CLIENT_SEQUENCER_EGRESS, channel));
        url.aeronDirectory().ifPresent(path -> put(values, Settings.CLIENT_AERON_DIRECTORY, path.toString()));
        url.credentialsFile().ifPresent(path -> put(values, Settings.CLIENT_CREDENTIALS_FILE, path.toString()));
        url.timeout().ifPresent(time -> put(values, Settings.CLIENT_TIMEOUT, time.toMillis() + "ms"));
        url.label().ifPresent(label -> put(values, Settings.CLIENT_LABEL, label));
        if (url.hasSignatureParameter()) {
            put(values, Settings.CLIENT_SIGNATURE_REQUIRED, Boolean.toString(url.isSignatureRequired()));
        }
        return values;
    }

    private static void put(final Map<String, String> flags, final Setting<?> setting, final String text) {
        if (text != null) {
            flags.put(setting.name(), text);
        }
    }
}
