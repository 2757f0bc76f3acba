/**
 * Writes, reads, verifies and repairs a gateway's journal. An application reads one with
 * {@link io.fencegate.journal.Replay}.
 *
 * <p>Only the types marked "Public API" are intended for applications.
 */
package io.fencegate.journal;
