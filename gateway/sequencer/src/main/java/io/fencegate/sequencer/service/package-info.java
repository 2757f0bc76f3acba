/** Internal: the Aeron clustered service that hosts the lease state machine. */
package io.fencegate.sequencer.service;
