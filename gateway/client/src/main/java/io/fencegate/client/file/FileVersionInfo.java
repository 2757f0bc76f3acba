package io.fencegate.client.file;

import java.time.Instant;

/**
 * Describes a version that a {@link FencedFileStore} holds.
 *
 * @param token of the holder that published it
 * @param sequence its number under that token, from 1
 * @param length of its content, in bytes
 * @param modified when its content was written, according to the file system
 */
public record FileVersionInfo(long token, long sequence, long length, Instant modified) {}
