/** Internal: the host's cores and limits, and the plan for pinned threads. */
package io.fencegate.tuning.cpu;
