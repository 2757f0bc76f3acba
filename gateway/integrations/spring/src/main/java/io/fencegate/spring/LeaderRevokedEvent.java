package io.fencegate.spring;

import io.fencegate.client.connection.RevocationReason;

/**
 * Published once after each {@link LeaderElectedEvent}, when leadership ends.
 *
 * @param leader the participant that was the leader
 * @param reason why leadership ended
 * @param cause the exception for {@link RevocationReason#LOST} and {@link RevocationReason#FAILED}; otherwise null
 */
public record LeaderRevokedEvent(FencegateLeader leader, RevocationReason reason, Throwable cause) {}
