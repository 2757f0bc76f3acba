/**
 * Internal: node maintenance, including snapshots, log purging, log copying and readiness.
 *
 * <p>Only the types marked "Public API" are intended for applications.
 */
package io.fencegate.sequencer.upkeep;
