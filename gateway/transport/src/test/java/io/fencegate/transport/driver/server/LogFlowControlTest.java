package io.fencegate.transport.driver.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.protocol.StatusMessageFlyweight;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader with a fast and a slow follower. */
class LogFlowControlTest {
    private static final int TERM_BITS = 20;
    private static final int WINDOW = 512 * 1024;
    private static final int STEP = 128 * 1024;
    private static final int FAST = 1;
    private static final int SLOW = 2;

    private final LogFlowControl control = new LogFlowControl();
    private long nowNs;
    private long limit;

    @BeforeEach
    void connect() {
        report(FAST, 0);
        report(SLOW, 0);
    }

    @Test
    void aFollowerThatLagsBrieflyIsNeverOverrun() {
        for (long position = 0; position < 100L * STEP; position += STEP) {
            report(FAST, position + STEP);
            sendFor(20);
            assertEquals(position + WINDOW, limit);
            report(SLOW, position + STEP);
            sendFor(30);
        }
    }

    @Test
    void aFollowerThatKeepsTheSenderWaitingIsLeftBehind() {
        for (long position = 0; position < 2L * STEP; position += STEP) {
            report(SLOW, position);
            report(FAST, position + STEP);
            sendFor(150);
        }
        assertEquals(2 * STEP + WINDOW, limit);

        sendFor(300);
        report(FAST, 3 * STEP);
        assertEquals(3 * STEP + WINDOW, limit);
    }

    /** A log keeps the MTU with which it was created, whatever the leader's setting is now. */
    @Test
    void aStuckFollowerIsLeftBehindIfAJumboFrameDoesNotFitTheRestOfTheWindow() {
        final long senderPosition = WINDOW - 8000;
        report(FAST, STEP);
        for (int i = 0; i < 10; i++) {
            report(SLOW, 0);
            nowNs += LogFlowControl.WAIT_MAX_NS / 5;
            limit = control.onIdle(nowNs, limit, senderPosition, false);
        }
        assertEquals(STEP + WINDOW, limit);
    }

    @Test
    void aSilentFollowerIsNotAwaited() {
        nowNs += LogFlowControl.SILENCE_NS;
        report(FAST, STEP);
        assertEquals(STEP + WINDOW, limit);
    }

    private void report(final long follower, final long position) {
        final StatusMessageFlyweight status = new StatusMessageFlyweight(
                        ByteBuffer.allocate(StatusMessageFlyweight.HEADER_LENGTH))
                .receiverId(follower)
                .consumptionTermId((int) (position >> TERM_BITS))
                .consumptionTermOffset((int) (position % (1 << TERM_BITS)))
                .receiverWindowLength(WINDOW);
        limit = control.onStatusMessage(status, null, limit, 0, TERM_BITS, nowNs);
    }

    /** The sender always has more than the limit allows. */
    private void sendFor(final int milliseconds) {
        for (int i = 0; i < milliseconds; i++) {
            nowNs += TimeUnit.MILLISECONDS.toNanos(1);
            limit = control.onIdle(nowNs, limit, limit, false);
        }
    }
}
