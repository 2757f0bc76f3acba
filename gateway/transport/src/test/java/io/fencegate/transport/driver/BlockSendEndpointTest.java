package io.fencegate.transport.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.fencegate.testsupport.Await;
import io.fencegate.transport.driver.server.WakingReceiveEndpoint;
import io.fencegate.transport.wakeup.LocalDriver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages of all lengths, from a driver that sends blocks to one of Aeron's own or of a server. */
class BlockSendEndpointTest {
    private static final int MTU = Configuration.mtuLength();
    private static final int MESSAGES = 200;

    private final AtomicInteger longestBlock = new AtomicInteger();
    private final AtomicInteger longestDatagram = new AtomicInteger();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.01})
    void theNetworkSeesOnlyDatagramsOfTheMtu(final double lossRate) {
        final Random losses = new Random(1);
        transferTo(context("receiver")
                .receiveChannelEndpointSupplier((channel, dispatcher, status, concluded) ->
                        new ReceiveChannelEndpoint(channel, dispatcher, status, concluded) {
                            @Override
                            public InetSocketAddress receive(final ByteBuffer buffer) {
                                final InetSocketAddress source = super.receive(buffer);
                                longestDatagram.accumulateAndGet(buffer.position(), Math::max);
                                return source == null || losses.nextDouble() < lossRate ? null : source;
                            }
                        }));

        assertEquals(MTU, longestDatagram.get());
        assertTrue(longestBlock.get() > 10 * MTU, longestBlock::toString);
    }

    @Test
    void aServerTakesDatagramsThatTheKernelHasJoined() {
        final MediaDriver.Context receiver = context("receiver");
        WakingReceiveEndpoint.install(receiver, new LocalDriver(receiver.aeronDirectoryName()), 0);

        assertEquals(0, transferTo(receiver));
    }

    @Test
    void oneSendAndOneReadMoveSeveralDatagrams() throws IOException {
        try (DatagramChannel from = DatagramChannel.open();
                DatagramChannel to =
                        DatagramChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            final ByteBuffer received = ByteBuffer.allocate(2 * MTU);
            assertTrue(UdpOffload.trySegment(from, MTU));
            from.send(ByteBuffer.allocate(MTU + 1), to.getLocalAddress());
            to.receive(received);
            assertEquals(MTU, received.position());
            to.receive(received);

            assertTrue(UdpOffload.tryJoinReceived(to));
            from.send(ByteBuffer.allocate(MTU + 1), to.getLocalAddress());
            to.receive(received.clear());
            assertEquals(MTU + 1, received.position());
        }
    }

    /** Checks each message, and returns the receiver's count of invalid packets. */
    private long transferTo(final MediaDriver.Context receiver) {
        try (MediaDriver sendingDriver = MediaDriver.launch(sender());
                MediaDriver receivingDriver = MediaDriver.launch(receiver);
                Aeron from = Aeron.connect(new Aeron.Context().aeronDirectoryName(sendingDriver.aeronDirectoryName()));
                Aeron to =
                        Aeron.connect(new Aeron.Context().aeronDirectoryName(receivingDriver.aeronDirectoryName()))) {
            final Subscription input = to.addSubscription("aeron:udp?endpoint=127.0.0.1:0", 1);
            final Publication output = from.addExclusivePublication(
                    "aeron:udp?term-length=512k|endpoint=" + Await.value(input::resolvedEndpoint, input::toString), 1);
            final List<UnsafeBuffer> messages = randomMessages();
            final Queue<UnsafeBuffer> unsent = new ArrayDeque<>(messages);
            final List<Boolean> matches = new ArrayList<>();
            final FragmentAssembler assembler = new FragmentAssembler((buffer, offset, length, header) ->
                    matches.add(new UnsafeBuffer(buffer, offset, length).equals(messages.get(matches.size()))));
            Await.until(() -> {
                while (!unsent.isEmpty() && output.offer(unsent.element()) > 0) {
                    unsent.remove();
                }
                input.poll(assembler, Integer.MAX_VALUE);
                return matches.size() == MESSAGES;
            });
            assertFalse(matches.contains(false));
            assertEquals(MTU, input.imageAtIndex(0).mtuLength());
            return to.countersReader().getCounterValue(SystemCounterDescriptor.INVALID_PACKETS.id());
        }
    }

    private static List<UnsafeBuffer> randomMessages() {
        final Random random = new Random(1);
        final List<UnsafeBuffer> messages = new ArrayList<>();
        while (messages.size() < MESSAGES) {
            final byte[] bytes = new byte[1 + random.nextInt(random.nextBoolean() ? MTU : 64 * 1024)];
            random.nextBytes(bytes);
            messages.add(new UnsafeBuffer(bytes));
        }
        return messages;
    }

    private MediaDriver.Context sender() {
        return context("sender")
                .sendChannelEndpointSupplier(
                        (channel, status, concluded) -> new BlockSendEndpoint(channel, status, concluded) {
                            @Override
                            public int send(final ByteBuffer buffer, final InetSocketAddress address) {
                                longestBlock.accumulateAndGet(buffer.remaining(), Math::max);
                                return super.send(buffer, address);
                            }
                        });
    }

    private MediaDriver.Context context(final String name) {
        return new MediaDriver.Context()
                .aeronDirectoryName(directory.resolve(name).toString())
                .threadingMode(ThreadingMode.SHARED)
                .termBufferSparseFile(true)
                .dirDeleteOnShutdown(true);
    }
}
