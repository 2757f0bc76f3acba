package io.fencegate.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.EmbeddedDriver;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLock;
import io.fencegate.client.error.FencegateException;
import io.fencegate.core.grant.Issuer;
import io.fencegate.testsupport.Jvm;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Isolation and clean-up of the kit, and the message for a missing JVM flag. */
class EmbeddedFencegateTest {

    @Test
    void instancesAreIndependentAndLeaveNoFiles() throws Exception {
        final CompletableFuture<EmbeddedFencegate> starting = CompletableFuture.supplyAsync(EmbeddedFencegate::start);
        final Path directory;
        try (EmbeddedFencegate first = EmbeddedFencegate.start();
                EmbeddedFencegate second = starting.get()) {
            directory = first.journalDirectory().getParent();
            assertTrue(first.connect().lock("same").tryLock());
            assertThrows(IllegalStateException.class, first::stopGatewayLeader);
            assertThrows(IllegalStateException.class, () -> second.expireLease("same"));
            assertTrue(second.connect().lock("same").tryLock());
        }
        assertFalse(Files.exists(directory));
        assertThrows(IllegalStateException.class, starting.get()::connect);
    }

    @Test
    @Tag("system")
    void anInterruptedThreadRestartsTheServers() throws Exception {
        try (EmbeddedFencegate kit = EmbeddedFencegate.start();
                FencegateConnection gate = FencegateConnection.connect(kit.url() + "&timeout=60s");
                HeldLock held = gate.lock("orders", Duration.ofHours(1)).acquire()) {
            held.write(new byte[1]);

            Thread.currentThread().interrupt();
            kit.stopGateway();
            kit.startGateway();
            kit.restartSequencer();

            assertTrue(Thread.interrupted());
            assertEquals(2, held.write(new byte[1]).sequence());
        }
    }

    @Test
    @Tag("system")
    void aGatewayForExternalTokensHasNoSequencerToRestart() {
        try (EmbeddedFencegate kit = EmbeddedFencegate.startExternal(Issuer.Kind.ETCD)) {
            assertThrows(IllegalStateException.class, kit::restartSequencer);
        }
    }

    @Test
    @Tag("system")
    void aLeaseThatExpiresDuringAGatewayOutageIsFencedAtItsEnd() throws Exception {
        try (EmbeddedFencegate kit = EmbeddedFencegate.start();
                FencegateConnection gate = FencegateConnection.connect(kit.url() + "&timeout=60s");
                HeldLock held = gate.lock("orders", Duration.ofHours(1)).acquire()) {
            kit.stopGateway();
            kit.expireLease("orders");
            kit.startGateway();

            assertThrows(FencegateException.class, () -> held.write(new byte[1]));
            assertTrue(gate.read("orders").isEmpty());
        }
    }

    @Test
    @Tag("system")
    void anInterruptedThreadStartsAnInstance() {
        Thread.currentThread().interrupt();
        try (EmbeddedFencegate kit = EmbeddedFencegate.start()) {
            assertTrue(Thread.interrupted());
            assertTrue(kit.connect().read("orders").isEmpty());
        }
    }

    @Test
    void everyEntryPointNamesAMissingFlag() throws Exception {
        final Process process = new ProcessBuilder(Jvm.JAVA, "-cp", Jvm.CLASS_PATH, WithoutFlag.class.getName())
                .redirectErrorStream(true)
                .start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        assertEquals(
                4,
                output.lines()
                        .filter(line -> line.contains("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED"))
                        .count(),
                output);
    }

    /** Runs in a JVM without flags. */
    static final class WithoutFlag {
        private WithoutFlag() {}

        public static void main(final String[] args) {
            final List<Executable> entryPoints = List.of(
                    EmbeddedFencegate::start,
                    EmbeddedDriver::launch,
                    () -> FencegateConnection.connect("fencegate://app:twelve-bytes-long@localhost"),
                    () -> FencegateClient.connect(
                            ClientConfig.of("unused").withCredentials("app", "twelve-bytes-long")));
            for (final Executable entryPoint : entryPoints) {
                System.out.println(
                        assertThrows(IllegalStateException.class, entryPoint).getMessage());
            }
        }
    }
}
