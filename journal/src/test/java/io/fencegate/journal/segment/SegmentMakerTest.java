package io.fencegate.journal.segment;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.fencegate.codecs.JournalLimits;
import io.fencegate.journal.queue.SegmentHeader;
import io.fencegate.journal.queue.SegmentId;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import net.openhft.chronicle.bytes.BytesStore;
import net.openhft.chronicle.queue.ExcerptAppender;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Chronicle creates a queue's file and index before it copies the first document, so a collection may come first. */
class SegmentMakerTest {
    private static final SegmentId ID = new SegmentId(7, 2, 3);
    private static final int SALT = 0x5A17;

    /** Only compiled code drops a local variable after its last use. */
    private static final int CALLS_TO_COMPILE = 20_000;

    private final UnsafeBuffer encoded =
            new UnsafeBuffer(ByteBuffer.allocateDirect(JournalLimits.SEGMENT_HEADER_LENGTH));
    private final byte[] written = new byte[JournalLimits.SEGMENT_HEADER_LENGTH];

    @Test
    void theHeaderSurvivesAGarbageCollectionWhileItIsWritten() {
        final ExcerptAppender quick = appender(false);
        for (int call = 0; call < CALLS_TO_COMPILE; call++) {
            SegmentMaker.writeHeader(quick, ID, call);
        }

        SegmentMaker.writeHeader(appender(true), ID, SALT);

        final byte[] expected = new byte[written.length];
        SegmentHeader.encode(encoded, ID, SALT);
        encoded.getBytes(0, expected);
        assertArrayEquals(expected, written);
    }

    private ExcerptAppender appender(final boolean collectsFirst) {
        return (ExcerptAppender) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ExcerptAppender.class}, (proxy, method, arguments) -> {
                    if (collectsFirst) {
                        freeUnreachableBuffers();
                        overwriteFreedMemory();
                    }
                    final BytesStore<?, ?> document = (BytesStore<?, ?>) arguments[0];
                    for (int i = 0; i < written.length; i++) {
                        written[i] = document.readByte(i);
                    }
                    return null;
                });
    }

    /** One thread processes the references of each collection in turn, so the second round ends after the first. */
    private static void freeUnreachableBuffers() throws InterruptedException {
        final ReferenceQueue<Object> queue = new ReferenceQueue<>();
        for (int round = 0; round < 2; round++) {
            final Reference<Object> marker = new PhantomReference<>(new Object(), queue);
            System.gc();
            queue.remove();
            Reference.reachabilityFence(marker);
        }
    }

    /** A new buffer is zeroed. These outnumber the freed ones, with and without padding for alignment. */
    private static void overwriteFreedMemory() {
        for (int i = 0; i < 2 * CALLS_TO_COMPILE; i++) {
            ByteBuffer.allocateDirect(JournalLimits.SEGMENT_HEADER_LENGTH);
            ByteBuffer.allocateDirect(JournalLimits.SEGMENT_HEADER_LENGTH + Long.BYTES);
        }
    }
}
