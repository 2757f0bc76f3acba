package io.fencegate.app.request;

import io.aeron.driver.MediaDriver;
import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.PrintingCommand;
import io.fencegate.app.output.Progress;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.ClientSettings;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Hosts;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.driver.Drivers;
import io.fencegate.assembly.role.StoppedSequencer;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.client.link.FileAccess;
import io.fencegate.client.login.Login;
import io.fencegate.client.relay.ProxyAddresses;
import io.fencegate.client.relay.RelayLink;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.grant.TicketException;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.LoginPlace;
import io.fencegate.transport.link.Sealing;
import java.nio.file.AccessMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ObjectNode;

/**
 * The base of commands that act as a client: it connects, runs the command, and turns client exceptions into messages
 * and exit codes.
 *
 * <p>Runs on the main thread.
 */
public abstract class ClientCommand extends PrintingCommand {
    /** The servers that a command uses. */
    protected enum Target {
        /** Only the sequencer. */
        SEQUENCER,
        /** The gateway. The sequencer is optional, and is used to heal or acquire a lease. */
        GATEWAY,
        /** The sequencer, and then the gateway unless the deployment has none. */
        BOTH
    }

    /** The environment variable that holds a ticket. {@code lock} sets it. */
    public static final String TICKET_VARIABLE = "FENCEGATE_TICKET";

    private final Target target;

    @Mixin
    private ClientOptions options;

    private Progress progress;
    private Login login;
    private Configuration configuration;

    protected ClientCommand(final Terminal terminal, final Target target) {
        super(terminal);
        this.target = target;
    }

    @Override
    public Integer call() {
        defaultDirectory().ifPresent(options::defaultDirectory);
        configuration = options.read(terminal(), flags());
        if (target != Target.GATEWAY
                && !options.hasRemoteUrl()
                && !StoppedSequencer.hasAllMembers(configuration, options.directory(terminal()))) {
            configuration = ClientSettings.withMembersAsEndpoints(configuration);
        }
        if (options.printOnly()) {
            ConfigurationOptions.print(configuration, terminal(), json());
            return ExitCode.DONE.code();
        }
        prepare();
        return run(configuration, options.directory(terminal()));
    }

    /**
     * Connects and calls {@link #execute}. A command that does not always need a connection overrides this.
     *
     * @param directory the data directory
     * @return the exit code
     */
    protected int run(final Configuration settings, final Path directory) {
        return withClient(settings, this::execute);
    }

    /**
     * Connects, and returns the result of an action.
     *
     * @throws CommandException if the client fails
     */
    protected final <T> T withClient(final Configuration settings, final Function<FencegateClient, T> action) {
        configuration = settings;
        if (target != Target.SEQUENCER && options.discoversGateways(settings)) {
            // An unusable login file is reported without waiting for a server.
            login();
            configuration = options.withGateways(settings);
        }
        final Optional<ProxyAddresses> proxies = options.proxies(configuration);
        final Optional<Path> aeronDirectory = configuration.get(Settings.CLIENT_AERON_DIRECTORY);
        if (proxies.isEmpty()) {
            requireEndpoints();
        }
        progress = Progress.start(
                terminal(), proxies.map(url -> "waiting for " + url).orElseGet(this::waitingFor));
        try (MediaDriver driver = proxies.isPresent() || aeronDirectory.isPresent()
                        ? null
                        : Drivers.launchEmbedded(configuration, sealing());
                FencegateClient client = proxies.isPresent()
                        ? connectThrough(proxies.get())
                        : FencegateClient.connect(clientConfig(
                                aeronDirectory.map(Path::toString).orElseGet(() -> driver.aeronDirectoryName())))) {
            return action.apply(client);
        } catch (final WriteUnansweredException inDoubt) {
            // Takes precedence over an unknown host, because the record may have been accepted.
            throw ClientErrors.of(inDoubt, options.directory(terminal()));
        } catch (final NotReachableException unreachable) {
            Hosts.check(configuration);
            throw ClientErrors.of(unreachable, options.directory(terminal()));
        } catch (final FencegateException refused) {
            if (refused instanceof RefusedException byGateway
                    && byGateway.verdict() == Verdict.WRONG_CREDENTIALS
                    && login().secrets().isGatewayUnsigned()) {
                throw ClientErrors.ofUnsignedGateway(byGateway);
            }
            throw hasExternalToken()
                    ? ClientErrors.ofExternal(refused, options.directory(terminal()))
                    : ClientErrors.of(refused, options.directory(terminal()));
        } finally {
            progress.close();
        }
    }

    /** Returns the sealing of the command's datagrams. A direct client has none. */
    protected Sealing sealing() {
        return Sealing.NONE;
    }

    /** Returns the command's own options that stand for settings, by the setting's name. */
    protected Map<String, String> flags() {
        return Map.of();
    }

    /** Returns the absolute data directory that the command's own arguments imply, as the default of {@code --dir}. */
    protected Optional<Path> defaultDirectory() {
        return Optional.empty();
    }

    /** Returns the name with which the command logs in, which is empty if it does not. */
    protected final String principal() {
        return login().principal().name();
    }

    /** Returns the TTL in the connection string. */
    protected final Optional<String> ttlOfUrl() {
        return options.ttl();
    }

    /** Returns the connection string for a program that the command starts, if that needs another than it inherits. */
    protected final Optional<String> urlForProgram() {
        return options.urlForProgram(configuration, terminal());
    }

    /** Validates the command's own arguments before it connects. */
    protected abstract void prepare();

    /** Sends the command's requests, prints the result and returns the exit code. */
    protected abstract int execute(FencegateClient client);

    /** Returns the progress indicator. The command may update it, and closes it when it no longer waits. */
    protected final Progress progress() {
        return progress;
    }

    /** Returns the clientId to connect with, such as a ticket's, or empty for a new one. */
    protected Optional<Long> clientId() {
        return Optional.empty();
    }

    @Override
    protected final void print(final ObjectNode json, final String text) {
        if (progress != null) {
            progress.close();
        }
        super.print(json, text);
    }

    /**
     * Warns if the round trip took longer than the TTL, so that the lease may already have expired.
     *
     * @param startNs when the lease was requested, by {@link System#nanoTime}
     */
    protected final void warnOfShortTtl(final Duration ttl, final long startNs) {
        final long roundTripNs = System.nanoTime() - startNs;
        if (roundTripNs >= ttl.toNanos()) {
            terminal()
                    .printNotice("the lease may have expired already: its time to live is shorter than the round trip:"
                            + " ttlMs=" + ttl.toMillis() + " roundTripMs=" + TimeUnit.NANOSECONDS.toMillis(roundTripNs)
                            + "; use a longer --ttl");
        }
    }

    /**
     * Validates and returns a resource name, and warns if it is not in NFC.
     *
     * @throws CommandException USAGE if the name is invalid
     */
    protected final String requireName(final String name) {
        return NameArgument.check(name, terminal());
    }

    /**
     * Parses a ticket.
     *
     * @throws CommandException USAGE if it is invalid
     */
    protected static Grant requireTicket(final String ticket) {
        try {
            return Ticket.parse(ticket);
        } catch (final TicketException noTicket) {
            throw new CommandException(
                    ExitCode.USAGE, noTicket.getMessage() + "; pass the complete line that acquire printed");
        }
    }

    /**
     * Parses the ticket from the command line or, if {@code given} is null, from the environment.
     *
     * @throws CommandException USAGE if it is missing or invalid
     */
    protected final Grant ticketOrEnvironment(final String given) {
        final String ticket = given != null ? given : terminal().environment().get(TICKET_VARIABLE);
        if (ticket == null) {
            throw new CommandException(
                    ExitCode.USAGE,
                    configuration.get(Settings.TOKENS_ISSUER).isExternal()
                            ? "no token: pass --token N, the number of your lock"
                            : "no ticket: pass the one that acquire printed, or set " + TICKET_VARIABLE);
        }
        return requireTicket(ticket);
    }

    /** Returns the configured seal key file, or else the data directory's. The file may be missing. */
    protected final SealKeyFile keyFile() {
        return SealKeyFile.configured(configuration)
                .orElseGet(() -> new SealKeyFile(DataDirectory.sealKey(options.directory(terminal()))));
    }

    /** Returns whether there is a gateway. One that is discovered counts once the command has connected. */
    protected final boolean hasGateway() {
        return !configuration.get(Settings.CLIENT_GATEWAY_CHANNEL).isEmpty()
                || options.proxies(configuration).isPresent();
    }

    /** Returns whether a sequencer is configured. */
    protected final boolean hasSequencer() {
        return !configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS).isEmpty()
                || options.proxies(configuration).isPresent();
    }

    /** Returns how long the command waits for a response. */
    protected final long timeoutNs() {
        return TimeUnit.MILLISECONDS.toNanos(configuration.get(Settings.CLIENT_TIMEOUT));
    }

    /**
     * Returns the exception to throw when no server responds.
     *
     * @param details {@code name=value} pairs for the message
     */
    protected final CommandException unreachable(final String details) {
        Hosts.check(configuration);
        return ClientErrors.unreachable(details, options.directory(terminal()));
    }

    /** Returns the issuer of a {@code --token} that has no {@code --issuer}. */
    Issuer configuredIssuer() {
        return Objects.requireNonNullElse(
                configuration.get(Settings.TOKENS_ISSUER).issuer(), Issuer.UNNAMED);
    }

    /** Returns whether this command writes with an external token, whose refusals need different advice. */
    protected boolean hasExternalToken() {
        return false;
    }

    private String waitingFor() {
        return target == Target.GATEWAY
                ? "waiting for the gateway: channel=" + configuration.get(Settings.CLIENT_GATEWAY_CHANNEL)
                : "waiting for the sequencer: endpoints=" + configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS);
    }

    private FencegateClient connectThrough(final ProxyAddresses proxies) {
        try {
            proxies.checkFiles();
        } catch (final IllegalArgumentException unusable) {
            throw new CommandException(ExitCode.USAGE, unusable.getMessage());
        }
        final ClientConfig config = clientConfig("");
        return FencegateClient.through(config, new RelayLink(proxies, login()).await(timeoutNs()));
    }

    private ClientConfig clientConfig(final String aeronDirectoryName) {
        ClientConfig config =
                ClientSettings.of(configuration, aeronDirectoryName).withLogin(login());
        if (clientId().isPresent()) {
            config = config.withClientId(clientId().get());
        }
        return target == Target.SEQUENCER ? config.withGateway(null) : config;
    }

    /** Returns whether the client is repeating a login that a server no longer accepts. */
    protected final boolean isLoginRefused() {
        return login != null && login.secrets().isRefused(LoginPlace.GATEWAY, System.nanoTime());
    }

    /** A command may connect twice, and a pipe can be read only once. */
    private Login login() {
        if (login == null) {
            login = options.readLogin(configuration);
        }
        return login;
    }

    private void requireEndpoints() {
        final boolean known = target != Target.GATEWAY
                ? !configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS).isEmpty()
                : !configuration.get(Settings.CLIENT_GATEWAY_CHANNEL).isEmpty();
        if (!known
                && target != Target.GATEWAY
                && configuration.get(Settings.TOKENS_ISSUER).isExternal()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "this command needs a sequencer, but tokens.issuer=" + configuration.get(Settings.TOKENS_ISSUER)
                            + "; take the lock there, and use: fencegate write --token");
        }
        if (!known && target != Target.GATEWAY && options.hasRemoteUrl()) {
            throw new CommandException(ExitCode.USAGE, "the connection string names no sequencer; add its hosts");
        }
        if (!known && options.hasRemoteUrl()) {
            throw new CommandException(
                    ExitCode.NOT_REACHABLE,
                    "this command needs a gateway, and none was found; add gateway=HOST to the connection string");
        }
        if (!known) {
            final Optional<String> denial =
                    FileAccess.denial(DataDirectory.endpointsFile(options.directory(terminal())), AccessMode.READ);
            if (denial.isPresent()) {
                throw new CommandException(
                        ExitCode.NOT_REACHABLE,
                        "permission denied on the endpoints file: " + denial.get()
                                + "; give this user read access, or pass --sequencer and --gateway");
            }
            throw new CommandException(
                    ExitCode.NOT_REACHABLE,
                    "Fencegate is not running in dir=" + options.directory(terminal())
                            + "; start it with: fencegate up, or select a running system with --url, --dir, --config or "
                            + (target != Target.GATEWAY
                                    ? "--sequencer"
                                    : "--gateway (aeron:ipc also needs --aeron-dir)")
                            + (options.isUrlVariableIgnored(terminal())
                                    ? "; to use FENCEGATE_URL, leave out --dir"
                                    : ""));
        }
    }
}
