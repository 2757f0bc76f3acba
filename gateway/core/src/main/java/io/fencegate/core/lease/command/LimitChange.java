package io.fencegate.core.lease.command;

import io.fencegate.core.grant.LeaseLimit;
import java.util.Map;

/**
 * A command that sets the limits of the lease table.
 *
 * <p>Immutable and thread-safe.
 *
 * @param revisionExpected the revision of the limits that the client last read
 * @param values an unvalidated value for every limit, including those that do not change
 */
public record LimitChange(long clientId, long requestId, long revisionExpected, Map<LeaseLimit, Long> values) {}
