package io.fencegate.app.demo;

import io.fencegate.app.process.LineMessage;
import io.fencegate.core.grant.Grant;
import java.io.IOException;

/**
 * The storage that a demo client writes to, with or without fencing.
 *
 * <p>Not thread-safe.
 */
interface DemoStorage extends AutoCloseable {
    /**
     * Prepares to write under a grant.
     *
     * @return an {@code opened} or {@code refused} message
     * @throws IOException if the storage is unreachable
     */
    LineMessage open(Grant grant) throws IOException;

    /**
     * Writes one line.
     *
     * @return an {@code accepted} or {@code refused} message
     * @throws IOException if the storage is unreachable
     */
    LineMessage write(String text) throws IOException;

    @Override
    void close();
}
