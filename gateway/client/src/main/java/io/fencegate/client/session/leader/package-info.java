/** Internal: the deterministic search for the leader of a replicated gateway. */
package io.fencegate.client.session.leader;
