package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Splits a stream into lines in constant memory. A batch holds only lines that have already arrived, so iterating never
 * blocks.
 *
 * <p>Text is UTF-8, with LF or CRLF as line ends. Byte order marks at the start of a line are skipped, and the batches
 * end before a line that is not such text.
 *
 * <p>One thread. The buffer that {@link #next()} returns is valid until the next call.
 */
final class LineBatches implements Iterator<DirectBuffer> {
    /** Bounds the receipts that are held back until a batch is written. */
    static final int LINES_MAX = 4096;

    private static final int READ_LENGTH = 256 << 10;
    private static final int NONE = -1;
    private static final byte[] BYTE_ORDER_MARK = "\ufeff".getBytes(StandardCharsets.UTF_8);
    private static final String NOT_UTF_8 = "is not UTF-8 text (it may be UTF-16, Latin-1 or binary)";

    private final InputStream in;
    private final int lengthMax;
    private final boolean isText;
    private final boolean needsLineFeed;
    private final byte[] bytes;
    private final UnsafeBuffer line = new UnsafeBuffer();
    private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    private final ByteBuffer encoded;
    private final CharBuffer decoded;
    private int start;
    private int end = NONE;
    private int limit;
    private int scanned;
    private int linesLeft;
    private boolean isInputOver;

    /** Why the next line is not text, or null. */
    private String textError;

    /**
     * Unless {@code isText}, a line is all bytes before a line feed. With {@code needsLineFeed}, the end of the input
     * does not end a line.
     */
    LineBatches(final InputStream in, final int lengthMax, final boolean isText, final boolean needsLineFeed) {
        this.needsLineFeed = needsLineFeed;
        this.isText = isText;
        this.in = in;
        this.lengthMax = lengthMax;
        bytes = new byte[lengthMax + READ_LENGTH];
        encoded = ByteBuffer.wrap(bytes);
        decoded = CharBuffer.allocate(lengthMax);
    }

    /** Blocks until there is a line. Returns false at the end of the input, and at a line that is unusable. */
    boolean nextBatch() throws IOException {
        linesLeft = LINES_MAX;
        while (!hasNext() && !isInputOver && !isLineTooLong() && textError == null) {
            read();
        }
        return hasNext();
    }

    boolean isLineTooLong() {
        return length() > lengthMax;
    }

    /**
     * After the last batch, refuses a line that is not text or is cut off.
     *
     * @param number of the line after the last batch
     * @param outcome says what was written
     */
    void checkEnd(final String resource, final long number, final String outcome) {
        final String where = ": resource=" + resource + " line=" + number + "; " + outcome;
        if (textError != null) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the input " + textError + where + "; save it as UTF-8 with LF or CRLF line ends, or store its"
                            + " bytes as they are with --bytes (a record per line feed) or --file (one record)");
        }
        if (isInputOver && start < limit && !isLineTooLong()) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "the input ends inside a line, so its producer may have failed" + where
                            + "; end each line with a line feed, or pass a record's bytes with --file");
        }
    }

    /** Length of the next line so far, without a carriage return at its end. */
    private int length() {
        final boolean endsWithCr = isText && scanned > start && bytes[scanned - 1] == '\r';
        return scanned - start - (endsWithCr ? 1 : 0);
    }

    @Override
    public boolean hasNext() {
        return linesLeft > 0 && end != NONE && !isLineTooLong() && textError == null;
    }

    @Override
    public DirectBuffer next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        line.wrap(bytes, start, length());
        linesLeft--;
        start = Math.min(end + 1, limit);
        scanned = start;
        findEnd();
        return line;
    }

    /** Like {@link #next()}, but returns a copy in a new array. */
    byte[] nextCopy() {
        final DirectBuffer next = next();
        final byte[] copy = new byte[next.capacity()];
        next.getBytes(0, copy);
        return copy;
    }

    private void read() throws IOException {
        System.arraycopy(bytes, start, bytes, 0, limit - start);
        limit -= start;
        scanned -= start;
        start = 0;
        final int length = in.read(bytes, limit, bytes.length - limit);
        isInputOver = length < 0;
        limit += Math.max(0, length);
        findEnd();
    }

    private void findEnd() {
        while (isText && startsWithMark()) {
            start += BYTE_ORDER_MARK.length;
            scanned = Math.max(scanned, start);
        }
        int index = scanned;
        while (index < limit && bytes[index] != '\n') {
            index++;
        }
        scanned = index;
        end = index < limit || isInputOver && index > start && !needsLineFeed ? index : NONE;
        if (isText && (end != NONE || isInputOver || isLineTooLong())) {
            textError = findTextError();
        }
    }

    private boolean startsWithMark() {
        final int markEnd = Math.min(limit, start + BYTE_ORDER_MARK.length);
        return Arrays.equals(bytes, start, markEnd, BYTE_ORDER_MARK, 0, BYTE_ORDER_MARK.length);
    }

    /** Checks the next line up to the limit on its length, so a line that is too long also gets its real cause. */
    private String findTextError() {
        final int checkedEnd = start + Math.min(length(), lengthMax);
        final boolean isWhole = end != NONE && !isLineTooLong();
        encoded.limit(checkedEnd).position(start);
        if (decoder.reset().decode(encoded, decoded.clear(), isWhole).isError()) {
            return NOT_UTF_8;
        }
        for (int index = start; index < checkedEnd; index++) {
            if (bytes[index] == 0) {
                return NOT_UTF_8;
            }
            if (bytes[index] == '\r') {
                return "has a carriage return that no line feed follows";
            }
        }
        return null;
    }
}
