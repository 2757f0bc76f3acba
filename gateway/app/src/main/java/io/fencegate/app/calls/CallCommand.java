package io.fencegate.app.calls;

import io.aeron.driver.MediaDriver;
import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ConfigurationOptions;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.JsonObject;
import io.fencegate.app.cli.OutputOptions;
import io.fencegate.app.cli.Progress;
import io.fencegate.app.cli.Terminal;
import io.fencegate.app.config.Configuration;
import io.fencegate.app.config.Settings;
import io.fencegate.app.launch.Drivers;
import io.fencegate.app.launch.SealKeyFile;
import io.fencegate.app.launch.StateDirectory;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.LoginRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.error.WriteUnansweredException;
import io.fencegate.client.link.FileAccess;
import io.fencegate.client.login.Login;
import io.fencegate.client.login.LoginFile;
import io.fencegate.codecs.text.NameText;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Issuer;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.grant.TicketException;
import io.fencegate.core.grant.Verdict;
import io.fencegate.core.login.LoginRefusal;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Mixin;

/**
 * A command that calls a running system: connects, asks once, prints the answer, and leaves.
 *
 * <p>The command's thread.
 */
public abstract class CallCommand implements Callable<Integer> {
    /** The side of the system that a command talks to. */
    protected enum Side {
        /** Grants leases. */
        SEQUENCER,
        /** Takes writes; the other one is asked only where a grant is refused, and if it is known. */
        GATEWAY,
        /** First the one that grants leases, then the other, where it is known. */
        BOTH
    }

    /** Variable that holds a ticket, as lock sets it. */
    public static final String TICKET_VARIABLE = "FENCEGATE_TICKET";

    private final Terminal terminal;
    private final Side side;

    @Mixin
    private OutputOptions output;

    @Mixin
    private CallOptions options;

    private Progress progress;
    private Configuration configuration;

    /**
     * The command.
     *
     * @param terminal that it talks to
     * @param side that it calls
     */
    protected CallCommand(final Terminal terminal, final Side side) {
        this.terminal = terminal;
        this.side = side;
    }

    @Override
    public final Integer call() {
        configuration = options.read(terminal);
        if (options.printOnly()) {
            ConfigurationOptions.print(configuration, terminal, output.json());
            return ExitCode.DONE.code();
        }
        prepare();
        return run(configuration, options.directory(terminal));
    }

    /**
     * Connects and calls {@link #ask}. A command that does not always need a connection overrides this.
     *
     * @param settings to connect with
     * @param directory the data directory
     * @return the exit code
     */
    protected int run(final Configuration settings, final Path directory) {
        configuration = settings;
        final Optional<Path> aeronDirectory = configuration.get(Settings.CLIENT_AERON_DIRECTORY);
        requireEndpoints();
        progress = Progress.begin(terminal, waitingFor());
        try (MediaDriver driver = aeronDirectory.isPresent() ? null : Drivers.launchOwn(configuration);
                FencegateClient client = FencegateClient.connect(clientConfig(
                        aeronDirectory.map(Path::toString).orElseGet(() -> driver.aeronDirectoryName())))) {
            return ask(client);
        } catch (final WriteUnansweredException inDoubt) {
            // Whatever else is wrong: the record may have been accepted.
            throw Refusals.of(inDoubt, options.directory(terminal));
        } catch (final NotReachableException unreached) {
            Hosts.check(configuration);
            throw Refusals.of(unreached, options.directory(terminal));
        } catch (final FencegateException refused) {
            explainRequiredSignature(refused);
            throw hasExternalToken()
                    ? Refusals.ofExternal(refused, options.directory(terminal))
                    : Refusals.of(refused, options.directory(terminal));
        } finally {
            progress.close();
        }
    }

    /** {@return the TTL in the connection string} */
    protected final Optional<String> ttlOfUrl() {
        return options.ttl();
    }

    /** Checks the command's own parameters before anything is connected. */
    protected abstract void prepare();

    /**
     * Asks, and prints the answer.
     *
     * @param client that is connected
     * @return exit code of the process
     */
    protected abstract int ask(FencegateClient client);

    /**
     * What the command waits for, as the user is told when that takes long.
     *
     * @return a wait that the command may tell more about, and closes when it goes on by itself
     */
    protected final Progress progress() {
        return progress;
    }

    /**
     * The identity with which to call.
     *
     * @return the clientId of the ticket, or empty for a new one
     */
    protected Optional<Long> clientId() {
        return Optional.empty();
    }

    /**
     * The terminal.
     *
     * @return that which this command talks to
     */
    protected final Terminal terminal() {
        return terminal;
    }

    /**
     * Prints an answer.
     *
     * @param json for programs
     * @param text for people; null: nothing to say that was not said
     */
    protected final void print(final JsonObject json, final String text) {
        progress.close();
        if (output.json()) {
            terminal.print(json.toString());
        } else if (text != null) {
            terminal.print(NameText.printable(text));
        }
    }

    /**
     * Warns of a lease that may be over before anybody can use it.
     *
     * @param ttl of the lease
     * @param askedNs when it was asked for, by {@link System#nanoTime}
     */
    protected final void warnOfShortTime(final Duration ttl, final long askedNs) {
        final long roundTripNs = System.nanoTime() - askedNs;
        if (roundTripNs >= ttl.toNanos()) {
            terminal.say("the lease may have expired already: its time to live is shorter than the round trip:"
                    + " ttlMs=" + ttl.toMillis() + " roundTripMs=" + TimeUnit.NANOSECONDS.toMillis(roundTripNs)
                    + "; use a longer --ttl");
        }
    }

    /**
     * Whether a program reads the output.
     *
     * @return true with {@code --json}
     */
    protected final boolean json() {
        return output.json();
    }

    /**
     * Checks the name of a resource, and warns if it is not in NFC.
     *
     * @param name as given
     * @return the name
     * @throws CommandException USAGE if it is none
     */
    protected final String requireName(final String name) {
        return NameArgument.check(name, terminal);
    }

    /**
     * Reads a ticket.
     *
     * @param ticket as given
     * @return its grant
     * @throws CommandException USAGE if it is none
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
     * Reads a ticket that may be left out where the environment has one.
     *
     * @param given in the command line, or null
     * @return its grant
     * @throws CommandException USAGE if there is none
     */
    protected final Grant ticketOrEnvironment(final String given) {
        final String ticket = given != null ? given : terminal.environment().get(TICKET_VARIABLE);
        if (ticket == null) {
            throw new CommandException(
                    ExitCode.USAGE,
                    configuration.get(Settings.TOKENS_ISSUER).isExternal()
                            ? "no token: pass --token N, the number of your lock"
                            : "no ticket: pass the one that acquire printed, or set " + TICKET_VARIABLE);
        }
        return requireTicket(ticket);
    }

    /**
     * The keys of the seals, as this machine has them.
     *
     * @return the configured file, or that of the system's folder; it may be missing
     */
    protected final SealKeyFile keyFile() {
        return SealKeyFile.configured(configuration)
                .orElseGet(() -> new SealKeyFile(StateDirectory.sealKey(options.directory(terminal))));
    }

    /**
     * Whether a gateway is known beside the sequencer.
     *
     * @return true if this command may ask it too
     */
    protected final boolean hasGateway() {
        return !configuration.get(Settings.CLIENT_GATEWAY_CHANNEL).isEmpty();
    }

    /**
     * Whether a sequencer is known beside the gateway.
     *
     * @return true if this command may ask it too
     */
    protected final boolean hasSequencer() {
        return !configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS).isEmpty();
    }

    /**
     * How long a command waits for its answer.
     *
     * @return in nanoseconds
     */
    protected final long timeoutNs() {
        return TimeUnit.MILLISECONDS.toNanos(configuration.get(Settings.CLIENT_TIMEOUT));
    }

    /**
     * Ends the command because nobody answers.
     *
     * @param facts as {@code name=value}
     * @return what to throw
     */
    protected final CommandException unreachable(final String facts) {
        Hosts.check(configuration);
        return Refusals.unreachable(facts, options.directory(terminal));
    }

    /** The issuer of a token that is given without one. */
    Issuer configuredIssuer() {
        return Objects.requireNonNullElse(
                configuration.get(Settings.TOKENS_ISSUER).issuer(), Issuer.UNNAMED);
    }

    /**
     * Tells whether this command writes with an external token, whose refusals need other advice.
     *
     * @return false unless it is overridden
     */
    protected boolean hasExternalToken() {
        return false;
    }

    /** A missing signature has the verdict of wrong credentials, though these may be right. */
    private void explainRequiredSignature(final FencegateException failure) {
        final boolean isLogin = failure instanceof LoginRefusedException login
                        && login.refusal() == LoginRefusal.WRONG_CREDENTIALS
                || failure instanceof RefusedException refused && refused.verdict() == Verdict.WRONG_CREDENTIALS;
        if (isLogin && configuration.get(Settings.CLIENT_SIGNATURE_REQUIRED)) {
            terminal.say("client.signature.required=true: if the credentials are right, the server did not sign the"
                    + " login; it may be an older release, have no credentials file, or be an impostor");
        }
    }

    private String waitingFor() {
        return side == Side.GATEWAY
                ? "waiting for the gateway: channel=" + configuration.get(Settings.CLIENT_GATEWAY_CHANNEL)
                : "waiting for the sequencer: endpoints=" + configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS);
    }

    private ClientConfig clientConfig(final String aeronDirectoryName) {
        final long timeoutNs = timeoutNs();
        ClientConfig config = ClientConfig.of(aeronDirectoryName);
        config = config.withTimeouts(
                timeoutNs,
                Math.min(timeoutNs, ClientConfig.ATTEMPT_TIMEOUT_DEFAULT_NS),
                Math.min(timeoutNs, ClientConfig.CONNECT_TIMEOUT_DEFAULT_NS));
        if (clientId().isPresent()) {
            config = config.withClientId(clientId().get());
        }
        final String label = configuration.get(Settings.CLIENT_LABEL);
        if (!label.isEmpty()) {
            config = config.withLabel(label);
        }
        config = config.withLogin(login())
                .withIdleStrategy(configuration.get(Settings.CLIENT_IDLE).strategies());
        if (hasSequencer()) {
            config = config.withSequencer(
                    configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS),
                    configuration.get(Settings.CLIENT_SEQUENCER_EGRESS));
        }
        final String channel = configuration.get(Settings.CLIENT_GATEWAY_CHANNEL);
        return side == Side.SEQUENCER || channel.isEmpty() ? config : config.withGateway(channel);
    }

    private Login login() {
        final Optional<Path> file = configuration.get(Settings.CLIENT_CREDENTIALS_FILE);
        final boolean isSignatureRequired = configuration.get(Settings.CLIENT_SIGNATURE_REQUIRED);
        final Optional<Login> inUrl = options.login(isSignatureRequired);
        if (inUrl.isPresent() && (file.isEmpty() || options.hasUrlFlag())) {
            return inUrl.get();
        }
        if (file.isEmpty() && isSignatureRequired) {
            throw new CommandException(ExitCode.USAGE, "client.signature.required needs a login: pass --credentials");
        }
        if (file.isEmpty()) {
            return Login.NONE;
        }
        try {
            final Login login = LoginFile.read(file.get());
            return isSignatureRequired ? login.requiringServerSignature() : login;
        } catch (final IllegalArgumentException noLogin) {
            throw new CommandException(ExitCode.USAGE, noLogin.getMessage());
        } catch (final IOException unreadable) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot read the credentials: file=" + file.get() + " reason="
                            + unreadable.getClass().getSimpleName() + ": " + unreadable.getMessage());
        }
    }

    private void requireEndpoints() {
        final boolean known = side != Side.GATEWAY
                ? !configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS).isEmpty()
                : !configuration.get(Settings.CLIENT_GATEWAY_CHANNEL).isEmpty();
        if (!known
                && side != Side.GATEWAY
                && configuration.get(Settings.TOKENS_ISSUER).isExternal()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "this command needs a sequencer, but tokens.issuer=" + configuration.get(Settings.TOKENS_ISSUER)
                            + "; take the lock there, and use: fencegate write --token");
        }
        if (!known && side != Side.GATEWAY && options.hasRemoteUrl()) {
            throw new CommandException(ExitCode.USAGE, "the connection string names no sequencer; add its hosts");
        }
        if (!known && options.hasRemoteUrl()) {
            throw new CommandException(
                    ExitCode.NOT_REACHABLE, "the connection string names no gateway; add gateway=HOST to it");
        }
        if (!known) {
            final Optional<String> denial =
                    FileAccess.denial(StateDirectory.endpointsFile(options.directory(terminal)), AccessMode.READ);
            if (denial.isPresent()) {
                throw new CommandException(
                        ExitCode.NOT_REACHABLE,
                        "permission denied on the endpoints file: " + denial.get()
                                + "; give this user read access, or pass --sequencer and --gateway");
            }
            throw new CommandException(
                    ExitCode.NOT_REACHABLE,
                    "Fencegate is not running in dir=" + options.directory(terminal)
                            + "; start it with: fencegate up, or select a running system with --dir, --config or "
                            + (side != Side.GATEWAY ? "--sequencer" : "--gateway (aeron:ipc also needs --aeron-dir)"));
        }
    }
}
