package io.fencegate.client.tls;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** An element of ASN.1's Distinguished Encoding Rules, for the few structures that the JDK does not parse. */
record Der(int tag, byte[] content) {
    static final int INTEGER = 0x02;
    static final int OCTET_STRING = 0x04;
    static final int SEQUENCE = 0x30;

    private static final int LONG_FORM = 0x80;
    private static final int LENGTH_BYTES_MAX = 3;

    /** Parses consecutive elements, or throws {@link IllegalArgumentException}. */
    static List<Der> parse(final byte[] bytes) {
        final ByteBuffer in = ByteBuffer.wrap(bytes);
        final List<Der> elements = new ArrayList<>();
        while (in.hasRemaining()) {
            final int tag = readByte(in);
            final int length = readLength(in);
            require(length <= in.remaining());
            final byte[] content = new byte[length];
            in.get(content);
            elements.add(new Der(tag, content));
        }
        return elements;
    }

    static Der sequenceOf(final Der... elements) {
        final ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (final Der element : elements) {
            content.writeBytes(element.encoded());
        }
        return new Der(SEQUENCE, content.toByteArray());
    }

    List<Der> children() {
        return parse(content);
    }

    byte[] encoded() {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.length >= LONG_FORM) {
            final int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(content.length) / Byte.SIZE;
            out.write(LONG_FORM | lengthBytes);
            for (int i = lengthBytes - 1; i > 0; i--) {
                out.write(content.length >> i * Byte.SIZE);
            }
        }
        out.write(content.length);
        out.writeBytes(content);
        return out.toByteArray();
    }

    private static int readLength(final ByteBuffer in) {
        final int first = readByte(in);
        if (first < LONG_FORM) {
            return first;
        }
        require(first - LONG_FORM <= LENGTH_BYTES_MAX);
        int length = 0;
        for (int i = LONG_FORM; i < first; i++) {
            length = length << Byte.SIZE | readByte(in);
        }
        return length;
    }

    private static int readByte(final ByteBuffer in) {
        require(in.hasRemaining());
        return Byte.toUnsignedInt(in.get());
    }

    private static void require(final boolean isWithinInput) {
        if (!isWithinInput) {
            throw new IllegalArgumentException("a DER element is truncated");
        }
    }
}
