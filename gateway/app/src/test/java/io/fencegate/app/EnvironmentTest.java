package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.Configuration;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.assembly.config.EnvironmentSettings;
import io.fencegate.assembly.config.Setting;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.testsupport.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings in environment variables. */
class EnvironmentTest {
    @TempDir
    private Path directory;

    @Test
    void everySettingHasAVariableOfItsOwn() {
        for (final Setting<?> setting : Settings.all()) {
            final String variable = EnvironmentSettings.variable(setting.name());
            final String value = directory.toString();

            assertTrue(variable.matches("[A-Z0-9_]+"), variable);
            assertEquals(
                    List.of(new Source("environment " + variable, Map.of(setting.name(), value))),
                    new EnvironmentSettings(Map.of(variable, value)).sources());
        }
    }

    @Test
    void aVariableOverridesTheFileButNotTheCommandLine() throws IOException {
        final Path file = Files.write(
                directory.resolve("file"),
                List.of("fences.capacity=1", "gateway.sessions=1", "client.label=a", "client.timeout=1s"));

        final InProcess printed = print(
                Map.of(
                        "FENCEGATE_FENCES_CAPACITY", "2",
                        "FENCEGATE_GATEWAY_SESSIONS", "2",
                        "FENCEGATE_CLIENT_LABEL", "\"\"",
                        "FENCEGATE_CLIENT_TIMEOUT", ""),
                "--config=" + file,
                "--set=gateway.sessions=3");

        final String out = printed.out().replaceAll(" +", " ");
        assertTrue(out.contains("fences.capacity=2 # environment FENCEGATE_FENCES_CAPACITY;"), out);
        assertTrue(out.contains("gateway.sessions=3 # --set;"), out);
        assertTrue(out.contains("client.label= # environment FENCEGATE_CLIENT_LABEL;"), out);
        assertTrue(out.contains("client.timeout=1s # file "), out);
    }

    @Test
    void anErrorNamesTheVariable() {
        final InProcess printed = print(Map.of("FENCEGATE_JOURNAL_DURABILITY", "disc"));

        assertEquals(2, printed.exitCode());
        assertTrue(
                printed.err().contains("journal.durability=disc (environment FENCEGATE_JOURNAL_DURABILITY): expected"),
                printed.err());
    }

    @Test
    void otherVariablesWithThePrefixChangeNothing() {
        final Map<String, String> others = Stream.of("""
                        URL JVM_ARGS CACHE TOKEN TICKET ALLOW_WORLD_READABLE_SECRETS CALLER_ENVIRONMENT_1 VERSION PORT
                        SERVICE_HOST PROXY_PORT PROXY_PORT_6379_TCP PROXY_PORT_6379_TCP_ADDR PROXY_SERVICE_PORT
                        PROXY_SERVICE_PORT_REDIS GATEWAY_SERVICE_HOST SEQUENCER_PORT_9000_UDP_PROTO AERON_PORT
                        """.strip().split("\\s+"))
                .collect(Collectors.toMap(
                        name -> "FENCEGATE_" + name, name -> "tcp://10.0.0.1:6379", (a, b) -> a, HashMap::new));
        others.put("FENCEGATE_PROFILE", "laptop");

        assertEquals(print(Map.of()), print(others));
    }

    @Test
    void aProbableMisspellingIsAWarning() {
        final InProcess printed = print(Map.of(
                "FENCEGATE_JORNAL_DURABILITY", "secret",
                "FENCEGATE_AERON_TERM_BUFER_LENGTH", "secret",
                "FENCEGATE_PROXY_PASSWORD", "secret",
                "FENCEGATE_RETAIN_LENGTH", "secret",
                "FENCEGATE_DURABILITY", "secret",
                "FENCEGATE_PARTITION", "secret",
                "FENCEGATE_DIR", "secret"));

        assertEquals(0, printed.exitCode(), printed.err());
        for (final String warning : List.of(
                "FENCEGATE_JORNAL_DURABILITY, did you mean FENCEGATE_JOURNAL_DURABILITY?",
                "FENCEGATE_AERON_TERM_BUFER_LENGTH, did you mean FENCEGATE_AERON_TERM_BUFFER_LENGTH?",
                "FENCEGATE_PROXY_PASSWORD; --print-config lists",
                "FENCEGATE_RETAIN_LENGTH, did you mean FENCEGATE_JOURNAL_RETAIN_LENGTH",
                "FENCEGATE_DURABILITY, did you mean FENCEGATE_JOURNAL_DURABILITY or FENCEGATE_SEQUENCER_DURABILITY?",
                "FENCEGATE_PARTITION, did you mean FENCEGATE_GATEWAY_PARTITION?",
                "FENCEGATE_DIR; pass --dir")) {
            assertTrue(printed.err().contains("names no setting: " + warning), printed.err());
        }
        assertFalse(printed.err().contains("secret"), printed.err());
    }

    @Test
    void initWarnsAsAServerDoes() {
        final InProcess init = InProcess.run(Map.of("FENCEGATE_DURABILITY", "disk"), "", "init", "--dir=" + directory);

        assertTrue(init.err().contains("names no setting: FENCEGATE_DURABILITY"), init.err());
    }

    @Test
    void theHostNameSelectsTheNode() {
        final InProcess refused = InProcess.run(
                Map.of("HOSTNAME", "seq-7", "FENCEGATE_SEQUENCER_MEMBERS", "a:9000,b:9000,c:9000"),
                "",
                "sequencer",
                "--node=hostname",
                "--dir=" + directory);

        assertEquals(2, refused.exitCode());
        assertTrue(refused.err().contains("hostname=seq-7 sequencer.members=a:9000,b:9000,c:9000"), refused.err());
    }

    @Test
    void aeronSeesAVariableThatItReadsOnlyOnceAndAChildProcessSeesNoSetting() throws Exception {
        final Map<String, String> variables = Map.of(
                "FENCEGATE_AERON_DIR",
                directory.toString(),
                "FENCEGATE_AERON_UNICAST_FLOW_CONTROL_STRATEGY",
                "chosen",
                "FENCEGATE_JOURNAL_DIRECTORY",
                directory.toString(),
                "FENCEGATE_JVM_ARGS",
                "kept");
        try (Spawned program = Spawned.startUnder(
                List.of(),
                Jvm.command(Jvm.CLASS_PATH, Program.class, List.of()),
                directory,
                variables,
                directory.toString())) {
            assertEquals("chosen ::kept", program.line(), program.err());
        }
    }

    private InProcess print(final Map<String, String> environment, final String... args) {
        return InProcess.run(
                environment,
                "",
                Stream.concat(Stream.of("up", "--print-config", "--dir=" + directory), Stream.of(args))
                        .toArray(String[]::new));
    }

    /** Reads the configuration, and prints what Aeron and a child process see of it. */
    static final class Program {
        private Program() {}

        public static void main(final String[] args) {
            InProcess.run(System.getenv(), "", "up", "--print-config", "--dir=" + args[0]);
            final String script = "echo $FENCEGATE_AERON_DIR:$FENCEGATE_JOURNAL_DIRECTORY:$FENCEGATE_JVM_ARGS; cat";
            try (ChildProcess child = ChildProcess.startCommand("sh", Path.of(args[0]), List.of("sh", "-c", script))) {
                System.out.println(Configuration.UNICAST_FLOW_CONTROL_STRATEGY + " " + child.await(60_000));
            }
        }
    }
}
