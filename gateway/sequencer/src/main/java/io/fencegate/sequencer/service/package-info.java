/**
 * Internal: the Aeron clustered service that hosts the lease state machine.
 *
 * <p>Only the types marked "Public API" are intended for applications.
 */
package io.fencegate.sequencer.service;
