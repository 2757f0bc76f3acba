/**
 * Internal: the agents that sync the journal, prepare segments and write checkpoints.
 */
package io.fencegate.storage.durability;
