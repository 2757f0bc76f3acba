package io.fencegate.sequencer.charter;

import io.fencegate.core.grant.SealKey;
import io.fencegate.core.lease.command.LeaseLimits;

/**
 * Public API: the initial lease limits and the seal keys of a sequencer node.
 *
 * <p>Immutable.
 *
 * @param limits the limits that the cluster is bootstrapped with; keep them identical on every node, even after a
 *     command changes the limits in effect
 * @param keyFile the source of the seal keys; the log determines which are live. Without keys, grants are not sealed
 */
public record LeaseSettings(LeaseLimits limits, SealKey.Source keyFile) {}
