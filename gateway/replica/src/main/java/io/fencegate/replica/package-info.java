/**
 * Internal: a member of a replicated gateway, for the command line and tests.
 * {@link io.fencegate.replica.GatewayMember} runs one.
 */
package io.fencegate.replica;
