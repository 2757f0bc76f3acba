/**
 * Internal: the agents that sync the journal, prepare segments and write checkpoints.
 *
 * <p>Only the types marked "Public API" are intended for applications.
 */
package io.fencegate.storage.durability;
