package io.fencegate.transport.trunk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Order, credit and memory of one stream. */
class StreamWindowTest {
    private final BufferPool pool = new BufferPool(1);
    private final StreamWindow sender = new StreamWindow(pool);
    private final StreamWindow receiver = new StreamWindow(pool);

    @Test
    void messagesWithinTheCreditArriveInOrderAndAnEmptyStreamHasNoBuffer() {
        final Random random = new Random(1);
        final Queue<byte[]> sent = new ArrayDeque<>();
        for (int step = 0; step < 20_000; step++) {
            if (sender.maySend() && (sent.isEmpty() || random.nextInt(5) < 3)) {
                final byte[] message = new byte[random.nextInt(1 << random.nextInt(17))];
                random.nextBytes(message);
                sender.onSent(message.length);
                assertTrue(receiver.tryAdd(new UnsafeBuffer(message), 0, message.length));
                sent.add(message);
            } else {
                assertArrayEquals(sent.remove(), receive());
            }
        }
        sent.forEach(message -> assertArrayEquals(message, receive()));
        assertFalse(pool.isExhausted());
    }

    @Test
    void aMessageOrACreditBeyondTheWindowIsRefused() {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[TrunkProtocol.WINDOW_LENGTH]);
        assertTrue(receiver.tryAdd(message, 0, message.capacity()));
        assertTrue(pool.isExhausted());
        assertFalse(receiver.tryAdd(message, 0, 1));

        sender.onSent(10);
        assertFalse(sender.tryCredit(15));
        assertFalse(sender.tryCredit(-1));
        assertTrue(sender.tryCredit(14));
    }

    private byte[] receive() {
        final byte[] message = new byte[receiver.firstLength()];
        receiver.buffer().getBytes(receiver.firstOffset(), message);
        receiver.removeFirst();
        if (sender.tryCredit(receiver.creditDue())) {
            receiver.onCreditSent();
        }
        return message;
    }
}
