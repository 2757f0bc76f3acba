package io.fencegate.transport.driver.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.LogBufferDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.fencegate.testsupport.Await;
import io.fencegate.testsupport.TestPorts;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Datagrams whose frames lie, sent into a session that somebody else has. */
class ValidatingReceiveEndpointTest {
    private static final int STREAM_ID = 7;
    private static final int SESSION_ID = 4711;

    @TempDir
    Path directory;

    private final UnsafeBuffer message = new UnsafeBuffer(new byte[3_000]);
    private MediaDriver driver;
    private Aeron aeron;
    private int port;
    private Subscription heard;
    private ExclusivePublication said;

    @BeforeEach
    void start() throws IOException {
        port = TestPorts.free();
        driver = MediaDriver.launch(ValidatingReceiveEndpoint.install(new MediaDriver.Context())
                .aeronDirectoryName(directory.resolve("aeron").toString())
                .threadingMode(ThreadingMode.SHARED)
                .termBufferSparseFile(true)
                .errorHandler(counted -> {})
                .dirDeleteOnStart(true));
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
        final String channel = "aeron:udp?term-length=64k|endpoint=127.0.0.1:" + port;
        heard = aeron.addSubscription(channel, STREAM_ID);
        said = aeron.addExclusivePublication(channel, STREAM_ID);
    }

    @AfterEach
    void stop() {
        aeron.close();
        driver.close();
    }

    @ParameterizedTest(name = "a frame of type {0} that says it has {1} bytes")
    @CsvSource({
        "1, 8",
        "1, 31",
        "1, 65",
        "1, 2147483647",
        "1, -1",
        "1, 0",
        "0, 8",
        "0, 2147483647",
        "0, 1073741824",
        "0, 64"
    })
    void aFrameThatLiesAboutItsLengthIsDropped(final int type, final int length) throws IOException {
        Await.until(() -> say(100));
        Await.until(() -> hear() == 1);
        final long position = said.position();
        final byte[] frame = new byte[64];
        new DataHeaderFlyweight(new UnsafeBuffer(frame))
                .sessionId(said.sessionId())
                .streamId(STREAM_ID)
                .termId(LogBufferDescriptor.computeTermIdFromPosition(
                        position, said.positionBitsToShift(), said.initialTermId()))
                .termOffset((int) position & said.termBufferLength() - 1)
                .frameLength(length)
                .headerType(type)
                .flags((short) 0xC0)
                .version(HeaderFlyweight.CURRENT_VERSION);
        try (DatagramSocket outside = new DatagramSocket()) {
            outside.send(new DatagramPacket(frame, frame.length, InetAddress.getLoopbackAddress(), port));
        }
        Await.until(() -> count(SystemCounterDescriptor.INVALID_PACKETS) == 1);
        Await.until(() -> say(100));
        Await.until(() -> hear() == 1);
        assertEquals(0, count(SystemCounterDescriptor.ERRORS));
    }

    /** Of a stream of his own, whose terms have 64 KiB. */
    @Test
    void paddingThatIsLongerThanTheTermIsDropped() throws IOException {
        try (DatagramSocket stranger = new DatagramSocket()) {
            tell(stranger, setup(1 << 30));
            Await.until(() -> count(SystemCounterDescriptor.INVALID_PACKETS) == 1);
            tell(stranger, setup(1 << 16));
            Await.until(() -> heard.imageBySessionId(SESSION_ID) != null);
            tell(stranger, padding(0, 1 << 30));
            Await.until(() -> count(SystemCounterDescriptor.INVALID_PACKETS) == 2);
            tell(stranger, padding(64, 1 << 16));
            Await.until(() -> count(SystemCounterDescriptor.INVALID_PACKETS) == 3);
            tell(stranger, padding(0, 1 << 16));
            Await.until(() -> {
                hear();
                return heard.imageBySessionId(SESSION_ID).position() == 1 << 16;
            });
        }
        Await.until(() -> say(100));
        Await.until(() -> hear() == 1);
    }

    @ParameterizedTest(name = "two frames at the offsets {0} and {1}")
    @CsvSource({"-32, 0", "8, 40", "0, 0", "0, 64"})
    void aFrameWithAFalseOffsetIsDropped(final int first, final int second) throws IOException {
        try (DatagramSocket stranger = new DatagramSocket()) {
            tell(stranger, setup(1 << 16));
            Await.until(() -> heard.imageBySessionId(SESSION_ID) != null);

            tell(stranger, emptyFramesAt(first, second));
            Await.until(() -> count(SystemCounterDescriptor.INVALID_PACKETS) == 1);

            tell(stranger, emptyFramesAt(0, 32));
            Await.until(() -> {
                hear();
                return heard.imageBySessionId(SESSION_ID).position() == 64;
            });
        }
    }

    private static byte[] emptyFramesAt(final int first, final int second) {
        final int length = DataHeaderFlyweight.HEADER_LENGTH;
        return ByteBuffer.allocate(2 * length)
                .put(padding(first, length))
                .put(padding(second, length))
                .array();
    }

    private void tell(final DatagramSocket stranger, final byte[] frame) throws IOException {
        stranger.send(new DatagramPacket(frame, frame.length, InetAddress.getLoopbackAddress(), port));
    }

    private static byte[] setup(final int termLength) {
        final byte[] frame = new byte[SetupFlyweight.HEADER_LENGTH];
        new SetupFlyweight(new UnsafeBuffer(frame))
                .sessionId(SESSION_ID)
                .streamId(STREAM_ID)
                .termLength(termLength)
                .mtuLength(1408)
                .frameLength(frame.length)
                .headerType(HeaderFlyweight.HDR_TYPE_SETUP)
                .version(HeaderFlyweight.CURRENT_VERSION);
        return frame;
    }

    private static byte[] padding(final int termOffset, final int length) {
        final byte[] frame = new byte[DataHeaderFlyweight.HEADER_LENGTH];
        new DataHeaderFlyweight(new UnsafeBuffer(frame))
                .sessionId(SESSION_ID)
                .streamId(STREAM_ID)
                .termOffset(termOffset)
                .frameLength(length)
                .headerType(HeaderFlyweight.HDR_TYPE_PAD)
                .flags((short) 0xC0)
                .version(HeaderFlyweight.CURRENT_VERSION);
        return frame;
    }

    /** Short and long messages, several frames a datagram, over the ends of terms, where padding is. */
    @Test
    void whatAeronSendsIsSound() {
        final MutableInteger told = new MutableInteger();
        final BufferClaim claim = new BufferClaim();
        for (int i = 0; i < 2_000; i++) {
            if (i % 10 == 0 && said.tryClaim(i % 3 * 50, claim) > 0) {
                claim.abort();
            }
            final int length = i * 37 % message.capacity();
            Await.until(() -> {
                told.value += hear();
                return say(length);
            });
        }
        Await.until(() -> {
            told.value += hear();
            return heard.imageAtIndex(0).position() == said.position();
        });
        assertEquals(0, count(SystemCounterDescriptor.INVALID_PACKETS));
    }

    private boolean say(final int length) {
        return said.offer(message, 0, length) > 0;
    }

    private int hear() {
        return heard.poll((buffer, offset, length, header) -> {}, 10);
    }

    private long count(final SystemCounterDescriptor counter) {
        return aeron.countersReader().getCounterValue(counter.id());
    }
}
