package io.fencegate.verification.checker.model;

/**
 * A record as a read by offset reports it.
 *
 * @param offset its offset
 * @param stored its token, content and position; the position is 0 if the reader does not learn it
 * @param isChunk whether it is part of a snapshot
 * @param isLastOfBatch whether it ends its batch, as any single record does
 */
public record OffsetRecord(long offset, StoredRecord stored, boolean isChunk, boolean isLastOfBatch) {}
