package io.fencegate.client.session.writer;

/**
 * Where a resource's records ended when a writer last opened it. Earlier holders can add none after that.
 *
 * @param gateway the journal and generation that reported it
 * @param offsetNext the offset of the next record; 0 if the resource has none, also after a deletion
 * @param lastGeneration the generation of the record before {@code offsetNext}, or 0 if there is none
 * @param lastPosition that record's journal position, or 0
 */
public record ResourceTail(GatewayIdentity gateway, long offsetNext, long lastGeneration, long lastPosition) {}
