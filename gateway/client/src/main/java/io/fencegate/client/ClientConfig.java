package io.fencegate.client;

import io.fencegate.client.lease.LeaseCalls;
import io.fencegate.client.link.ClientThread;
import io.fencegate.client.login.Login;
import io.fencegate.client.session.CallTimes;
import io.fencegate.core.access.HolderIdentity;
import io.fencegate.core.grant.Grant;
import io.fencegate.transport.idle.ResponseIdleStrategy;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * The settings of a {@link FencegateClient}. Start with {@link #of} and adjust them with the {@code with} methods.
 *
 * <p>Immutable and thread-safe.
 *
 * @param aeronDirectoryName the directory of a running Aeron media driver
 * @param clientId the holder's identity, random by default; see {@link #withClientId}
 * @param ingressEndpoints the sequencer nodes as {@code 0=host:port,1=host:port}, or null for no sequencer
 * @param egressChannel the channel for sequencer responses; its endpoint must be a local address
 * @param gatewayChannel {@code aeron:ipc}, {@code aeron:udp?endpoint=host:port|control=host:port} with the gateway's
 *     request and response addresses, or null for no gateway
 * @param times the call timeouts and reconnect delays
 * @param connectTimeoutNs how long to wait for a media driver, and how long a silent driver counts as alive, in
 *     nanoseconds
 * @param writer the settings of each writer
 * @param login the credentials for the sequencer and the gateway
 * @param idleStrategies creates the idle strategies of blocking calls
 * @param clientIdPolicy whether clients share {@code clientId}; {@link FencegateClient#clientId()} returns the ID in
 *     use
 * @param label the name under which operators see this client; see {@link #withLabel}
 */
public record ClientConfig(
        String aeronDirectoryName,
        long clientId,
        String ingressEndpoints,
        String egressChannel,
        String gatewayChannel,
        CallTimes times,
        long connectTimeoutNs,
        WriterConfig writer,
        Login login,
        Supplier<IdleStrategy> idleStrategies,
        ClientIdPolicy clientIdPolicy,
        String label) {
    /** The default egress channel: any free port on the loopback interface. */
    public static final String EGRESS_CHANNEL_DEFAULT = "aeron:udp?endpoint=localhost:0";

    /** The default call timeout, 10 seconds, in nanoseconds. */
    public static final long CALL_TIMEOUT_DEFAULT_NS = TimeUnit.SECONDS.toNanos(10);

    /** The default timeout of a call's first attempt, 1 second, in nanoseconds. */
    public static final long ATTEMPT_TIMEOUT_DEFAULT_NS = TimeUnit.SECONDS.toNanos(1);

    /** The default connect timeout, 5 seconds, in nanoseconds. */
    public static final long CONNECT_TIMEOUT_DEFAULT_NS = TimeUnit.SECONDS.toNanos(5);

    /** The default first reconnect delay, 50 milliseconds, in nanoseconds. */
    public static final long RECONNECT_FIRST_DEFAULT_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The default longest reconnect delay, 2 seconds, in nanoseconds. */
    public static final long RECONNECT_LONGEST_DEFAULT_NS = TimeUnit.SECONDS.toNanos(2);

    /** How blocking calls wait by default: they spin and yield briefly, then sleep. */
    public static final Supplier<IdleStrategy> IDLE_STRATEGIES_DEFAULT = ResponseIdleStrategy::new;

    /**
     * Creates settings with an explicit client ID and the default idle strategy.
     *
     * @param aeronDirectoryName the directory of a running Aeron media driver
     * @param clientId the holder's identity, random by default; see {@link #withClientId}
     * @param ingressEndpoints the sequencer nodes as {@code 0=host:port,1=host:port}, or null for no sequencer
     * @param egressChannel the channel for sequencer responses; its endpoint must be a local address
     * @param gatewayChannel {@code aeron:ipc}, {@code aeron:udp?endpoint=host:port|control=host:port} with the
     *     gateway's request and response addresses, or null for no gateway
     * @param times the call timeouts and reconnect delays
     * @param connectTimeoutNs how long to wait for a media driver, and how long a silent driver counts as alive, in
     *     nanoseconds
     * @param writer the settings of each writer
     * @param login the credentials for the sequencer and the gateway
     */
    public ClientConfig(
            final String aeronDirectoryName,
            final long clientId,
            final String ingressEndpoints,
            final String egressChannel,
            final String gatewayChannel,
            final CallTimes times,
            final long connectTimeoutNs,
            final WriterConfig writer,
            final Login login) {
        this(
                aeronDirectoryName,
                clientId,
                ingressEndpoints,
                egressChannel,
                gatewayChannel,
                times,
                connectTimeoutNs,
                writer,
                login,
                IDLE_STRATEGIES_DEFAULT,
                ClientIdPolicy.EXPLICIT,
                DefaultLabel.VALUE);
    }

    /**
     * Validates the settings.
     *
     * @param aeronDirectoryName the directory of a running Aeron media driver
     * @param clientId the holder's identity, random by default; see {@link #withClientId}
     * @param ingressEndpoints the sequencer nodes as {@code 0=host:port,1=host:port}, or null for no sequencer
     * @param egressChannel the channel for sequencer responses; its endpoint must be a local address
     * @param gatewayChannel {@code aeron:ipc}, {@code aeron:udp?endpoint=host:port|control=host:port} with the
     *     gateway's request and response addresses, or null for no gateway
     * @param times the call timeouts and reconnect delays
     * @param connectTimeoutNs how long to wait for a media driver, and how long a silent driver counts as alive, in
     *     nanoseconds
     * @param writer the settings of each writer
     * @param login the credentials for the sequencer and the gateway
     * @param idleStrategies creates the idle strategies of blocking calls
     * @param clientIdPolicy whether clients share {@code clientId}; {@link FencegateClient#clientId()} returns the ID
     *     in use
     * @param label the name under which operators see this client; see {@link #withLabel}
     * @throws IllegalArgumentException if the connect timeout is not positive or the label is invalid
     */
    public ClientConfig {
        Objects.requireNonNull(aeronDirectoryName, "aeronDirectoryName");
        Objects.requireNonNull(egressChannel, "egressChannel");
        Objects.requireNonNull(times, "times");
        Objects.requireNonNull(writer, "writer");
        Objects.requireNonNull(login, "login");
        Objects.requireNonNull(idleStrategies, "idleStrategies");
        Objects.requireNonNull(clientIdPolicy, "clientIdPolicy");
        if (!HolderIdentity.isLabel(label)) {
            throw new IllegalArgumentException(HolderIdentity.LABEL_RULE);
        }
        if (connectTimeoutNs <= 0) {
            throw new IllegalArgumentException(
                    "the connect timeout must be positive: connectTimeoutNs=" + connectTimeoutNs);
        }
    }

    /**
     * Creates default settings with no sequencer and no gateway. Each client gets its own random ID.
     *
     * @param aeronDirectoryName the directory of a running Aeron media driver
     * @return the settings
     */
    public static ClientConfig of(final String aeronDirectoryName) {
        final CallTimes times = new CallTimes(
                CALL_TIMEOUT_DEFAULT_NS,
                ATTEMPT_TIMEOUT_DEFAULT_NS,
                RECONNECT_FIRST_DEFAULT_NS,
                RECONNECT_LONGEST_DEFAULT_NS);
        return new ClientConfig(
                aeronDirectoryName,
                new SecureRandom().nextLong(),
                null,
                EGRESS_CHANNEL_DEFAULT,
                null,
                times,
                CONNECT_TIMEOUT_DEFAULT_NS,
                WriterConfig.DEFAULT,
                Login.NONE,
                IDLE_STRATEGIES_DEFAULT,
                ClientIdPolicy.unique(),
                DefaultLabel.VALUE);
    }

    /**
     * Makes every client with these settings act as the same holder. Use it only to continue with the tickets of a
     * process that has exited: a paused process and its successor must not share an ID.
     *
     * @param id the holder's client ID
     * @return a copy with the change
     */
    public ClientConfig withClientId(final long id) {
        return with(copy -> {
            copy.clientId = id;
            copy.clientIdPolicy = ClientIdPolicy.EXPLICIT;
        });
    }

    /**
     * Sets the name under which operators see this client in listings, events, denials and the journal. The default is
     * {@code host:pid}. Servers do not verify it, and it need not be unique.
     *
     * @param text at most 128 bytes of UTF-8 without control characters; empty for no label
     * @return a copy with the change
     * @throws IllegalArgumentException if the label is invalid
     */
    public ClientConfig withLabel(final String text) {
        return with(copy -> copy.label = text);
    }

    /**
     * Sets the sequencer's address.
     *
     * @param endpoints the ingress endpoints, as {@code 0=host:port,1=host:port}
     * @return a copy with the change
     */
    public ClientConfig withSequencer(final String endpoints) {
        return withSequencer(endpoints, egressChannel);
    }

    /**
     * Sets the sequencer's address and the channel for its responses.
     *
     * @param endpoints the ingress endpoints, as {@code 0=host:port,1=host:port}
     * @param channel the egress channel, with a local endpoint that the nodes can reach
     * @return a copy with the change
     */
    public ClientConfig withSequencer(final String endpoints, final String channel) {
        return with(copy -> {
            copy.ingressEndpoints = endpoints;
            copy.egressChannel = channel;
        });
    }

    /**
     * Sets the gateway's address. For a replicated gateway, give the UDP channels of all members, separated by commas:
     * the client finds the leader and follows it. For a partitioned system, give the gateways of all partitions in order,
     * separated by semicolons.
     *
     * @param channel the Aeron channel; see {@link #gatewayChannel()}
     * @return a copy with the change
     */
    public ClientConfig withGateway(final String channel) {
        return with(copy -> copy.gatewayChannel = channel);
    }

    /**
     * Sets the timeouts, in nanoseconds.
     *
     * @param callNs the limit for a blocking call, to which an acquire adds its wait; a pause of the whole process
     *     counts as at most one second
     * @param attemptNs the timeout of a call's first attempt; doubles with each retry
     * @param connectNs how long to wait for a media driver
     * @return a copy with the change
     * @throws IllegalArgumentException if a timeout is not positive, or {@code attemptNs} exceeds {@code callNs}
     */
    public ClientConfig withTimeouts(final long callNs, final long attemptNs, final long connectNs) {
        return with(new CallTimes(callNs, attemptNs, times.reconnectFirstNs(), times.reconnectLongestNs()), connectNs);
    }

    /**
     * Sets the reconnect backoff, in nanoseconds. Half of each delay is random jitter.
     *
     * @param firstNs the first delay; doubles with each failure
     * @param longestNs the longest delay
     * @return a copy with the change
     * @throws IllegalArgumentException if {@code firstNs} is not positive or exceeds {@code longestNs}
     */
    public ClientConfig withReconnect(final long firstNs, final long longestNs) {
        return with(
                new CallTimes(times.callTimeoutNs(), times.attemptTimeoutNs(), firstNs, longestNs), connectTimeoutNs);
    }

    private ClientConfig with(final CallTimes changed, final long connectNs) {
        return with(copy -> {
            copy.times = changed;
            copy.connectTimeoutNs = connectNs;
        });
    }

    private ClientConfig with(final Consumer<Copy> change) {
        final Copy copy = new Copy(this);
        change.accept(copy);
        return copy.build();
    }

    /**
     * Sets the writer settings.
     *
     * @param settings the settings of each writer
     * @return a copy with the change
     */
    public ClientConfig withWriter(final WriterConfig settings) {
        return with(copy -> copy.writer = settings);
    }

    /**
     * Sets the credentials for the sequencer and the gateway.
     *
     * @param name the principal's name
     * @param secret the secret, 12 to 1,024 bytes in UTF-8
     * @return a copy with the change
     * @throws IllegalArgumentException if the name or the secret's length is invalid
     */
    public ClientConfig withCredentials(final String name, final String secret) {
        return withLogin(Login.of(name, secret));
    }

    /**
     * Sets the login for the sequencer and the gateway.
     *
     * @param other the login, or {@link Login#NONE}
     * @return a copy with the change
     */
    public ClientConfig withLogin(final Login other) {
        return with(copy -> copy.login = other);
    }

    /**
     * Sets how blocking calls wait, for example {@code BusySpinIdleStrategy::new} on a dedicated core.
     *
     * @param strategies returns a new strategy each time it is called
     * @return a copy with the change
     */
    public ClientConfig withIdleStrategy(final Supplier<IdleStrategy> strategies) {
        return with(copy -> copy.idleStrategies = strategies);
    }

    /** {@return the timeout of a blocking call, in nanoseconds} */
    public long callTimeoutNs() {
        return times.callTimeoutNs();
    }

    /** {@return the timeout of a call's first attempt, in nanoseconds} */
    public long attemptTimeoutNs() {
        return times.attemptTimeoutNs();
    }

    /** Returns the sequencer's address and the client's identity. */
    LeaseCalls.Place leaseCallsContext(final ClientThread thread, final Consumer<Grant> renewed) {
        final long seed = new SecureRandom().nextLong();
        return new LeaseCalls.Place(clientId, ingressEndpoints, egressChannel, login, thread, seed, renewed, label);
    }

    /** A mutable copy of the settings, for the {@code with} methods. */
    private static final class Copy {
        private String aeronDirectoryName;
        private long clientId;
        private String ingressEndpoints;
        private String egressChannel;
        private String gatewayChannel;
        private CallTimes times;
        private long connectTimeoutNs;
        private WriterConfig writer;
        private Login login;
        private Supplier<IdleStrategy> idleStrategies;
        private ClientIdPolicy clientIdPolicy;
        private String label;

        Copy(final ClientConfig original) {
            aeronDirectoryName = original.aeronDirectoryName;
            clientId = original.clientId;
            ingressEndpoints = original.ingressEndpoints;
            egressChannel = original.egressChannel;
            gatewayChannel = original.gatewayChannel;
            times = original.times;
            connectTimeoutNs = original.connectTimeoutNs;
            writer = original.writer;
            login = original.login;
            idleStrategies = original.idleStrategies;
            clientIdPolicy = original.clientIdPolicy;
            label = original.label;
        }

        ClientConfig build() {
            return new ClientConfig(
                    aeronDirectoryName,
                    clientId,
                    ingressEndpoints,
                    egressChannel,
                    gatewayChannel,
                    times,
                    connectTimeoutNs,
                    writer,
                    login,
                    idleStrategies,
                    clientIdPolicy,
                    label);
        }
    }
}
