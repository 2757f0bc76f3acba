package io.fencegate.assembly.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.assembly.config.ClusterSecret;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.RecordingListener;
import io.fencegate.assembly.secret.NewLogin;
import io.fencegate.assembly.secret.PrivateFile;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.assembly.secret.StoredSealing;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.core.access.Principal;
import io.fencegate.core.grant.SealKey;
import io.fencegate.core.login.LoginVerifier;
import io.fencegate.transport.link.Link;
import io.fencegate.transport.link.Sealing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A host refuses a change from a secret file whose seal key is live, but whose operator's secret is retired. */
final class OperatorSecretTest {
    private static final String KEY = "11".repeat(SealKey.LENGTH);
    private static final LoginVerifier OLD =
            NewLogin.generate(new Principal(ClusterSecret.OPERATOR)).verifier();
    private static final LoginVerifier BOTH = OLD.rotatingTo("the newer secret".getBytes(StandardCharsets.UTF_8));
    private static final Map<String, LoginVerifier> STAGES = Map.of("old", OLD, "both", BOTH, "new", BOTH.newest());

    private final int port = PortFinder.inARow("127.0.0.1", 3);
    private final String host = "127.0.0.1:" + port;
    private final List<Request> handled = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    private ControlServer server;

    @BeforeEach
    void start() {
        final SealKeyFile file = write("host", "old");
        server = new ControlServer(
                "127.0.0.1",
                port,
                file::live,
                new ControlSealing(StoredSealing.fixed(file.live(), Sealing.State.SEALED), file),
                (request, message) -> {
                    handled.add(request);
                    return message;
                },
                () -> new byte[0],
                new RecordingListener());
    }

    @AfterEach
    void close() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"old, old", "old, both", "both, old", "both, new", "new, both", "new, new"})
    void oneSecretInCommonIsEnoughAsDuringARotation(final String ofHost, final String ofCaller) {
        write("host", ofHost);

        ControlClient.ofCommand(write("caller", ofCaller), "").call(host, Request.FOLLOW, Message.EMPTY);

        assertEquals(List.of(Request.FOLLOW), handled);
    }

    @Test
    void aRetiredSecretOrABareKeyTakesNoStep() {
        write("host", "new");
        PrivateFile.create(directory.resolve("key"), KEY + "\n");

        for (final SealKeyFile file : List.of(write("caller", "old"), new SealKeyFile(directory.resolve("key")))) {
            final ControlClient outdated = ControlClient.ofCommand(file, "");
            for (final Request step : EnumSet.complementOf(EnumSet.of(Request.STATE, Request.FINAL_STATES))) {
                final AssemblyException refused =
                        assertThrows(AssemblyException.class, () -> outdated.call(host, step, Message.EMPTY));
                assertEquals(FailureKind.INVALID, refused.kind());
            }
        }

        assertEquals(List.of(), handled);
    }

    @Test
    void aLinkForQueriesCarriesNoChange() throws IOException {
        try (Link link = new Link(StoredSealing.fixed(List.of(SealKey.parse(KEY)), Sealing.State.SEALED))) {
            link.connect(
                    new InetSocketAddress("127.0.0.1", port + Connection.PORT_OFFSET),
                    Connection.PURPOSE,
                    10_000,
                    10_000);
            link.out().writeUTF(Request.RETIRE_SEQUENCER.name());
            Message.EMPTY.write(link.out());

            boolean isDone = false;
            while (!isDone) {
                isDone = link.in().readBoolean();
            }
            assertTrue(Message.read(link.in()).text(Connection.ERROR).contains("the operator's secret"));
        }
        assertEquals(List.of(), handled);
    }

    private SealKeyFile write(final String name, final String stage) {
        PrivateFile.replace(
                directory.resolve(name),
                ClusterSecret.HEADER + "\n" + ClusterSecret.KEY.line(KEY)
                        + ClusterSecret.PRINCIPAL.line(
                                ClusterSecret.OPERATOR + ":" + STAGES.get(stage).format()));
        return new SealKeyFile(directory.resolve(name));
    }
}
