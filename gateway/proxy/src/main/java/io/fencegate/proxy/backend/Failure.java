package io.fencegate.proxy.backend;

/**
 * Why a command failed.
 *
 * @param verdict the first word of the error reply, such as {@code STALE_TOKEN}
 * @param message the cause, its facts and the remedy; it holds no secret, seal or ticket
 */
public record Failure(String verdict, String message) {}
