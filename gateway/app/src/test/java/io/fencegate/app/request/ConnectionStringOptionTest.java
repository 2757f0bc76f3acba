package io.fencegate.app.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.output.Terminal;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.client.connection.ConnectionString;
import io.fencegate.client.connection.address.GatewayAddress;
import io.fencegate.client.connection.address.LocalEndpoints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** How the CLI combines a connection string with its other settings. */
class ConnectionStringOptionTest {
    private static final String SECRET = "--set=cluster.secret.file=/cluster.secret";
    private static final String WITH_LOGIN = "fencegate://app:a-secret-of-the-app@a";

    @Test
    void flagsOverrideTheUrlWhichReplacesTheVariable() {
        final Configuration configuration =
                read("fencegate://a?reply=x", "--url=fencegate://b?gateway=g&timeout=1s", "--timeout=2s");
        assertEquals("0=b:13110", configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS));
        assertEquals("aeron:udp?endpoint=g:13140|control=g:13141", configuration.get(Settings.CLIENT_GATEWAY_CHANNEL));
        assertEquals(2_000, configuration.get(Settings.CLIENT_TIMEOUT));
        assertEquals(Configuration.DEFAULT_ORIGIN, configuration.origin(Settings.CLIENT_SEQUENCER_EGRESS));
    }

    @Test
    void theVariableAppliesUnlessADirectoryIsGiven(@TempDir final Path directory) throws IOException {
        new LocalEndpoints("/aeron", "0=localhost:1", "aeron:ipc").write(directory);
        assertEquals("0=a:13110", read("fencegate://a").get(Settings.CLIENT_SEQUENCER_ENDPOINTS));
        assertEquals(
                "0=localhost:1", read("fencegate://a", "--dir=" + directory).get(Settings.CLIENT_SEQUENCER_ENDPOINTS));
        assertEquals("aeron:ipc", read("fencegate:local?dir=" + directory).get(Settings.CLIENT_GATEWAY_CHANNEL));
        assertTrue(assertThrows(CommandException.class, () -> read("fencgate://a"))
                .getMessage()
                .contains("FENCEGATE_URL"));
    }

    @Test
    void theSettingsOfAClusterOverrideTheVariable() {
        final Configuration configuration = read(
                "fencegate://a?gateway=g&credentials=/app.login&timeout=1s", "--set=cluster.members=x,y,z", SECRET);
        assertReachesTheCluster(configuration);
        assertEquals("/cluster.secret", configuration.text(Settings.CLIENT_CREDENTIALS_FILE));
        assertEquals(1_000, configuration.get(Settings.CLIENT_TIMEOUT));
    }

    @Test
    void theSettingsOfAClusterOverrideALocalServer(@TempDir final Path directory) throws IOException {
        new LocalEndpoints("/aeron", "0=localhost:1", "aeron:ipc").write(directory);
        final Configuration configuration = read("fencegate:local?dir=" + directory, "--set=cluster.members=x,y,z");
        assertReachesTheCluster(configuration);
        assertEquals(Optional.empty(), configuration.get(Settings.CLIENT_AERON_DIRECTORY));
    }

    @Test
    void theServersOfTheVariableGetItsCredentialsFileAndNotTheOperatorsLogin() {
        final Configuration configuration = read("fencegate+tcp://a?credentials=/app.login", SECRET);
        assertEquals("/app.login", configuration.text(Settings.CLIENT_CREDENTIALS_FILE));
    }

    @Test
    void aProxyOfTheVariableIsNotSentTheOperatorsLoginByDefault() {
        final Caller caller = CommandLine.populateCommand(new Caller(), SECRET);
        final Configuration anonymous = read(caller, "fencegate+tcp://a");
        assertTrue(assertThrows(CommandException.class, () -> caller.options.login(anonymous))
                .getMessage()
                .contains("pass --credentials"));
        assertEquals(Optional.empty(), caller.options.login(read(caller, "fencegate+tcp://a?credentials=/app.login")));
        assertTrue(caller.options
                .login(read(caller, "fencegate+tcp://app:a-secret-of-the-app@a"))
                .isPresent());
    }

    @Test
    void theLoginInTheVariableYieldsOnlyToACredentialsFileOrToAWholeCluster() {
        assertTrue(usesLoginOfUrl());
        assertTrue(usesLoginOfUrl(SECRET));
        assertFalse(usesLoginOfUrl(SECRET, "--set=cluster.members=x,y,z"));
        assertFalse(usesLoginOfUrl("--set=client.credentials.file=/other.login"));
        assertFalse(usesLoginOfUrl("--credentials=/other.login"));
        assertTrue(usesLoginOfUrl("--url=" + WITH_LOGIN, SECRET, "--set=cluster.members=x,y,z"));
        assertFalse(usesLoginOfUrl("--url=" + WITH_LOGIN, "--credentials=/other.login"));
    }

    @Test
    void theUrlFlagOverridesTheSettingsOfACluster() {
        final Configuration configuration = read("fencegate://a", "--url=fencegate://b", "--set=cluster.members=x,y,z");
        assertEquals("0=b:13110", configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS));
    }

    @ParameterizedTest
    @CsvSource({
        "fencegate://a?gateway=auto&credentials=/app.login, true",
        WITH_LOGIN + "?gateway=auto, true",
        WITH_LOGIN + "?gateway=auto&signature=optional, false",
        WITH_LOGIN + "?gateway=g, true",
        WITH_LOGIN + "?gateway=g&signature=optional, false",
        WITH_LOGIN + "?gateway=none, true",
        WITH_LOGIN + ", true"
    })
    void aLoginRequiresASignature(final String url, final boolean isRequired) {
        assertEquals(isRequired, ConnectionString.parse(url).isSignatureRequired());
        assertEquals(isRequired, requiresSignature(url));
    }

    @Test
    void theDefaultSignatureCoversOtherLoginsAndYieldsToTheSetting() {
        assertTrue(requiresSignature("fencegate://a?gateway=auto", "--credentials=/app.login"));
        assertTrue(requiresSignature("fencegate://a?gateway=auto", SECRET));
        assertFalse(requiresSignature(
                "", "--url=" + WITH_LOGIN + "?gateway=auto", "--set=client.signature.required=false"));
    }

    @Test
    void gatewayNoneInTheUrlFlagOutranksTheSettings() {
        assertEquals(
                "",
                read("", "--url=fencegate://a?gateway=none", "--set=cluster.members=x")
                        .get(Settings.CLIENT_GATEWAY_CHANNEL));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "fencegate://a | --timeout=1s --set=client.label=x |",
                "fencegate://a | --url=fencegate+tls://p?ca=/c&ttl=5s | fencegate+tls://p?ca=/c&ttl=5s",
                "fencegate://a | --url=fencegate://b | fencegate://b:13110",
                "fencegate://a | --sequencer=0=b:1,1=c:2 | fencegate://b:1,c:2",
                WITH_LOGIN + "?gateway=none | --sequencer=0=b:1 | fencegate://app:a-secret-of-the-app@b:1?gateway=none",
                "fencegate+tcp://app:a-secret-of-the-app@p | --credentials=/a&b | fencegate+tcp://p?credentials=/a%26b",
                "fencegate+tcp://app:a-secret-of-the-app@p | --credentials=/dev/null"
                        + " | fencegate+tcp://app:a-secret-of-the-app@p",
                WITH_LOGIN + " | --sequencer=0=b:1 --set=client.signature.required=false"
                        + " | fencegate://app:a-secret-of-the-app@b:1?signature=optional",
                "fencegate+tls://p?ca=c&ttl=5s | --set=cluster.members=x " + SECRET
                        + " | fencegate://x:13110?ttl=5s&gateway=x:13140/13141&credentials=/cluster.secret"
            })
    void aProgramGetsTheUrlOfWhatTheOptionsSelect(final String variable, final String args, final String expected) {
        assertEquals(Optional.ofNullable(expected), urlForProgram(variable, args.split(" ")));
    }

    @Test
    void aProgramGetsTheDirectoryOfALocalServer(@TempDir final Path directory) throws IOException {
        new LocalEndpoints("/aeron", "0=localhost:1", "aeron:ipc").write(directory);
        assertEquals(Optional.of("fencegate:local?dir=" + directory), urlForProgram(WITH_LOGIN, "--dir=" + directory));
    }

    @Test
    void aProgramFindsTheFilesOfTheUrlFromAnyDirectory() {
        assertEquals(
                Optional.of("fencegate+tls://p?ca=" + Path.of("ca.crt").toAbsolutePath() + "&cert=/c&key=/k"),
                urlForProgram("", "--url=fencegate+tls://p?ca=ca.crt&cert=/c&key=/k"));
    }

    private static Optional<String> urlForProgram(final String variable, final String... args) {
        final Caller caller = CommandLine.populateCommand(new Caller(), args);
        return caller.options.urlForProgram(read(caller, variable), terminalWith(variable));
    }

    private static Terminal terminalWith(final String variable) {
        return new Terminal(System.in, System.out, System.err, Map.of(ConnectionString.VARIABLE, variable));
    }

    private static boolean requiresSignature(final String variable, final String... args) {
        return read(variable, args).get(Settings.CLIENT_SIGNATURE_REQUIRED);
    }

    private static void assertReachesTheCluster(final Configuration configuration) {
        assertEquals("0=x:13110,1=y:13110,2=z:13110", configuration.get(Settings.CLIENT_SEQUENCER_ENDPOINTS));
        assertEquals(
                GatewayAddress.toChannel("x:13140,y:13140,z:13140"),
                configuration.get(Settings.CLIENT_GATEWAY_CHANNEL));
    }

    private static boolean usesLoginOfUrl(final String... args) {
        final Caller caller = CommandLine.populateCommand(new Caller(), args);
        return caller.options.login(read(caller, WITH_LOGIN)).isPresent();
    }

    private static Configuration read(final String variable, final String... args) {
        return read(CommandLine.populateCommand(new Caller(), args), variable);
    }

    private static Configuration read(final Caller caller, final String variable) {
        final Properties before = (Properties) System.getProperties().clone();
        try {
            return caller.options.read(terminalWith(variable));
        } finally {
            System.setProperties(before);
        }
    }

    /** A command with nothing but the shared options. */
    private static final class Caller {
        @Mixin
        private ClientOptions options;
    }
}
