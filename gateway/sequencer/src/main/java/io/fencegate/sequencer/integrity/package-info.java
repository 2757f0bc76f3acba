/**
 * Internal: detects damage in a node's log, snapshots and metadata.
 *
 * <p>Only the types marked "Public API" are intended for applications.
 */
package io.fencegate.sequencer.integrity;
