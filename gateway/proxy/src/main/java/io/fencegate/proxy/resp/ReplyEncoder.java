package io.fencegate.proxy.resp;

import io.fencegate.proxy.backend.Failure;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;

/** Appends RESP2 or RESP3 values to a buffer. No content can change the framing. */
public final class ReplyEncoder {
    private static final int CRLF = '\r' << 8 | '\n';
    private static final int LONG_LENGTH_MAX = 20;

    private final byte[] digits = new byte[LONG_LENGTH_MAX];
    private ByteBuf output;
    private boolean isResp3;

    /** Sets the buffer and the protocol of the following values. */
    public ReplyEncoder wrap(final ByteBuf output, final boolean isResp3) {
        this.output = output;
        this.isResp3 = isResp3;
        return this;
    }

    public void ok() {
        status("OK");
    }

    public void status(final String text) {
        line('+', text);
    }

    public void error(final Failure failure) {
        line('-', failure.verdict() + " " + failure.message());
    }

    public void nil() {
        output.writeCharSequence(isResp3 ? "_\r\n" : "$-1\r\n", StandardCharsets.US_ASCII);
    }

    public ReplyEncoder integer(final long value) {
        return header(':', value);
    }

    public ReplyEncoder bytes(final byte[] value) {
        header('$', value.length);
        output.writeBytes(value).writeShort(CRLF);
        return this;
    }

    public ReplyEncoder text(final String value) {
        header('$', ByteBufUtil.utf8Bytes(value));
        ByteBufUtil.writeUtf8(output, value);
        output.writeShort(CRLF);
        return this;
    }

    /** Appends a token as a string, because some languages lose the low bits of a large number. */
    public ReplyEncoder token(final long token) {
        return text(Long.toString(token));
    }

    /** Starts an array; its elements follow. */
    public ReplyEncoder array(final int elements) {
        return header('*', elements);
    }

    /** Starts a map, which in RESP2 is a flat array; its keys and values follow in turn. */
    public ReplyEncoder map(final int entries) {
        return isResp3 ? header('%', entries) : array(2 * entries);
    }

    private void line(final char type, final String text) {
        final StringBuilder line = new StringBuilder(text.length() + 1).append(type);
        for (int i = 0; i < text.length(); i++) {
            line.append(Character.isISOControl(text.charAt(i)) ? ' ' : text.charAt(i));
        }
        ByteBufUtil.writeUtf8(output, line);
        output.writeShort(CRLF);
    }

    private ReplyEncoder header(final char type, final long value) {
        int start = digits.length;
        long rest = value;
        do {
            digits[--start] = (byte) ('0' + Math.abs(rest % 10));
            rest /= 10;
        } while (rest != 0);
        if (value < 0) {
            digits[--start] = '-';
        }
        output.writeByte(type).writeBytes(digits, start, digits.length - start).writeShort(CRLF);
        return this;
    }
}
