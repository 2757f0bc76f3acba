/**
 * Internal: the cluster's bootstrap configuration, feature level and live seal keys.
 *
 * <p>Only the types marked "Public API" are intended for applications.
 */
package io.fencegate.sequencer.charter;
