/** Internal: decides when to ask which member of a replicated gateway whether it leads. Deterministic. */
package io.fencegate.client.session.leader;
