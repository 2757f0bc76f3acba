package io.fencegate.app.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.app.cli.CommandException;
import io.fencegate.app.process.ChildProcess;
import io.fencegate.app.stat.GatewayLeader;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.config.Source;
import io.fencegate.assembly.role.Creation;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the ledger of docs/develop/logs.md, unchanged, as three processes against the distribution with a replicated gateway. */
@Tag("system")
class LedgerIT {
    private static final int MEMBERS = 3;
    private static final int PORTS_PER_SERVER = 10;
    private static final long READY_TIMEOUT_MS = 180_000;
    private static final String QUICK_START = "-XX:TieredStopAtLevel=1";

    private final List<ChildProcess> servers = new ArrayList<>();
    private final List<Ledger> ledgers = new ArrayList<>();

    @TempDir
    private Path directory;

    private MediaDriver driver;
    private Path home;
    private String url;

    /** A process of the ledger, and the balances that it has printed. */
    private record Ledger(ChildProcess process, List<String> printed) {
        /** Returns whether it has printed more since the last call. */
        boolean poll() {
            final int before = printed.size();
            try {
                for (String line = process.poll(); line != null; line = process.poll()) {
                    printed.add(line);
                }
            } catch (final CommandException endOfOutput) {
                // The test checks why it has ended.
            }
            return printed.size() > before;
        }
    }

    @AfterEach
    void stop() {
        ledgers.forEach(ledger -> ledger.process.kill());
        servers.forEach(ChildProcess::kill);
        CloseHelper.close(driver);
    }

    @Test
    @Timeout(600)
    @Tag("full")
    void theBalanceIsRightOnEveryProcess() throws Exception {
        install();
        startServers();
        final List<Ledger> standbys = new ArrayList<>(List.of(startLedger(), startLedger(), startLedger()));

        final Ledger paused = awaitLeader(standbys);
        paused.process.suspend();
        final Ledger killed = awaitLeader(standbys);
        paused.process.resume();
        Await.slowlyUntil(() -> !paused.process.isAlive(), () -> "the paused leader to be refused");
        assertLostItsLock(paused);

        servers.get(gatewayLeader()).kill();
        final Path journal = directory.resolve("gateway/node" + gatewayLeader() + "/journal");
        killed.poll();
        // The first line may be for a transfer before the failover.
        final int lines = killed.printed.size() + 2;
        Await.slowlyUntil(
                () -> killed.poll() && killed.printed.size() >= lines || !killed.process.isAlive(),
                () -> "transfers after the failover");
        if (!killed.process.isAlive()) {
            assertLostItsLock(killed);
        }
        killed.process.kill();
        awaitLeader(standbys).process.kill();

        final long positionFilled = fillSegments();
        final int transfers = assertPrintedMatchesJournal(journal);
        run(fencegate("journal", "retain", journal.toString(), "--before", Long.toString(positionFilled)));
        assertEquals(Map.of(), balancesByToken(journal), "retention has left segments with transfers");

        final Ledger successor = awaitLeader(new ArrayList<>(List.of(startLedger())));
        assertEquals(balances(transfers + 1), successor.printed.get(0));
    }

    private void install() throws Exception {
        run(List.of("tar", "xzf", Packages.tarball().toString(), "-C", directory.toString()));
        home = directory.resolve(Packages.name());
        final String source = Packages.root()
                .resolve("docs/examples/src/main/java/Ledger.java")
                .toString();
        final String[] options = {"-proc:none", "-cp", Jvm.CLASS_PATH, "-d", directory.toString(), source};
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, options));
    }

    private void startServers() throws IOException {
        SealKeyFile.create(directory.resolve("seal.key"));
        final int port = PortFinder.inARow("localhost", (MEMBERS + 1) * PORTS_PER_SERVER);
        final String sequencer = "localhost:" + (port + MEMBERS * PORTS_PER_SERVER);
        final String members = IntStream.range(0, MEMBERS)
                .mapToObj(member -> "localhost:" + (port + member * PORTS_PER_SERVER))
                .collect(Collectors.joining(","));
        Files.write(
                directory.resolve("fencegate.properties"),
                List.of(
                        "seal.key.file=" + directory.resolve("seal.key"),
                        "memory.directory=" + Files.createDirectory(directory.resolve("memory")),
                        "sequencer.members=" + sequencer,
                        "gateway.members=" + members,
                        "gateway.warmup=0",
                        "journal.durability=replicated",
                        "journal.segment.length=1m"));
        for (int member = 0; member < MEMBERS; member++) {
            startServer("gateway", "--node=" + member, "--floor=0");
        }
        new Creation(directory).request();
        startServer("sequencer", "--node=0");
        driver = EmbeddedDriver.launch();
        url = "fencegate://" + sequencer + "?timeout=1m&gateway=" + members + "&aeron-dir="
                + driver.aeronDirectoryName();
        servers.forEach(server -> server.await(READY_TIMEOUT_MS));
    }

    private void startServer(final String... args) {
        final List<String> command = fencegate(args);
        command.addAll(
                List.of("--attached", "--dir=" + directory, "--config=" + directory.resolve("fencegate.properties")));
        servers.add(ChildProcess.startCommand("server" + servers.size(), directory, command));
    }

    private Ledger startLedger() {
        final List<String> command = List.of(
                "env",
                "FENCEGATE_URL=" + url,
                Jvm.JAVA,
                QUICK_START,
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "-cp",
                directory + ":" + home.resolve("lib/*"),
                "Ledger");
        final ChildProcess process = ChildProcess.startCommand("ledger" + ledgers.size(), directory, command);
        ledgers.add(new Ledger(process, new ArrayList<>()));
        return ledgers.get(ledgers.size() - 1);
    }

    /**
     * Waits until a standby has taken over and printed, and removes it from the list. On a busy machine a leader can lose
     * its short lease before it prints; it is then restarted, as a supervisor would.
     */
    private Ledger awaitLeader(final List<Ledger> standbys) {
        Await.slowlyUntil(
                () -> {
                    for (int i = 0; i < standbys.size(); i++) {
                        final Ledger standby = standbys.get(i);
                        if (standby.poll()) {
                            return true;
                        } else if (!standby.process.isAlive()) {
                            assertLostItsLock(standby);
                            standbys.set(i, startLedger());
                        }
                    }
                    return false;
                },
                () -> "a standby to take over");
        return standbys.remove(IntStream.range(0, standbys.size())
                .filter(i -> !standbys.get(i).printed.isEmpty())
                .findFirst()
                .orElseThrow());
    }

    private void assertLostItsLock(final Ledger ledger) throws IOException {
        final String log = Files.readString(directory.resolve(ledger.process.name() + ".log"));
        assertTrue(log.matches("(?s).*Exception in thread \"main\" \\S+\\.(LockLost|InDoubt)Exception.*"), log);
    }

    private int gatewayLeader() {
        final Configuration configuration =
                Configuration.of(Settings.all(), List.of(Source.file(directory.resolve("fencegate.properties"))));
        return Await.value(
                () -> GatewayLeader.find(configuration, directory).stream()
                        .filter(member -> servers.get(member).isAlive())
                        .boxed()
                        .findFirst()
                        .orElse(null),
                () -> "a gateway leader");
    }

    /** Writes several segments to another resource, and returns the last position. */
    private long fillSegments() throws InterruptedException {
        try (FencegateConnection gate = FencegateConnection.connect(url);
                HeldLock held = gate.lock("filler").acquire()) {
            for (int i = 0; i < 4; i++) {
                held.writeAtomic(Collections.nCopies(100, new byte[10_000]));
            }
            return held.write(new byte[1]).position();
        }
    }

    /**
     * Checks that each process has printed the balances after each transfer of its tenure, except perhaps the last.
     * Returns the number of transfers.
     */
    private int assertPrintedMatchesJournal(final Path journal) {
        ledgers.forEach(Ledger::poll);
        final List<List<String>> printed = ledgers.stream()
                .map(Ledger::printed)
                .filter(lines -> !lines.isEmpty())
                .collect(Collectors.toCollection(ArrayList::new));
        int transfers = 0;
        for (final List<String> tenure : balancesByToken(journal).values()) {
            assertTrue(
                    printed.remove(tenure)
                            || printed.remove(tenure.subList(0, tenure.size() - 1))
                            || tenure.size() == 1,
                    () -> "no process has printed " + tenure + ": " + printed);
            transfers += tenure.size();
        }
        assertEquals(List.of(), printed, "balances that no transfers in the journal explain");
        return transfers;
    }

    /** Returns the balances after each transfer in a journal's segments, by the token that wrote it. */
    private static Map<Long, List<String>> balancesByToken(final Path journal) {
        final List<Long> tokens = new ArrayList<>();
        try (JournalReader reader = JournalReader.open(journal)) {
            int count;
            do {
                count = reader.poll(
                        record -> {
                            if (record.kind() == RecordView.Kind.WRITE_ACCEPTED
                                    && reader.resource(record).equals("ledger")
                                    && record.batchIndex() == 1) {
                                tokens.add(record.token());
                            }
                        },
                        Integer.MAX_VALUE);
            } while (count > 0);
        }
        final Map<Long, List<String>> balances = new TreeMap<>();
        for (int i = 0; i < tokens.size(); i++) {
            balances.computeIfAbsent(tokens.get(i), token -> new ArrayList<>()).add(balances(i + 1));
        }
        return balances;
    }

    private static String balances(final int transfers) {
        return "{alice=" + -10 * transfers + ", bob=" + 10 * transfers + "}";
    }

    private List<String> fencegate(final String... args) {
        final Stream<String> launcher = Stream.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "FENCEGATE_CACHE=",
                "FENCEGATE_JVM_ARGS=" + QUICK_START,
                home.resolve("bin/fencegate").toString());
        return Stream.concat(launcher, Stream.of(args)).collect(Collectors.toCollection(ArrayList::new));
    }

    private void run(final List<String> command) throws Exception {
        final Tool tool = Tool.run(directory.resolve("tool.log"), command.toArray(String[]::new));
        assertEquals(0, tool.exitCode(), tool.printed());
    }
}
