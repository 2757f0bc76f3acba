/** Internal: starting sequencers, gateways and members. */
package io.fencegate.assembly.role;
