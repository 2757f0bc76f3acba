package io.fencegate.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code server} derives from two options, what it refuses, and what {@code doctor} says of it. */
class ServerSettingsTest {
    private static final String MEMBERS = "127.0.0.1,127.0.0.2:14000,127.0.0.3";

    @TempDir
    private Path directory;

    @Test
    void twoOptionsGiveSafeSettings() {
        final String out = run("server --members " + MEMBERS + " --secret s --node 1 --print-config")
                .out();

        for (final String line : List.of(
                "sequencer.members=127.0.0.1:13110,127.0.0.2:14000,127.0.0.3:13110 ",
                "gateway.members=127.0.0.1:13140,127.0.0.2:14030,127.0.0.3:13140 ",
                "journal.durability=replicated",
                "seal.key.file=s ",
                "sequencer.credentials.file=s ",
                "gateway.credentials.file=s ",
                "sequencer.operator=admin ",
                "proxy.login.required=true ",
                "metrics.listen=127.0.0.2:14001 ")) {
            assertTrue(out.contains("\n" + line), line);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server --node 1 --members ",
                "gateway --node 1 --set cluster.members=",
                "plan --members ",
                "doctor --members "
            })
    void theProfileServerPinsAMember(final String command) {
        // A command leaves its profile's Aeron settings in the system properties.
        final Properties before = (Properties) System.getProperties().clone();
        final String out =
                run(command + MEMBERS + " --profile server --print-config").out();
        System.setProperties(before);

        for (final String line :
                List.of("threads.mode=pinned ", "threads.cores= ", "driver.cores= ", "journal.segment.length=256m ")) {
            assertTrue(out.lines().anyMatch(printed -> printed.startsWith(line)), line);
        }
        assertTrue(out.lines().noneMatch(line -> line.matches("aeron.sender.idle.strategy=.*# profile.*")), out);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "server|pass --members",
                "server --members 127.0.0.1,127.0.0.2|expected 1, 3 or 5 hosts",
                "server --members 127.0.0.1,127.0.0.2,127.0.0.1:13110|given twice",
                "server --members " + MEMBERS + "|pass --node",
                "server --members " + MEMBERS + " --node 3|no such member",
                "server --members " + MEMBERS + " --node 0|pass --secret",
                "server --members " + MEMBERS + " --node 0 --set tokens.issuer=etcd|grants its own tokens",
                "server --members " + MEMBERS
                        + " --node 0 --set journal.durability=disk|does not apply to cluster.members",
                "server --members " + MEMBERS + " --set sequencer.members=127.0.0.1:1|remove one of the two",
                "server --members 127.0.0.1,198.51.100.1,198.51.100.2 --node 0|resolves to a loopback address",
                "server create --members " + MEMBERS + " --node 1|run this command on 127.0.0.1:13110"
            })
    void anUnfitCommandIsRefusedBeforeItWrites(final String args, final String reason) {
        final InProcess refused = run(args);

        assertEquals(2, refused.exitCode(), refused::err);
        assertTrue(refused.err().contains(reason), refused::err);
        assertFalse(Files.exists(directory.resolve("data")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sequencer",
                "sequencer --node 0 --set sequencer.members=127.0.0.1:13110",
                "gateway",
                "gateway --node 0 --set journal.durability=replicated"
                        + " --set gateway.members=127.0.0.1:13140,127.0.0.2:13140,127.0.0.3:13140"
            })
    void aSeparateRoleDoesNotStartWithoutASealKey(final String args) {
        final InProcess refused = InProcess.run(Map.of(), "", (args + " --dir " + directory).split(" "));

        assertEquals(2, refused.exitCode(), refused::err);
        assertTrue(refused.err().contains("seal.key.file is not set"), refused::err);
    }

    @Test
    void aSequencerBesideAGatewaysDataIsCreatedOnlyWithAGrantDelay() throws IOException {
        Files.createFile(Files.createDirectory(directory.resolve("data")).resolve("journal.begun"));
        final String create = "server create --members " + MEMBERS + " --node 0";

        final InProcess refused = run(create);
        assertTrue(refused.exitCode() == 1 && refused.err().contains("sequencer.grant.delay"), refused::err);
        assertEquals(0, run(create + " --set sequencer.grant.delay=1m").exitCode());
    }

    @Test
    void doctorWarnsOfWhatIsUnfitForProduction() {
        assertEquals(List.of("retention", "logins"), warnings(""));
        assertEquals(List.of("durability", "retention", "logins"), warnings(" --set journal.durability=process"));
        assertEquals(List.of("durability", "retention", "logins"), warnings(" --set sequencer.durability=process"));
        assertEquals(List.of("retention", "seal-key", "logins"), warnings(" --set sequencer.members=127.0.0.1:13110"));
        final String secret = directory.resolve("secret").toString();
        final String cluster = " --members " + MEMBERS + " --secret " + secret;
        assertEquals(List.of("retention", "seal-key"), warnings(cluster));
        assertEquals(0, InProcess.run("server", "secret", secret).exitCode());
        assertEquals(List.of("retention"), warnings(cluster));
        assertEquals(List.of(), warnings(cluster + " --set journal.retain.length=1g"));
    }

    @Test
    void doctorSizesTheDiskWithTheReserveAndBothRaftLogs() {
        final String out = run("doctor").out().replaceAll("\\s+", " ");

        for (final String part :
                List.of("1.2 times", "journal.free.floor", "gateway.log.budget", "sequencer.log.budget")) {
            assertTrue(out.contains(part), out);
        }
    }

    private List<String> warnings(final String options) {
        final InProcess doctor = run("doctor" + options);
        assertEquals(0, doctor.exitCode(), doctor::out);
        return Stream.of("durability", "retention", "seal-key", "logins")
                .filter(check -> doctor.out().contains("WARN  " + check))
                .toList();
    }

    private InProcess run(final String args) {
        return InProcess.run((args + " --dir " + directory.resolve("data")).split(" "));
    }
}
