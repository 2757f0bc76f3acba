/**
 * Internal: the hash chain, a SHA-256 tree over a journal's logical records. Retention replaces removed records by the
 * hashes of their subtrees, so that the surviving ones can still be verified against a checkpoint.
 */
package io.fencegate.journal.chain;
