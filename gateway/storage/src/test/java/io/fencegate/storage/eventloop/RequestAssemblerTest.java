package io.fencegate.storage.eventloop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.fencegate.codecs.WireLimits;
import io.fencegate.codecs.packed.AppendRecords;
import io.fencegate.codecs.wire.AppendEncoder;
import io.fencegate.codecs.wire.KeepAliveEncoder;
import io.fencegate.codecs.wire.MessageHeaderEncoder;
import io.fencegate.codecs.wire.OpenEncoder;
import io.fencegate.codecs.wire.WriteEncoder;
import io.fencegate.core.fence.WriteRequest;
import io.fencegate.storage.flow.BulkWrites;
import io.fencegate.storage.flow.RequestFilter;
import io.fencegate.storage.flow.RequestHandler;
import io.fencegate.storage.session.Session;
import io.fencegate.storage.session.SessionLimits;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages that are longer than any that a client of ours sends. */
class RequestAssemblerTest {
    private static final int MESSAGE_LENGTH_MAX = 1024;
    private static final int PART_LENGTH = 1 << 30;

    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[MESSAGE_LENGTH_MAX]);
    private final UnsafeBuffer part = new UnsafeBuffer(new byte[MESSAGE_LENGTH_MAX]);
    private final List<String> heard = new ArrayList<>();
    private boolean takesAppends;

    /** Two parts come to a length below 0 where an int is all that counts them, four to 0, and five to that of one. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5})
    void noMessageIsSoLongThatItPassesForAShortOne(final int parts) {
        final RequestAssembler assembler = assembler(
                write -> assertEquals(Integer.MAX_VALUE - WireLimits.WRITE_FIXED_LENGTH, write.payloadLength()));
        final int lengthByInt = parts * PART_LENGTH;
        for (final int lengthTold : new int[] {lengthByInt, Integer.MAX_VALUE}) {
            new WriteEncoder()
                    .wrapAndApplyHeader(part, 0, new MessageHeaderEncoder())
                    .sequence(1);
            part.putInt(
                    WireLimits.WRITE_FIXED_LENGTH - Integer.BYTES,
                    lengthTold - WireLimits.WRITE_FIXED_LENGTH,
                    WriteEncoder.BYTE_ORDER);
            for (int i = 0; i < parts; i++) {
                final int begin = i == 0 ? FrameDescriptor.BEGIN_FRAG_FLAG : 0;
                final int end = i == parts - 1 ? FrameDescriptor.END_FRAG_FLAG : 0;
                assembler.onFragment(part, 0, PART_LENGTH, header((byte) (begin | end)));
            }
        }
        assertEquals(List.of("onMalformed", "onWrite"), heard);
    }

    @Test
    void aWriteWaitsForItsSpaceWholeOrInPartsAndNothingElseDoes() {
        final RequestAssembler assembler = assembler(write -> {});
        new WriteEncoder().wrapAndApplyHeader(part, 0, new MessageHeaderEncoder());
        final int length = WireLimits.WRITE_FIXED_LENGTH;
        assembler.filter(RequestFilter.NO_WRITE);
        assertEquals(Action.ABORT, assembler.onFragment(part, 0, length, header(FrameDescriptor.UNFRAGMENTED)));
        final Header begin = header(FrameDescriptor.BEGIN_FRAG_FLAG);
        assertEquals(Action.CONTINUE, assembler.onFragment(part, 0, length - 1, begin));
        final Header end = header(FrameDescriptor.END_FRAG_FLAG);
        assertEquals(Action.ABORT, assembler.onFragment(part, length - 1, 1, end));
        assertEquals(List.of(), heard);
        assembler.filter(RequestFilter.ALL);
        assertEquals(Action.CONTINUE, assembler.onFragment(part, length - 1, 1, end));
        assembler.filter(RequestFilter.NO_RECORD);
        new KeepAliveEncoder().wrapAndApplyHeader(part, 0, new MessageHeaderEncoder());
        final int lengthOfOther = WireLimits.HEADER_LENGTH + KeepAliveEncoder.BLOCK_LENGTH;
        assertEquals(
                Action.CONTINUE, assembler.onFragment(part, 0, lengthOfOther, header(FrameDescriptor.UNFRAGMENTED)));
        assertEquals(List.of("onWrite", "onKeepAlive"), heard);
    }

    @Test
    void anAppendThatHasToWaitIsDecodedAgainWholeOrInFragmentsAndALongOneEndsThePoll() {
        final RequestAssembler assembler = assembler(write -> {});
        final AppendEncoder append = new AppendEncoder()
                .wrapAndApplyHeader(part, 0, new MessageHeaderEncoder())
                .count(2)
                .putRecords(new byte[AppendRecords.HEAD_LENGTH], 0, AppendRecords.HEAD_LENGTH);
        final int length = append.limit();
        assertEquals(Action.ABORT, assembler.onFragment(part, 0, length, header(FrameDescriptor.UNFRAGMENTED)));
        assembler.onFragment(part, 0, length - 1, header(FrameDescriptor.BEGIN_FRAG_FLAG));
        final Header end = header(FrameDescriptor.END_FRAG_FLAG);
        assertEquals(Action.ABORT, assembler.onFragment(part, length - 1, 1, end));
        takesAppends = true;
        assertEquals(Action.CONTINUE, assembler.onFragment(part, length - 1, 1, end));
        append.length(WireLimits.PAYLOAD_LENGTH_MAX);
        assertEquals(Action.BREAK, assembler.onFragment(part, 0, length, header(FrameDescriptor.UNFRAGMENTED)));
        assertEquals(Collections.nCopies(4, "onAppend"), heard);
    }

    @Test
    void everyFourthOpenEndsThePoll() {
        final RequestAssembler assembler = assembler(write -> {});
        final int length = new OpenEncoder()
                .wrapAndApplyHeader(part, 0, new MessageHeaderEncoder())
                .putResource(new byte[] {'a'}, 0, 1)
                .limit();
        for (int i = 1; i <= 8; i++) {
            assertEquals(
                    i == 4 || i == 8 ? Action.BREAK : Action.CONTINUE,
                    assembler.onFragment(part, 0, length, header(FrameDescriptor.UNFRAGMENTED)));
        }
        assertEquals(Collections.nCopies(8, "onOpen"), heard);
    }

    private RequestAssembler assembler(final Consumer<WriteRequest> writes) {
        final RequestHandler handler = (RequestHandler) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RequestHandler.class}, (proxy, method, arguments) -> {
                    heard.add(method.getName());
                    if (arguments.length > 1 && arguments[1] instanceof WriteRequest write) {
                        writes.accept(write);
                    }
                    return method.getReturnType() == boolean.class ? takesAppends : null;
                });
        return new RequestAssembler(
                new Session(SessionLimits.DEFAULT, 0),
                new RequestDecoder(handler, new BulkWrites()),
                MESSAGE_LENGTH_MAX);
    }

    private Header header(final byte flags) {
        frame.putByte(FrameDescriptor.flagsOffset(0), flags);
        final Header header = new Header(0, 16);
        header.buffer(frame);
        return header;
    }
}
