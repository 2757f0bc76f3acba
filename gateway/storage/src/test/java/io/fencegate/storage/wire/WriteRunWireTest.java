package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.T1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fencegate.codecs.WireLimits;
import io.fencegate.storage.FenceLimits;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs of writes at a real gateway. */
@Tag("system")
class WriteRunWireTest {
    @TempDir
    Path directory;

    private WireFixture fixture;
    private WireClient alice;
    private int handle;

    @BeforeEach
    void launch() throws IOException {
        fixture = new WireFixture(directory);
        fixture.fences = new FenceLimits(8, 1024, WireLimits.PAYLOAD_LENGTH_MAX);
        fixture.launch();
        alice = fixture.welcomed(ALICE);
        handle = (int) alice.open("orders", T1).get("handle");
    }

    @AfterEach
    void stop() {
        alice.close();
        fixture.close();
    }

    @Test
    void writesShareAResponseOnceTheSessionAllowsIt() {
        alice.send(alice.encodeWriteRun(handle, T1, 1, 2, new byte[3]));
        assertEquals("WriteAccepted ACCEPTED", alice.reply().brief());
        final Reply second = alice.reply();

        alice.sendUseWriteRuns();
        alice.send(alice.encodeWriteRun(handle, T1, 3, 5, new byte[3]));
        final Reply run = alice.reply();
        assertEquals(5, run.get("count"));
        assertEquals(3, run.get("sequence"));
        assertEquals(T1, run.get("token"));
        assertEquals(handle, run.get("handle"));
        assertEquals(second.get("generation"), run.get("generation"));
        assertEquals(second.get("position") + 1, run.get("position"));
        assertEquals(run.get("position") + 4, alice.read("orders").get("position"));
    }

    @Test
    void eachWriteOfAFragmentedRunBeyondTheResponseLimitGetsOneResponse() {
        alice.send(alice.encodeWriteRun(handle, T1, 1, WireLimits.WRITE_RUN_COUNT_MAX, new byte[100]));
        for (int sequence = 1; sequence <= WireLimits.WRITE_RUN_COUNT_MAX; sequence++) {
            assertEquals(sequence, alice.reply().get("sequence"));
        }
        assertEquals(
                WireFixture.LIMITS.responsesPendingMax(), alice.read("orders").get("sequence"));
    }

    @Test
    void aRunIsMalformedAtAnyOtherLength() {
        final int whole = alice.encodeWriteRun(handle, T1, 1, 1, new byte[3]);
        for (int length = WireLimits.HEADER_LENGTH; length <= whole + 8; length++) {
            alice.send(length);
            assertEquals(
                    length == whole ? "WriteAccepted ACCEPTED" : "RequestRefused MALFORMED",
                    alice.reply().brief(),
                    "length=" + length);
        }
    }

    @Test
    void aRunWithoutWritesOrWithTooManyIsMalformed() {
        for (final int count : new int[] {0, WireLimits.WRITE_RUN_COUNT_MAX + 1}) {
            alice.send(alice.encodeWriteRun(handle, T1, 1, count, new byte[3]));
            assertEquals("RequestRefused MALFORMED", alice.reply().brief(), "count=" + count);
        }
    }
}
