/** Internal: changes the timing and the messages of Aeron's elections, and detects a join that hangs. */
package io.fencegate.cluster.aeron.election;
