/**
 * Internal: rebuilds the fence table from the recovered journal. Performs no I/O.
 */
package io.fencegate.storage.recovery;
