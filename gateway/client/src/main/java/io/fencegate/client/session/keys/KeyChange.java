package io.fencegate.client.session.keys;

import io.fencegate.core.grant.SealKey.Action;

/**
 * Public API: a signed request to add or retire a seal key.
 *
 * <p>Immutable and thread-safe.
 *
 * @param action whether to add or retire the key
 * @param fingerprint the key's fingerprint
 * @param revision the expected revision of the live keys
 * @param mac the result of {@link io.fencegate.core.grant.Sealer#change} with the newest live key
 */
public record KeyChange(Action action, long fingerprint, long revision, long mac) {}
