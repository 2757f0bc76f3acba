package io.fencegate.proxy.backend;

/**
 * A record of a resource.
 *
 * @param offset its number in the resource
 * @param token the token under which it was written
 * @param payload its bytes
 */
public record StoredRecord(long offset, long token, byte[] payload) {}
