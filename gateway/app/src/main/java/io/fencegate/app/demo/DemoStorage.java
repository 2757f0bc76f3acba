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

    /** Executes a command that only this kind of storage has. */
    default LineMessage execute(final String command) {
        throw new IllegalArgumentException("unknown demo command: " + command);
    }

    /** Does the work that is due between two requests. */
    default void poll() {}

    @Override
    void close();
}
