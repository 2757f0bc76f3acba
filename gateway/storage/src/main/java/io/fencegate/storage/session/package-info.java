/**
 * Internal: session state and the rules for releasing responses. Performs no I/O: time, durable positions and identity
 * are passed in.
 *
 * <p>Only the types marked "Public API" are intended for applications.
 */
package io.fencegate.storage.session;
