package io.fencegate.core.grant;

/**
 * Internal: when the last lease of a resource ended.
 *
 * @param agoMs no lease of the resource has ended more recently than this, in milliseconds of the leader's wall
 *     clock
 * @param isExact whether a lease ran to its deadline or was revoked at that time; otherwise the sequencer does not know
 *     what happened then, or the lease was released without a delay and so may not have been used
 */
public record LastEnd(long agoMs, boolean isExact) {}
