/** Internal: how a gateway or member checks its directory against the sequencer's registry, and reports its progress. */
package io.fencegate.core.checkin;
