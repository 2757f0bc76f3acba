package io.fencegate.assembly.host;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.FakeStatusPort;
import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.control.ControlSealing;
import io.fencegate.assembly.control.ControlServer;
import io.fencegate.assembly.control.HostReports;
import io.fencegate.assembly.directory.GatewayDirectory;
import io.fencegate.assembly.plan.Plan;
import io.fencegate.assembly.plan.Preset;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.RecordingListener;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.secret.StoredSealing;
import io.fencegate.client.connection.address.StatusReport;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.grant.SealKey;
import io.fencegate.journal.Journal;
import io.fencegate.journal.JournalConfig;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecoveryHandler;
import io.fencegate.replica.MemberConfig;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a holder of a live key can keep a sealed host from starting, or stop it. The host has no {@code cluster.members}. */
final class ForgedReportTest {
    private static final String RESTORED_FLOOR = "4678546580925558826";

    /** Enough runs of the main thread's tasks to send a query and to read its response. */
    private static final int RUNS = 30;

    private final int port = PortFinder.inARow("127.0.0.1", 9);
    private final List<String> members =
            List.of("127.0.0.1:" + port, "127.0.0.1:" + (port + 3), "127.0.0.1:" + (port + 6));
    private final RecordingListener listener = new RecordingListener();
    private final Components components = new Components(() -> false, listener);

    @TempDir
    private Path directory;

    private SealKey key;
    private SealKeyFile own;
    private SealKeyFile other;
    private volatile Map<String, String> fields = Map.of();

    @BeforeEach
    void createHost() throws IOException {
        key = SealKeyFile.create(directory.resolve("own"));
        own = new SealKeyFile(directory.resolve("own"));
        other = new SealKeyFile(
                Files.copy(directory.resolve("own"), directory.resolve("other"), StandardCopyOption.COPY_ATTRIBUTES));
        final Path journal = MemberConfig.journalOf(GatewayDirectory.member(directory, 0));
        Journal.open(new JournalConfig(journal, 1 << 20, 0, 64 << 10), new NewJournal())
                .close();
    }

    @AfterEach
    void close() {
        components.close();
    }

    @ParameterizedTest
    @CsvSource({"floor, the cluster was restored", "restoring, is being restored", "sequencer, another order"})
    void aReportRefusesAStartOnlyWithAProof(final String field, final String reason) throws IOException {
        fields = Map.of(field, field.equals("floor") ? RESTORED_FLOOR : String.join(",", members.reversed()));
        serveStatusPort();
        assertDoesNotThrow(this::start);

        serveControlPort(other);

        final String refusal = assertThrows(RuntimeException.class, this::start).getMessage();
        assertTrue(refusal.contains(reason), refusal);
    }

    @Test
    void aRunningHostIsStoppedOnlyWithAProof() throws IOException {
        start();
        fields = Map.of("floor", RESTORED_FLOOR);
        serveStatusPort();
        assertDoesNotThrow(this::serve);

        serveControlPort(other);

        assertThrows(AssemblyException.class, this::serve);
    }

    @Test
    void aKeyThatThisHostHasRetiredProvesNothing() {
        own.append();
        own.retire(key.fingerprint());
        fields = Map.of("floor", RESTORED_FLOOR);
        serveControlPort(other);

        start();
        serve();

        assertTrue(
                listener.messages().toString().contains("has a different secret file"), listener.messages()::toString);
    }

    @Test
    void anOldHostLearnsOfARestoredClusterThatHasRetiredItsKey() {
        other.append();
        other.retire(key.fingerprint());
        fields = Map.of("floor", RESTORED_FLOOR);
        serveControlPort(other);

        assertThrows(AssemblyException.class, this::start);
    }

    private void start() {
        final Configuration settings = Configuration.of(Settings.all(), List.of())
                .with(
                        Map.of(
                                Settings.SEAL_KEY_FILE,
                                directory.resolve("own").toString(),
                                Settings.SEQUENCER_MEMBERS,
                                String.join(",", members)),
                        "test");
        final Plan plan = Plan.of(Preset.SERVER, settings, directory).withNode(0);
        HostChecks.run(new HostSetup(plan, List.of(), listener), HostReports.of(settings, directory), components);
    }

    private void serve() {
        IntStream.range(0, RUNS).forEach(_ -> components.runTasks());
    }

    /** A key's fingerprint is public. */
    private byte[] report() {
        final Map<String, String> process = new HashMap<>(fields);
        process.put("keys", HexFormat.of().toHexDigits(key.fingerprint()));
        return new StatusReport(process, List.of()).format().getBytes(StandardCharsets.US_ASCII);
    }

    private void serveStatusPort() throws IOException {
        FakeStatusPort.serve(port + 3, this::report, components);
    }

    private void serveControlPort(final SealKeyFile file) {
        components.add(new ControlServer(
                "127.0.0.1",
                port + 3,
                file::live,
                new ControlSealing(StoredSealing.fixed(file.live(), Sealing.State.SEALED), file),
                (_, message) -> message,
                this::report,
                listener));
    }

    private static final class NewJournal implements RecoveryHandler {
        @Override
        public void onRecovering() {
            throw new AssertionError("the journal is new");
        }

        @Override
        public void onResource(final FenceState resource) {
            onRecovering();
        }
    }
}
