package io.fencegate.client;

import io.fencegate.core.grant.Verdict;

/**
 * The acknowledgement of a write. The record survives a crash of the gateway process; surviving power loss requires
 * {@code journal.durability=disk}.
 *
 * <p>Immutable and thread-safe.
 *
 * @param sequence the write's sequence under its token, starting at 1
 * @param verdict {@code ACCEPTED}, or {@code DUPLICATE} if an earlier attempt was accepted
 * @param generation the record's generation; may be 0 for a duplicate
 * @param position the record's journal position; may be 0 for a duplicate
 */
public record Receipt(long sequence, Verdict verdict, long generation, long position) {}
