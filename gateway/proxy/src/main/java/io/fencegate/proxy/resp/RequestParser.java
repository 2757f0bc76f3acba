package io.fencegate.proxy.resp;

import io.fencegate.proxy.backend.Failure;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Parses one connection's requests: arrays of bulk strings, and inline commands. The input may be split anywhere.
 *
 * <p>It reads each byte once, and its memory grows with the bytes that have arrived, never with an announced length. A
 * request that is too large is refused as soon as that is known, and the rest of it is skipped. No refusal repeats any
 * input, which might be a secret.
 */
public final class RequestParser {
    /** Leaves room for the framing of the largest batch, which has 1,000 records and 1 MiB of payload. */
    public static final int REQUEST_LENGTH_MAX = (1024 + 64) * 1024;

    public static final int ARGUMENTS_MAX = 1024;
    public static final int INLINE_LENGTH_MAX = 64 * 1024;

    private static final int DIGITS_MAX = 18;
    private static final int REQUEST_OVERHEAD = 192;
    private static final int ARGUMENT_OVERHEAD = 32;
    private static final byte[] EMPTY = {};

    private enum State {
        START,
        INLINE,
        COUNT,
        BULK_TYPE,
        BULK_LENGTH,
        BULK,
        BULK_CR,
        BULK_LF,
        FAILED
    }

    private State state = State.START;
    private int lengthMax;

    /** Null between requests, and while one is skipped. */
    private List<byte[]> arguments;

    private long argumentsLeft;
    private long requestLength;
    private int argumentMemory;

    private long number;
    private int digits;
    private boolean hasCarriageReturn;

    /** The bulk string or the inline command so far. */
    private byte[] bytes = EMPTY;

    private int filled;
    private long bulkLeft;

    /**
     * Consumes the input up to the end of the next request or refusal.
     *
     * @param requestLengthMax the limit for a request that starts in this call, in bytes on the wire
     * @return null if the input ended first
     */
    public Request next(final ByteBuf input, final int requestLengthMax) {
        Request request = null;
        while (request == null && input.isReadable()) {
            request = switch (state) {
                case START -> onStart(input, requestLengthMax);
                case INLINE -> onInline(input.readByte());
                case COUNT, BULK_LENGTH -> onNumber(input.readByte());
                case BULK_TYPE -> onBulkType(input.readByte());
                case BULK -> onBulk(input);
                case BULK_CR, BULK_LF -> onBulkEnd(input.readByte());
                case FAILED -> skip(input);
            };
        }
        return request;
    }

    /** Returns whether a request has started and not ended. */
    public boolean isInRequest() {
        return state != State.START && state != State.FAILED;
    }

    /** Returns an estimate of the heap that the unfinished request takes, in bytes. */
    public int memory() {
        return argumentMemory + bytes.length;
    }

    /** Drops the unfinished request, and ignores all further input. */
    public void close() {
        dropRequest();
        state = State.FAILED;
    }

    private Request onStart(final ByteBuf input, final int requestLengthMax) {
        lengthMax = requestLengthMax;
        requestLength = 0;
        final byte first = input.readByte();
        if (first == '*') {
            startNumber(State.COUNT);
            return null;
        }
        state = State.INLINE;
        return onInline(first);
    }

    private void startNumber(final State next) {
        state = next;
        number = 0;
        digits = 0;
        hasCarriageReturn = false;
    }

    private Request onNumber(final byte next) {
        if (hasCarriageReturn && next == '\n') {
            if (arguments != null || state == State.COUNT) {
                requestLength += "*\r\n".length() + digits;
            }
            return state == State.COUNT ? onCount() : onBulkLength();
        }
        if (!hasCarriageReturn && next == '\r' && digits > 0) {
            hasCarriageReturn = true;
            return null;
        }
        if (hasCarriageReturn || next < '0' || next > '9' || digits == DIGITS_MAX) {
            return malformed("a length must be 1 to " + DIGITS_MAX + " digits, followed by CR LF");
        }
        number = number * 10 + (next - '0');
        digits++;
        return null;
    }

    private Request onCount() {
        if (number == 0) {
            state = State.START;
            return null;
        }
        argumentsLeft = number;
        state = State.BULK_TYPE;
        if (number > ARGUMENTS_MAX) {
            return tooManyArguments();
        }
        arguments = new ArrayList<>();
        return null;
    }

    private Request onBulkType(final byte type) {
        if (type != '$') {
            return malformed("a request must be an array of bulk strings, without nesting");
        }
        startNumber(State.BULK_LENGTH);
        return null;
    }

    private Request onBulkLength() {
        bulkLeft = number;
        state = number == 0 ? State.BULK_CR : State.BULK;
        if (arguments == null) {
            return null;
        }
        requestLength += number + "\r\n".length();
        return requestLength > lengthMax
                ? refuse("TOO_LARGE", "a request is limited to " + lengthMax + " bytes")
                : null;
    }

    private Request onBulk(final ByteBuf input) {
        final int length = (int) Math.min(bulkLeft, input.readableBytes());
        if (arguments == null) {
            input.skipBytes(length);
        } else {
            reserve(length, (int) (filled + bulkLeft));
            input.readBytes(bytes, filled, length);
            filled += length;
        }
        bulkLeft -= length;
        if (bulkLeft == 0) {
            state = State.BULK_CR;
        }
        return null;
    }

    private Request onBulkEnd(final byte next) {
        if (next != (state == State.BULK_CR ? '\r' : '\n')) {
            return malformed("a bulk string must end with CR LF after its announced length");
        }
        if (state == State.BULK_CR) {
            state = State.BULK_LF;
            return null;
        }
        state = --argumentsLeft == 0 ? State.START : State.BULK_TYPE;
        if (arguments == null) {
            return null;
        }
        addArgument(bytes);
        bytes = EMPTY;
        filled = 0;
        return state == State.START ? finish() : null;
    }

    private Request onInline(final byte next) {
        if (next == '\n') {
            state = State.START;
            return splitInline();
        }
        if (next >= 0 && next < ' ' && next != '\r' && next != '\t') {
            return malformed("the request is not RESP; if the client uses TLS, check that the proxy does too");
        }
        final int lineLengthMax = Math.min(lengthMax, INLINE_LENGTH_MAX);
        if (filled == lineLengthMax) {
            return fail("TOO_LARGE", "an inline command is limited to " + lineLengthMax + " bytes");
        }
        reserve(1, lineLengthMax);
        bytes[filled++] = next;
        return null;
    }

    private Request splitInline() {
        arguments = new ArrayList<>();
        int start = 0;
        for (int i = 0; i <= filled; i++) {
            final byte next = i == filled ? (byte) ' ' : bytes[i];
            if (next == '"' || next == '\'') {
                return refuse("MALFORMED", "an inline command cannot have quotes; send a RESP array");
            }
            if (next == ' ' || next == '\t' || next == '\r') {
                if (i > start) {
                    addArgument(Arrays.copyOfRange(bytes, start, i));
                }
                start = i + 1;
            }
            if (arguments.size() > ARGUMENTS_MAX) {
                return tooManyArguments();
            }
        }
        final Request request = finish();
        return request.arguments().isEmpty() ? null : request;
    }

    /** Doubles the array, so that a string that arrives in small pieces is still copied in linear time. */
    private void reserve(final int length, final int capacityMax) {
        if (filled + length > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.min(capacityMax, Math.max(filled + length, 2 * bytes.length)));
        }
    }

    private void addArgument(final byte[] argument) {
        arguments.add(argument);
        argumentMemory += ARGUMENT_OVERHEAD + argument.length;
    }

    private Request finish() {
        final Request request = new Request(arguments, REQUEST_OVERHEAD + argumentMemory, null, false);
        dropRequest();
        return request;
    }

    private Request tooManyArguments() {
        return refuse("TOO_LARGE", "a request is limited to " + ARGUMENTS_MAX + " arguments");
    }

    private Request refuse(final String verdict, final String message) {
        dropRequest();
        return new Request(List.of(), REQUEST_OVERHEAD, new Failure(verdict, message), false);
    }

    private Request malformed(final String message) {
        return fail("MALFORMED", message);
    }

    private Request fail(final String verdict, final String message) {
        close();
        return new Request(List.of(), REQUEST_OVERHEAD, new Failure(verdict, message), true);
    }

    private void dropRequest() {
        arguments = null;
        argumentMemory = 0;
        bytes = EMPTY;
        filled = 0;
    }

    private static Request skip(final ByteBuf input) {
        input.skipBytes(input.readableBytes());
        return null;
    }
}
