/** Internal: the confirmations that members send to their leader, in addition to Aeron's own consensus messages. */
package io.fencegate.cluster.quorum;
