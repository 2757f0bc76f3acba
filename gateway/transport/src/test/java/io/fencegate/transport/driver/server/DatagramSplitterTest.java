package io.fencegate.transport.driver.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Datagrams as the kernel joins them. */
class DatagramSplitterTest {
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    private final StreamEnds ends = new StreamEnds();
    private final DatagramSplitter splitter = new DatagramSplitter(null, ends);
    private int length;

    @Test
    void newFramesAreSeparatedFromARepeatedOne() {
        ends.add(data(0), 64);
        data(64);
        assertEquals(-64, ends.overlap(data(128)));
        assertEquals(List.of(64, 128), parts());
    }

    @Test
    void aFalseTermOffsetLeavesNoPartShorterThanAHeader() {
        ends.add(data(0), 64);
        length = 0;
        data(8);
        assertEquals(List.of(64), parts());
    }

    @Test
    void consecutiveFramesStayTogetherUpToTheirPadding() {
        data(0);
        data(64).frameLength(50);
        add(HeaderFlyweight.HDR_TYPE_PAD, 4096, 32).termOffset(128);
        data(160);
        assertEquals(List.of(160, 64), parts());
    }

    @Test
    void aGapOrAnotherStreamStartsAPart() {
        data(0);
        data(128);
        data(192).termId(1);
        data(256).termId(1).sessionId(1);
        data(320).termId(1).sessionId(1).streamId(1);
        assertEquals(List.of(64, 64, 64, 64, 64), parts());
    }

    @Test
    void heartbeatsAndSetupMessagesStandAlone() {
        data(0);
        add(HeaderFlyweight.HDR_TYPE_DATA, 0, 32).termOffset(64);
        add(HeaderFlyweight.HDR_TYPE_SETUP, 40, 40);
        add(HeaderFlyweight.HDR_TYPE_SETUP, 40, 40);
        add(HeaderFlyweight.HDR_TYPE_DATA, 0, 32);
        add(HeaderFlyweight.HDR_TYPE_DATA, 0, 32);
        assertEquals(List.of(64, 32, 40, 40, 32, 32), parts());
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MIN_VALUE, -1, 1, 31, 129, Integer.MAX_VALUE})
    void aFalseLengthIsLeftToTheValidation(final int frameLength) {
        data(0).frameLength(frameLength);
        data(4096);
        assertEquals(List.of(128), parts());
    }

    private DataHeaderFlyweight data(final int termOffset) {
        return add(HeaderFlyweight.HDR_TYPE_DATA, 64, 64).termOffset(termOffset);
    }

    private DataHeaderFlyweight add(final int type, final int frameLength, final int sentLength) {
        final DataHeaderFlyweight frame = new DataHeaderFlyweight(new UnsafeBuffer(buffer, length, sentLength));
        frame.headerType(type).frameLength(frameLength);
        length += sentLength;
        return frame;
    }

    private List<Integer> parts() {
        final List<Integer> parts = new ArrayList<>();
        for (int start = 0; start < length; start = splitter.partEnd(buffer, start, length)) {
            parts.add(splitter.partEnd(buffer, start, length) - start);
        }
        return parts;
    }
}
