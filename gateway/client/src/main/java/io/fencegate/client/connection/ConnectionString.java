package io.fencegate.client.connection;

import io.fencegate.client.connection.address.GatewayAddress;
import io.fencegate.client.connection.address.HostPort;
import io.fencegate.client.connection.address.Parameters;
import io.fencegate.client.connection.address.ProxyUrl;
import io.fencegate.client.login.Login;
import io.fencegate.client.relay.ProxyAddresses;
import io.fencegate.core.access.HolderIdentity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * A parsed connection string. Immutable; neither {@link #toString()} nor an error shows the secret.
 *
 * <pre>{@code
 * fencegate://[name:secret@]host[:port][,host[:port]...][?parameter=value&...]
 * fencegate://[name:secret@]?gateway=host[&parameter=value&...]
 * fencegate+tls://[name:secret@]proxy[:port][,proxy[:port]...][?parameter=value&...]
 * fencegate:local[?parameter=value&...]
 * }</pre>
 *
 * <p>The hosts are some or all of the sequencer's nodes; their default port is 13110. The second form has no sequencer,
 * for tokens from another lock service. The third connects through proxies, whose default port is 7379; {@code
 * fencegate+tcp://} does so without TLS. The last finds a {@code fencegate up} on this machine. Each accessor names the
 * parameter that it returns.
 */
public final class ConnectionString {
    /** The environment variable that holds the default connection string. */
    public static final String VARIABLE = "FENCEGATE_URL";

    /** The connection string of the {@code fencegate up} in the default state directory. */
    public static final String LOCAL = "fencegate:local";

    static final long TTL_MIN_MS = 50;

    private static final String SCHEME = "fencegate://";
    private static final int DEFAULT_PORT = 13_110;
    private static final long TIMEOUT_MIN_MS = 100;

    private final String redacted;
    private final boolean isLocal;
    private final String sequencer;
    private final ProxyAddresses proxies;
    private final Login login;
    private final Optional<String> gatewayParameter;
    private final Optional<String> gateway;
    private final Optional<String> reply;
    private final Optional<String> label;

    private final Optional<Duration> ttl;
    private final Optional<Duration> timeout;
    private final Optional<Path> directory;
    private final Optional<Path> aeronDirectory;
    private final Optional<Path> credentialsFile;
    private final Optional<String> signature;

    private ConnectionString(final String text) {
        final String[] parts = text.split("\\?", 2);
        isLocal = parts[0].equals(LOCAL);
        final String scheme = isLocal ? LOCAL : schemeOf(text);
        final Parameters parameters = new Parameters(parts.length == 1 ? "" : parts[1]);
        final int at = parts[0].lastIndexOf('@');
        login = at < 0 ? null : parseLogin(text.substring(scheme.length(), at));
        final String hosts = parts[0].substring(Math.max(scheme.length(), at + 1));
        proxies = ProxyUrl.parse(scheme, hosts, parameters);
        sequencer = !scheme.equals(SCHEME)
                        || hosts.isEmpty() && parameters.get("gateway").isPresent()
                ? null
                : parseNodes(hosts);
        redacted = at < 0 ? text : scheme + login.principal().name() + ":***" + text.substring(at);
        gatewayParameter = parameters.get("gateway");
        gateway = gatewayParameter.filter(given -> !given.matches("auto|none")).map(GatewayAddress::toChannel);
        require(
                gatewayParameter.isEmpty() || gateway.isPresent() || sequencer != null,
                "gateway=" + gatewayParameter.orElse("") + " needs the sequencer's hosts");
        reply = parameters.get("reply").map(address -> "aeron:udp?endpoint=" + HostPort.parse("reply", address, 0));
        label = parameters.get("label");

        ttl = parameters.duration("ttl", TTL_MIN_MS);
        timeout = parameters.duration("timeout", TIMEOUT_MIN_MS);
        directory = parameters.get("dir").map(Path::of);
        aeronDirectory = parameters.get("aeron-dir").map(Path::of);
        credentialsFile = parameters.get("credentials").map(Path::of);
        signature = parameters.get("signature");

        require(HolderIdentity.isLabel(label.orElse("")), HolderIdentity.LABEL_RULE);
        require(isLocal || directory.isEmpty(), "dir applies only to " + LOCAL);
        require(
                isLocal || aeronDirectory.isPresent() || !gateway.equals(Optional.of(GatewayAddress.IPC_CHANNEL)),
                "gateway=ipc needs aeron-dir, the directory of the gateway's media driver");
        require(login == null || credentialsFile.isEmpty(), "give either name:secret@ or credentials, not both");
        require(signature.orElse("optional").matches("required|optional"), "signature must be required or optional");
        require(
                !isSignatureRequired() || login != null || credentialsFile.isPresent(),
                "signature=required needs name:secret@ or credentials");
    }

    /**
     * Parses a connection string. It reads no file and resolves no name.
     *
     * @param text the connection string
     * @return the parsed form
     * @throws IllegalArgumentException if it is malformed, or a parameter is unknown, repeated or out of range
     */
    public static ConnectionString parse(final String text) {
        return parse(Objects.requireNonNull(text, "connection string"), "");
    }

    /**
     * Parses {@value #VARIABLE}.
     *
     * @param environment the environment variables
     * @return empty if the variable is unset or blank
     * @throws IllegalArgumentException if it is invalid
     */
    public static Optional<ConnectionString> fromEnvironment(final Map<String, String> environment) {
        return Optional.ofNullable(environment.get(VARIABLE))
                .filter(text -> !text.isBlank())
                .map(text -> parse(text, " in " + VARIABLE));
    }

    private static ConnectionString parse(final String text, final String origin) {
        try {
            return new ConnectionString(text.strip());
        } catch (final IllegalArgumentException invalid) {
            throw new IllegalArgumentException("Invalid connection string" + origin + ": " + invalid.getMessage());
        }
    }

    private static String schemeOf(final String text) {
        return Stream.of(SCHEME, ProxyUrl.TLS_SCHEME, ProxyUrl.TCP_SCHEME)
                .filter(text::startsWith)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("it must start with " + SCHEME + ", "
                        + ProxyUrl.TLS_SCHEME + ", " + ProxyUrl.TCP_SCHEME + " or " + LOCAL));
    }

    private static Login parseLogin(final String text) {
        final String[] parts = text.split(":", 2);
        require(parts.length == 2, "a login must be name:secret@");
        return Login.of(Parameters.decode("the name", parts[0]), Parameters.decode("the secret", parts[1]));
    }

    private static String parseNodes(final String text) {
        final Set<HostPort> seen = new HashSet<>();
        final StringJoiner endpoints = new StringJoiner(",");
        for (final String address : text.replaceFirst("/$", "").split(",", -1)) {
            final int number = seen.size();
            final HostPort node =
                    HostPort.parse("sequencer node " + number, Parameters.decode("a host", address), DEFAULT_PORT);
            require(seen.add(node), "sequencer node " + node + " is given twice");
            endpoints.add(number + "=" + node);
        }
        return endpoints.toString();
    }

    private static void require(final boolean condition, final String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    /** {@return the nodes as {@code 0=host:port,1=host:port}, or empty for {@value #LOCAL} and proxies} */
    public Optional<String> sequencerEndpoints() {
        return Optional.ofNullable(sequencer);
    }

    /**
     * {@return the Aeron channel for {@code gateway=host[:port][/responsePort]} or {@code gateway=ipc}, or the members'
     * channels for {@code gateway=a,b,c}; empty for {@code gateway=auto}, {@code gateway=none}
     * and without the parameter}
     */
    public Optional<String> gatewayChannel() {
        return gateway;
    }

    /** {@return the proxies with {@code ca}, {@code cert} and {@code key}, or empty for another scheme} Internal. */
    public Optional<ProxyAddresses> proxies() {
        return Optional.ofNullable(proxies);
    }

    /**
     * {@return whether the sequencer's hosts are asked for the gateways and partitions} They are with {@code
     * gateway=auto} and without the parameter, and are not with {@code gateway=none}.
     */
    public boolean isGatewayDiscovered() {
        return sequencer != null && gatewayParameter.orElse("auto").equals("auto");
    }

    /** {@return whether {@code gateway} is given} Without it, the deployment need not have a gateway. */
    public boolean hasGatewayParameter() {
        return gatewayParameter.isPresent();
    }

    /** {@return the Aeron channel for {@code reply=host[:port]}, where the sequencer sends its responses} */
    public Optional<String> replyChannel() {
        return reply;
    }

    /** {@return {@code label}, the name under which operators see this client} */
    public Optional<String> label() {
        return label;
    }

    /** {@return {@code ttl}, the default time to live of leases} */
    public Optional<Duration> ttl() {
        return ttl;
    }

    /** {@return {@code timeout}, the longest wait for a server's response} */
    public Optional<Duration> timeout() {
        return timeout;
    }

    /** {@return {@code dir}, the state directory of the local {@code fencegate up}} */
    public Optional<Path> directory() {
        return directory;
    }

    /** {@return {@code aeron-dir}, the directory of a running media driver to use} */
    public Optional<Path> aeronDirectory() {
        return aeronDirectory;
    }

    /** {@return the login given before the hosts} */
    public Optional<Login> login() {
        return Optional.ofNullable(login);
    }

    /** {@return {@code credentials}, a file that holds the login} */
    public Optional<Path> credentialsFile() {
        return credentialsFile;
    }

    /** {@return whether {@code signature} is given, so that its default does not apply} */
    public boolean hasSignatureParameter() {
        return signature.isPresent();
    }

    /**
     * {@return whether {@code signature=required} rejects servers that do not sign the login} That is the default with
     * a login, except for a {@linkplain #isLocal local} server.
     */
    public boolean isSignatureRequired() {
        return signature.map("required"::equals).orElse(!isLocal && (login != null || credentialsFile.isPresent()));
    }

    /** {@return whether this is {@value #LOCAL}, whose addresses come from a running {@code fencegate up}} */
    public boolean isLocal() {
        return isLocal;
    }

    @Override
    public String toString() {
        return redacted;
    }
}
