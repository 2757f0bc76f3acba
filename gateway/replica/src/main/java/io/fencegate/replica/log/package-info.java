/** Internal: the entries and snapshots of a replicated gateway's log, and the leader that proposes the entries. */
package io.fencegate.replica.log;
