package io.fencegate.client;

import io.fencegate.core.grant.Verdict;

/**
 * The acknowledgement of a write. The record is on disk, unless the gateway runs with
 * {@code journal.durability=process}.
 *
 * <p>Immutable and thread-safe.
 *
 * @param sequence the write's sequence under its token, starting at 1
 * @param verdict {@code ACCEPTED}, or {@code DUPLICATE} if an earlier attempt was accepted
 * @param generation the record's generation; may be 0 for a duplicate
 * @param position the record's journal position; may be 0 for a duplicate
 * @param offset the record's number in its resource, from 0 across all holders; -1 for a deletion, and from a gateway
 *     without offsets
 */
public record Receipt(long sequence, Verdict verdict, long generation, long position, long offset) {}
