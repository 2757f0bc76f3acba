package io.fencegate.storage.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.core.grant.SealKey;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Token;
import io.fencegate.storage.GatewayErrors;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.testsupport.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway whose keys are replaced while it serves. */
@Tag("system")
class KeysTest {
    private static final SealKey ONE = SealKey.parse("000102030405060708090a0b0c0d0e0f");
    private static final SealKey TWO = SealKey.parse("101112131415161718191a1b1c1d1e1f");
    private static final SealKey THREE = SealKey.parse("202122232425262728292a2b2c2d2e2f");
    private static final UnsafeBuffer NAME = new UnsafeBuffer("orders".getBytes(StandardCharsets.UTF_8));

    @TempDir
    private Path directory;

    private WireFixture fixture;
    private volatile List<SealKey> file = List.of(ONE);
    private volatile String failure;
    private final AtomicInteger reads = new AtomicInteger();
    private int serial;

    @BeforeEach
    void launch() throws IOException {
        fixture = new WireFixture(directory);
        fixture.keys = this::read;
        fixture.launch();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void everyKeyOfTheFileIsTakenWithinASecondAndNoOther() {
        try (WireClient alice = fixture.welcomed(WireFixture.ALICE)) {
            assertEquals("Opened OPENED", open(alice, ONE));
            assertEquals("OpenRefused BAD_SEAL", open(alice, TWO));

            file = List.of(ONE, TWO, THREE);
            Await.until(() -> open(alice, TWO).equals("Opened OPENED"));
            assertEquals("Opened OPENED", open(alice, ONE));
            assertEquals("Opened OPENED", open(alice, THREE));

            file = List.of(TWO);
            Await.until(() -> !alice.answers.isConnected(), () -> "the writer of a retired key loses its session");
        }
        try (WireClient alice = fixture.welcomed(WireFixture.ALICE)) {
            assertEquals("OpenRefused BAD_SEAL", open(alice, ONE));
            assertEquals("OpenRefused BAD_SEAL", open(alice, THREE));
            assertEquals("Opened OPENED", open(alice, TWO));
            assertEquals(
                    "WriteAccepted ACCEPTED",
                    alice.write(0, Token.of(1, serial), 1, "under the fence").brief());
        }
    }

    /** So that the sequencer, which knows the older key longer, can check the proof. */
    @Test
    void theOldestKeyOfTheFileProves() {
        file = List.of(ONE, TWO);
        try (WireClient alice = fixture.welcomed(WireFixture.ALICE)) {
            Await.until(() -> open(alice, TWO).equals("Opened OPENED"));
            final long token = Token.of(1, serial);

            alice.sendOpen("orders", token - 1, Sealer.of(TWO).seal(token - 1, WireFixture.ALICE, NAME, 0, 6));

            final Reply refused = alice.reply();
            assertEquals("OpenRefused STALE_TOKEN", refused.brief());
            assertEquals(Sealer.of(ONE).proof(token, WireFixture.ALICE, NAME, 0, 6), refused.get("proof"));
        }
    }

    @Test
    void whileTheFileCanNotBeReadTheKeysBeforeServe() throws IOException {
        try (WireClient alice = fixture.welcomed(WireFixture.ALICE)) {
            failure = "others may read it";
            file = List.of(ONE, TWO);
            Await.until(() -> fixture.gateway.counters().get(GatewayCounter.KEY_FAILURES) > 1);
            assertEquals("OpenRefused BAD_SEAL", open(alice, TWO));
            assertEquals("Opened OPENED", open(alice, ONE));
            final List<String> errors = new ArrayList<>();
            GatewayErrors.read(
                    Path.of(fixture.config().aeronDirectory()),
                    (count, first, last, error) ->
                            errors.add(error.lines().findFirst().orElse("")));
            assertEquals(List.of("java.lang.IllegalStateException: others may read it"), errors, "told once");

            failure = null;
            Await.until(() -> open(alice, TWO).equals("Opened OPENED"));
        }
    }

    @Test
    void aFileThatHoldsNoKeyIsNoReasonToTrustEverybody() {
        try (WireClient alice = fixture.welcomed(WireFixture.ALICE)) {
            file = List.of();
            final int before = reads.get();
            Await.until(() -> reads.get() > before && fixture.gateway.counters().get(GatewayCounter.KEY_FAILURES) > 0);
            assertEquals("OpenRefused BAD_SEAL", open(alice, TWO));
            assertEquals("Opened OPENED", open(alice, ONE));
        }
    }

    private List<SealKey> read() {
        reads.incrementAndGet();
        if (failure != null) {
            throw new IllegalStateException(failure);
        }
        return file;
    }

    /** Opens with a token that no open had before. */
    private String open(final WireClient client, final SealKey key) {
        final long token = Token.of(1, ++serial);
        client.sendOpen("orders", token, Sealer.of(key).seal(token, WireFixture.ALICE, NAME, 0, 6));
        return client.reply().brief();
    }
}
