/**
 * Internal: the settings that a sequencer cluster is bootstrapped with.
 *
 * <p>Only the types marked "Public API" are intended for applications.
 */
package io.fencegate.sequencer.charter;
