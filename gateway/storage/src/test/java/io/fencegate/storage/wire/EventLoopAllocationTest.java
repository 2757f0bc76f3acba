package io.fencegate.storage.wire;

import static io.fencegate.storage.wire.WireFixture.ALICE;
import static io.fencegate.storage.wire.WireFixture.T1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.management.ThreadMXBean;
import io.aeron.ExclusivePublication;
import io.aeron.logbuffer.FragmentHandler;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenEncoder;
import io.fencegate.codecs.wire.ReadByHandleEncoder;
import io.fencegate.codecs.wire.ReadEncoder;
import io.fencegate.codecs.wire.WriteEncoder;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import io.fencegate.storage.FenceLimits;
import io.fencegate.storage.eventloop.GatewayCounter;
import io.fencegate.storage.session.SessionLimits;
import io.fencegate.testsupport.Await;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After warm-up the line makes no garbage: counted on its own thread, with everything real. */
@Tag("system")
class EventLoopAllocationTest {
    private static final boolean IS_FULL = Boolean.getBoolean("tests.full");
    private static final int PENDING_MAX = 200;
    private static final int WRITES = IS_FULL ? 1_000_000 : 250_000;
    private static final int OTHERS = IS_FULL ? 30_000 : 10_000;
    private static final int OTHERS_OVER_UDP = 3_000;
    private static final int WARM_UP = IS_FULL ? 100_000 : 25_000;
    private static final int BATCHES = 50;
    private static final int ROUNDS = 30;
    private static final int NAMES = 5_000;
    private static final byte[] NAME = "orders/1".getBytes(StandardCharsets.UTF_8);
    private static final byte[] PAYLOAD = new byte[32];

    @TempDir
    Path directory;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[128]);
    private final WriteEncoder write = new WriteEncoder();
    private final OpenEncoder open = new OpenEncoder();
    private int answered;
    private final FragmentHandler onResponse = (buffer, offset, length, header) -> answered++;
    private DriverProcess driver;
    private WireFixture fixture;
    private WireClient client;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final byte[] otherName = "orders/names/0000".getBytes(StandardCharsets.UTF_8);
    private int name;
    private long sequence;
    private long token = T1;

    @AfterEach
    void stop() {
        CloseHelper.closeAll(client, fixture, driver);
    }

    @Test
    void onceWarmNoKindOfRequestLeavesGarbageOnTheLine() throws Exception {
        fixture = new WireFixture(directory);
        launch();
        requestsOfEveryKindLeaveNoGarbage(WRITES, OTHERS);
    }

    @Test
    void norDoesAnyOverUdpThroughADriverOfItsOwn() throws Exception {
        driver = DriverProcess.launch(directory.resolve("driver"));
        fixture = new WireFixture(directory, driver, driver.aeronDirectory());
        fixture.isUdp = true;
        launch();
        requestsOfEveryKindLeaveNoGarbage(OTHERS, OTHERS_OVER_UDP);
    }

    @Test
    void norDoBatchesOfSeveralPartsOrTrims() throws Exception {
        fixture = new WireFixture(directory);
        launch();
        final long line = lineThread();
        final List<byte[]> batch = Collections.nCopies(WireLimits.BATCH_COUNT_MAX, PAYLOAD);
        long garbage = -1;
        for (int round = 0; round < ROUNDS && garbage != 0; round++) {
            final long before = threads.getThreadAllocatedBytes(line);
            for (int i = 0; i < BATCHES; i++) {
                client.sendAppend(0, T1, sequence + 1, sequence, batch, batch.size() / 4);
                sequence += batch.size();
                assertEquals(Verdict.ACCEPTED, client.reply().verdict);
                assertEquals(Verdict.ACCEPTED, client.trim(0, T1, sequence, sequence).verdict);
            }
            garbage = threads.getThreadAllocatedBytes(line) - before;
        }
        assertEquals(0, garbage, "bytes allocated by " + BATCHES + " batches and trims");
    }

    private void requestsOfEveryKindLeaveNoGarbage(final int writes, final int others) {
        final long line = lineThread();
        encodeWrite();
        assertEquals(0, garbageOnceWarm(line, writes, this::nextWrite), "bytes allocated by " + writes + " writes");
        assertEquals(sequence, fixture.gateway.counters().responses(Verdict.ACCEPTED));

        // The last write again with another checksum: a refusal that is journaled, as far as the limit of the second
        // goes.
        final int refusedLength = nextWrite();
        write.sequence(--sequence).payloadCrc(7);
        assertEquals(
                0, garbageOnceWarm(line, others, () -> refusedLength), "bytes allocated by " + others + " refusals");

        final int readLength = encodeRead();
        assertEquals(0, garbageOnceWarm(line, others, () -> readLength), "bytes allocated by " + others + " reads");

        final int byHandleLength = encodeReadByHandle();
        assertEquals(
                0,
                garbageOnceWarm(line, others, () -> byHandleLength),
                "bytes allocated by " + others + " reads by handle");

        // Each raises the fence; who is overtaken on the way is told so.
        final int openLength = encodeOpen();
        assertEquals(
                0,
                garbageOnceWarm(line, others, () -> {
                    open.token(++token);
                    return openLength;
                }),
                "bytes allocated by " + others + " opens");
        // Others opened them before: this session does for the first time, each once.
        assertEquals(0, garbage(line, NAMES, this::nextName), "bytes allocated by a session that opens " + NAMES);
        final Set<Verdict> told = EnumSet.allOf(Verdict.class);
        told.removeIf(verdict -> fixture.gateway.counters().responses(verdict) == 0);
        assertEquals(
                EnumSet.of(
                        Verdict.ACCEPTED, Verdict.PAYLOAD_MISMATCH, Verdict.FOUND, Verdict.OPENED, Verdict.STALE_TOKEN),
                told);
    }

    private void launch() {
        // The line goes on in the next segment many times.
        fixture.segmentLength = (IS_FULL ? 16 : 4) << 20;
        fixture.limits = new SessionLimits(4, 256, 30_000_000_000L, 10_000_000_000L, 2);
        // So every name is held to a prefix.
        fixture.credentials = WireLogin.BOOK;
        fixture.fences = new FenceLimits(NAMES + 1, 1 << 20, PAYLOAD.length);
        fixture.launch();
        enter();
        assertEquals("Opened", client.open("orders/1", T1).name);
        exchange(NAMES, this::nextName);
        client.close();
        // Ending a session may allocate. Over UDP it happens seconds later, which must not be during a measurement.
        Await.until(() -> fixture.gateway.counters().get(GatewayCounter.SESSIONS) == 0);
        enter();
        assertEquals("Opened", client.open("orders/1", T1).name);
    }

    private void enter() {
        client = fixture.client(ALICE);
        assertEquals("LoginAccepted ACCEPTED", WireLogin.of(client, "bob", "bob"));
        assertEquals("Welcome", client.hello().name);
        client.sendIdentify("host-a:1");
    }

    private long garbageOnceWarm(final long line, final int count, final Request next) {
        final int warmUp = Math.min(WARM_UP, count);
        // Warm once a short round leaves nothing behind; the compiler decides when.
        for (int round = 0; round < ROUNDS; round++) {
            if (round > 1 && garbage(line, warmUp, next) == 0) {
                final long garbage = garbage(line, count, next);
                if (garbage == 0) {
                    return 0;
                }
            } else {
                exchange(warmUp, next);
            }
        }
        return garbage(line, count, next);
    }

    private long garbage(final long line, final int count, final Request next) {
        final long before = threads.getThreadAllocatedBytes(line);
        exchange(count, next);
        return threads.getThreadAllocatedBytes(line) - before;
    }

    private void exchange(final int count, final Request next) {
        final ExclusivePublication requests = client.requests;
        final long deadline = System.nanoTime() + 100_000_000_000L;
        answered = 0;
        int sent = 0;
        int length = next.next();
        while (answered < count) {
            if (sent < count && sent - answered < PENDING_MAX && requests.offer(message, 0, length) > 0) {
                sent++;
                length = sent < count ? next.next() : length;
            }
            if (client.answers.poll(onResponse, 64) == 0 && System.nanoTime() - deadline > 0) {
                throw new AssertionError("answered=" + answered + " sent=" + sent);
            }
        }
    }

    private void encodeWrite() {
        final int crc = new PayloadCrc().compute(new UnsafeBuffer(PAYLOAD), 0, PAYLOAD.length);
        write.wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .token(T1)
                .handle(0)
                .payloadCrc(crc & 0xFFFF_FFFFL)
                .putPayload(PAYLOAD, 0, PAYLOAD.length);
    }

    private int nextWrite() {
        write.sequence(++sequence);
        return 8 + WriteEncoder.BLOCK_LENGTH + 4 + PAYLOAD.length;
    }

    private int encodeRead() {
        final ReadEncoder read = new ReadEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder());
        read.correlationId(1).putResource(NAME, 0, NAME.length);
        return 8 + read.encodedLength();
    }

    private int encodeReadByHandle() {
        new ReadByHandleEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .correlationId(1)
                .handle(0);
        return 8 + ReadByHandleEncoder.BLOCK_LENGTH;
    }

    private int encodeOpen() {
        open.wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .correlationId(1)
                .clientId(ALICE)
                .putResource(NAME, 0, NAME.length);
        return 8 + open.encodedLength();
    }

    private int nextName() {
        open.wrapAndApplyHeader(message, 0, header)
                .correlationId(1)
                .clientId(ALICE)
                .token(++token);
        name++;
        int rest = name % NAMES;
        for (int i = otherName.length - 1; otherName[i] != '/'; i--) {
            otherName[i] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        open.putResource(otherName, 0, otherName.length);
        return 8 + open.encodedLength();
    }

    private static long lineThread() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> "gate-line".equals(thread.getName()))
                .findFirst()
                .orElseThrow()
                .threadId();
    }

    /** Puts the next request into the message. */
    private interface Request {
        int next();
    }
}
