package io.fencegate.client.file;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;

/**
 * A published version of a fenced file, open for reading. Close it.
 *
 * @param token of the holder that published it
 * @param sequence its number under that token, from 1
 * @param content its bytes, which never change
 */
public record FileVersion(long token, long sequence, InputStream content) implements Closeable {
    @Override
    public void close() throws IOException {
        content.close();
    }
}
