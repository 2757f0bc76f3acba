package io.fencegate.spring;

import io.fencegate.client.connection.HeldLock;

/**
 * Published when this instance becomes the leader. Listeners run on the election's own thread, which is interrupted when
 * leadership ends. If one throws, the instance resigns and queues again after a second.
 *
 * @param leader the participant that was elected
 * @param held the lock for the token and fenced writes
 */
public record LeaderElectedEvent(FencegateLeader leader, HeldLock held) {}
