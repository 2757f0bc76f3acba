package io.fencegate.app.request;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Splits a stream into lines in constant memory. A batch holds only lines that have already arrived, so iterating never
 * blocks.
 *
 * <p>One thread. The buffer that {@link #next()} returns is valid until the next call.
 */
final class LineBatches implements Iterator<DirectBuffer> {
    /** Bounds the receipts that are held back until a batch is written. */
    static final int LINES_MAX = 4096;

    private static final int READ_LENGTH = 256 << 10;
    private static final int NONE = -1;

    private final InputStream in;
    private final int lengthMax;
    private final boolean keepsCr;
    private final boolean needsLineFeed;
    private final byte[] bytes;
    private final UnsafeBuffer line = new UnsafeBuffer();
    private int start;
    private int end = NONE;
    private int limit;
    private int scanned;
    private int linesLeft;
    private boolean isInputOver;

    /** With {@code needsLineFeed}, the end of the input does not end a line. */
    LineBatches(final InputStream in, final int lengthMax, final boolean keepsCr, final boolean needsLineFeed) {
        this.needsLineFeed = needsLineFeed;
        this.keepsCr = keepsCr;
        this.in = in;
        this.lengthMax = lengthMax;
        bytes = new byte[lengthMax + READ_LENGTH];
    }

    /** Blocks until there is a line. Returns false at the end of the input, and at a line that is too long. */
    boolean nextBatch() throws IOException {
        linesLeft = LINES_MAX;
        while (!hasNext() && !isInputOver && !isLineTooLong()) {
            read();
        }
        return hasNext();
    }

    boolean isLineTooLong() {
        return length() > lengthMax;
    }

    /** After the last batch, returns whether the input has ended inside a line. */
    boolean isLineCutOff() {
        return isInputOver && start < limit;
    }

    /** Returns the refusal of a line that is cut off. {@code outcome} says what was written. */
    static CommandException cutOff(final String resource, final long line, final String outcome) {
        return new CommandException(
                ExitCode.USAGE,
                "the input ends inside a line, so its producer may have failed: resource=" + resource + " line=" + line
                        + "; " + outcome + "; end each line with a line feed, or pass a record's bytes with --file");
    }

    /** Length of the next line so far, without a carriage return that a line feed follows or may yet follow. */
    private int length() {
        final boolean endsWithCr = !keepsCr && scanned > start && bytes[scanned - 1] == '\r';
        return scanned - start - (endsWithCr && (scanned < limit || !isInputOver) ? 1 : 0);
    }

    @Override
    public boolean hasNext() {
        return linesLeft > 0 && end != NONE && !isLineTooLong();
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
        int index = scanned;
        while (index < limit && bytes[index] != '\n') {
            index++;
        }
        scanned = index;
        end = index < limit || isInputOver && index > start && !needsLineFeed ? index : NONE;
    }
}
