/** Internal: decides how the threads of a node's components sleep, and which of them run another's duty cycle. */
package io.fencegate.cluster.aeron.idle;
