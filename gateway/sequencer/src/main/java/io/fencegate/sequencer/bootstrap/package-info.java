/** Internal: the cluster's bootstrap configuration, feature level and live seal keys. */
package io.fencegate.sequencer.bootstrap;
