package io.fencegate.verification.fuzz;

import io.fencegate.proxy.resp.Request;
import io.fencegate.proxy.resp.RequestParser;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.IntSupplier;

/** A client's bytes at the proxy: they parse alike however they are split, in memory that grows only with them. */
public final class RespFuzz {
    private static final int SMALL_LIMIT = 48;
    private static final int MEMORY_PER_BYTE_MAX = 8;

    private RespFuzz() {}

    /** Called by Jazzer. @param bytes any input of a connection */
    public static void fuzzerTestOneInput(final byte[] bytes) {
        final Random random = new Random(Arrays.hashCode(bytes));
        for (final int limit : new int[] {SMALL_LIMIT, RequestParser.REQUEST_LENGTH_MAX}) {
            final List<String> whole = parse(bytes, limit, () -> bytes.length);
            if (!whole.equals(parse(bytes, limit, () -> 1))
                    || !whole.equals(parse(bytes, limit, () -> 1 + random.nextInt(16)))) {
                throw new AssertionError("a split changes the requests: " + whole);
            }
        }
    }

    private static List<String> parse(final byte[] bytes, final int limit, final IntSupplier pieceLength) {
        final RequestParser parser = new RequestParser();
        final ByteBuf input = Unpooled.wrappedBuffer(bytes);
        final List<String> requests = new ArrayList<>();
        while (input.isReadable()) {
            final ByteBuf piece = input.readSlice(Math.min(pieceLength.getAsInt(), input.readableBytes()));
            while (piece.isReadable()) {
                final Request request = parser.next(piece, limit);
                if (request != null) {
                    requests.add(describe(request, limit));
                }
            }
            if (parser.memory() > MEMORY_PER_BYTE_MAX * input.readerIndex()) {
                throw new AssertionError("memory=" + parser.memory() + " after bytes=" + input.readerIndex());
            }
        }
        requests.add("unfinished=" + parser.isInRequest());
        return requests;
    }

    private static String describe(final Request request, final int limit) {
        final List<byte[]> arguments = request.arguments();
        if (arguments.isEmpty() == (request.refusal() == null)
                || arguments.size() > RequestParser.ARGUMENTS_MAX
                || arguments.stream().mapToInt(argument -> argument.length).sum() > limit) {
            throw new AssertionError("neither a request within the limits nor a refusal: " + request);
        }
        return arguments.stream().map(HexFormat.of()::formatHex).toList() + " " + request.refusal();
    }
}
