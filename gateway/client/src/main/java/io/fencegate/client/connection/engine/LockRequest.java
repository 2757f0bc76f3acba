package io.fencegate.client.connection.engine;

import java.time.Duration;

/**
 * How a lock is acquired.
 *
 * @param name of the lock
 * @param ttl of its lease
 * @param isReentrant whether the lock belongs to the calling thread, which may acquire it again
 * @param throwsOnOutage whether a wait that ends during an outage throws, instead of reporting a taken lock
 */
public record LockRequest(String name, Duration ttl, boolean isReentrant, boolean throwsOnOutage) {}
