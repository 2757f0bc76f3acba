package io.fencegate.assembly.config;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.client.ClientConfig;
import io.fencegate.client.login.Login;
import io.fencegate.client.login.LoginFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Turns the {@code client.*} settings into the client library's, for commands and the proxy. Thread-safe. */
public final class ClientSettings {
    private ClientSettings() {}

    /** Fills an empty {@code client.sequencer.endpoints} from {@code sequencer.members}, unless tokens are external. */
    public static Configuration withMembersAsEndpoints(final Configuration configuration) {
        final List<String> members = configuration.get(Settings.SEQUENCER_MEMBERS);
        if (members.isEmpty()
                || !configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS).isEmpty()
                || configuration.get(Settings.TOKENS_ISSUER).isExternal()) {
            return configuration;
        }
        final String endpoints = IntStream.range(0, members.size())
                .mapToObj(node -> node + "=" + members.get(node))
                .collect(Collectors.joining(","));
        return configuration.with(
                Map.of(Settings.CLIENT_SEQUENCER_ENDPOINTS, endpoints), Settings.SEQUENCER_MEMBERS.name());
    }

    /** Returns the addresses, timeouts, label and idle strategy, without a login. It may wait for the name service. */
    public static ClientConfig of(final Configuration configuration, final String aeronDirectoryName) {
        final long timeoutNs = TimeUnit.MILLISECONDS.toNanos(configuration.get(Settings.CLIENT_TIMEOUT));
        ClientConfig config = ClientConfig.of(aeronDirectoryName)
                .withTimeouts(
                        timeoutNs,
                        Math.min(timeoutNs, ClientConfig.ATTEMPT_TIMEOUT_DEFAULT_NS),
                        Math.min(timeoutNs, ClientConfig.CONNECT_TIMEOUT_DEFAULT_NS))
                .withIdleStrategy(configuration.get(Settings.CLIENT_IDLE).strategies());
        final String label = configuration.get(Settings.CLIENT_LABEL);
        if (!label.isEmpty()) {
            config = config.withLabel(label);
        }
        final String sequencer = configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS);
        if (!sequencer.isEmpty()) {
            config = config.withSequencer(sequencer, Hosts.replyChannel(configuration));
        }
        final String gateway = configuration.get(Settings.CLIENT_GATEWAY_CHANNEL);
        return gateway.isEmpty() ? config : config.withGateway(gateway);
    }

    /**
     * Returns the login in {@code client.credentials.file}, or {@link Login#NONE} if that is not set.
     *
     * @throws AssemblyException INVALID if the file is unusable
     */
    public static Login login(final Configuration configuration) {
        final Optional<Path> file = configuration.get(Settings.CLIENT_CREDENTIALS_FILE);
        if (file.isEmpty()) {
            return Login.NONE;
        }
        try {
            final Optional<String> secret = ClusterSecret.read(file.get());
            final Login login = secret.isPresent()
                    ? operatorOf(secret.get(), file.get()).reloadingFrom(() -> operatorSecretIn(file.get()))
                    : LoginFile.read(file.get());
            return configuration.get(Settings.CLIENT_SIGNATURE_REQUIRED) ? login : login.acceptingUnsignedServers();
        } catch (final IllegalArgumentException noLogin) {
            throw new AssemblyException(FailureKind.INVALID, noLogin.getMessage());
        } catch (final IOException unreadable) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "cannot read the credentials: file=" + file.get() + " reason="
                            + unreadable.getClass().getSimpleName() + ": " + unreadable.getMessage());
        }
    }

    private static byte[] operatorSecretIn(final Path file) throws IOException {
        final String text = ClusterSecret.read(file)
                .orElseThrow(() -> new IOException("it is no longer a readable secret file: file=" + file));
        return operatorOf(text, file).secret();
    }

    private static Login operatorOf(final String secret, final Path file) {
        final List<String> lines = ClusterSecret.OPERATOR_LOGIN
                .of(secret)
                .lines()
                .filter(line -> line.startsWith(ClusterSecret.OPERATOR + ":"))
                .toList();
        if (lines.size() != 1) {
            throw new IllegalArgumentException("the secret file must have one line 'operator " + ClusterSecret.OPERATOR
                    + ":SECRET': file=" + file + " lines=" + lines.size());
        }
        return Login.of(ClusterSecret.OPERATOR, lines.get(0).substring(ClusterSecret.OPERATOR.length() + 1));
    }
}
