package io.fencegate.proxy.backend;

/**
 * Names one acquire at every proxy, so that a client can repeat or cancel it.
 *
 * @param id random text that only one client uses
 * @param serial distinguishes the acquires of one name with this ID
 */
public record RequestId(String id, long serial) {}
