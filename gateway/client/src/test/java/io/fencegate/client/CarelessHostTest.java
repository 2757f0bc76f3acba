package io.fencegate.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.driver.MediaDriver;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.ForeignWritesException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.lease.Lease;
import io.fencegate.client.lease.LeaseKeeper;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Token;
import io.fencegate.core.grant.Verdict;
import io.fencegate.testsupport.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host that interrupts its threads, throws in its listeners, and keeps writers that it has given up. */
@Tag("system")
class CarelessHostTest {
    @TempDir
    Path directory;

    private MediaDriver driver;
    private ScriptedGateway gateway;
    private FencegateClient client;

    @BeforeEach
    void start() {
        driver = TestDriver.launch(aeron());
        gateway = new ScriptedGateway(driver.aeronDirectoryName());
        client = FencegateClient.connect(TestDriver.config(aeron()));
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(client, gateway, driver);
    }

    @Test
    @Tag("full")
    void whatAListenerThrowsWithinAWriteEndsThatWriteAlone() {
        try (ScriptedSequencer sequencer = new ScriptedSequencer(directory)) {
            sequencer.law = templateId -> List.of();
            connectTo(sequencer);
            final FencedWriter writer = client.open(grant());
            final UnsupportedOperationException bug = new UnsupportedOperationException("of the host");
            client.keep(Told.expired(grant()), Told.throwing(bug));
            gateway.writesToDrop.set(1);
            assertSame(bug, assertThrows(RuntimeException.class, () -> writer.write(bytes("interrupted by a bug"))));
            final long sequenceLast = writer.reopen().sequenceLast();
            assertEquals(sequenceLast + 1, writer.write(bytes("after it")).sequence());
            assertEquals(sequenceLast + 1, gateway.records());
        }
    }

    @Test
    void anAnswerIsHeardBeforeAListenerThrows() {
        try (ScriptedSequencer sequencer = new ScriptedSequencer(directory)) {
            sequencer.law = templateId -> List.of();
            connectTo(sequencer);
            final FencedWriter writer = client.open(grant());
            final UnsupportedOperationException bug = new UnsupportedOperationException("of the host");
            final AtomicReference<LeaseKeeper> keeper = new AtomicReference<>();
            // Whenever the leases are looked at one is told, so the first time after the answer was taken in throws.
            keeper.set(client.keep(Told.expired(grant()), new Told() {
                @Override
                public void onUnconfirmed(final Lease lease) {
                    if (writer.sequenceAcknowledged() == 1) {
                        throw bug;
                    }
                    keeper.get().close();
                    keeper.set(client.keep(Told.expired(grant()), this));
                }
            }));
            assertEquals(1, writer.write(bytes("accepted")).sequence());
            assertSame(bug, assertThrows(RuntimeException.class, client::poll));
            assertEquals(2, writer.write(bytes("after it")).sequence());
        }
    }

    @Test
    void whatAListenerThrowsWithinAnOpenLeavesNoWriterBehind() {
        try (ScriptedSequencer sequencer = new ScriptedSequencer(directory)) {
            connectTo(sequencer);
            final AssertionError bug = new AssertionError("of the host");
            client.keep(Told.expired(grant()), Told.throwing(bug));
            assertSame(bug, assertThrows(AssertionError.class, () -> client.open(grant())));
            assertEquals(1, client.open(grant()).write(bytes("after it")).sequence());
        }
    }

    @Test
    void aPayloadThatIsNoneIsNotTaken() {
        final FencedWriter writer = client.open(grant());
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes("one"));
        assertThrows(IndexOutOfBoundsException.class, () -> writer.offer(buffer, 0, -1));
        assertThrows(IndexOutOfBoundsException.class, () -> writer.offer(buffer, 1, 3));
        assertEquals(0, writer.pending());
        client.poll();
        assertEquals(1, writer.write(buffer, 0, 3).sequence());
    }

    @Test
    void aPayloadThatDoesNotFitAShortLogIsNotTaken() {
        client.close();
        client = FencegateClient.connect(TestDriver.config(aeron()).withGateway("aeron:ipc?term-length=64k"));
        final FencedWriter writer = client.open(grant());
        assertEquals(
                Verdict.TOO_LARGE,
                assertThrows(RefusedException.class, () -> writer.write(new byte[10_000]))
                        .verdict());
        assertEquals(1, writer.write(new byte[writer.payloadLengthMax()]).sequence());
    }

    @Test
    void aReadThatWaitedForTheGatewayStillWaitsForItsAnswer() throws Exception {
        final long attemptMs = 2_000;
        gateway.close();
        client.close();
        client = FencegateClient.connect(TestDriver.config(aeron(), attemptMs, 60_000));
        final long absentUntilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(attemptMs);
        final CompletableFuture<ScriptedGateway> late = CompletableFuture.supplyAsync(() -> {
            Await.until(() -> System.nanoTime() - absentUntilNs > 0);
            return new ScriptedGateway(driver.aeronDirectoryName());
        });
        final RefusedException nothing = assertThrows(RefusedException.class, () -> client.read("orders"));
        gateway = late.get();
        assertEquals(Verdict.NO_RECORD, nothing.verdict());
        assertEquals(1, gateway.hellos.get());
    }

    @Test
    void aWriterThatStoppedDoesNotComeBackBesideAnotherOneWithItsTicket() {
        final FencedWriter first = client.open(grant());
        Thread.currentThread().interrupt();
        assertThrows(FencegateException.class, () -> first.write(bytes("one")));
        assertTrue(Thread.interrupted());
        final FencedWriter second = client.open(grant());
        assertThrows(IllegalStateException.class, first::reopen);
        assertEquals(2, second.write(bytes("two")).sequence());
        assertEquals(2, gateway.records());
        second.close();
        assertThrows(ForeignWritesException.class, first::reopen, "it did not write all that is there");
    }

    @Test
    void aReadThatWasGivenUpIsRefusedLateAndNothingElseHappens() {
        client.open(grant()).write(bytes("one"));
        gateway.readsToHold.set(1);
        final Thread reader = Thread.currentThread();
        final Thread impatient = new Thread(() -> {
            Await.until(() -> gateway.readsToHold.get() == 0);
            reader.interrupt();
        });
        impatient.start();
        assertThrows(NotReachableException.class, () -> client.read("nothing"));
        assertTrue(Thread.interrupted());
        assertArrayEquals(bytes("one"), client.read("orders").payload());
        assertArrayEquals(bytes("one"), client.read("orders").payload());
        assertEquals(1, gateway.hellos.get());
    }

    @Test
    void whoConnectsOnAnInterruptedThreadIsToldSo() {
        Thread.currentThread().interrupt();
        assertThrows(NotReachableException.class, () -> FencegateClient.connect(TestDriver.config(aeron())));
        assertTrue(Thread.interrupted());
    }

    private void connectTo(final ScriptedSequencer sequencer) {
        client.close();
        client = FencegateClient.connect(TestDriver.config(aeron()).withSequencer(sequencer.ingressEndpoints()));
    }

    private Path aeron() {
        return directory.resolve("aeron");
    }

    private Grant grant() {
        return new Grant("orders", Token.of(1, 5), client.clientId(), 20_000, 0);
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(UTF_8);
    }
}
