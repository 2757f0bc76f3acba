/**
 * Internal: rebuilds the fence table from the recovered journal. Performs no I/O.
 *
 * <p>Only the types marked "Public API" are intended for applications.
 */
package io.fencegate.storage.recovery;
