/**
 * Internal: session state and the rules for releasing responses. Performs no I/O: time, durable positions and identity
 * are passed in.
 */
package io.fencegate.storage.session;
