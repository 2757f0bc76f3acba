/**
 * Internal: client authentication and session limits.
 *
 * <p>Only the types marked "Public API" are intended for applications.
 */
package io.fencegate.sequencer.login;
