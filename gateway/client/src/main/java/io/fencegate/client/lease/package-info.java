/** Public API: leases, renewal, watches and operator calls to the sequencer. */
package io.fencegate.client.lease;
