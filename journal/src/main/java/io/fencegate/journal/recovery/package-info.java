/**
 * Internal: the rules for verifying and recovering a journal.
 *
 * <p>Only the types marked "Public API" are intended for applications.
 */
package io.fencegate.journal.recovery;
