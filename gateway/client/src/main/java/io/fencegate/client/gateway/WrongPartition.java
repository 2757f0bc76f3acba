package io.fencegate.client.gateway;

import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Verdict;

/** Describes the number of partitions that a gateway sends with {@code WRONG_PARTITION}. Stateless. */
public final class WrongPartition {
    private WrongPartition() {}

    /** Returns {@code partitions=COUNT}; or nothing for another verdict, or if the gateway's release sends no count. */
    public static String details(final Verdict verdict, final long count) {
        return verdict == Verdict.WRONG_PARTITION && count > 0 && count <= Partition.COUNT_MAX
                ? "partitions=" + count
                : "";
    }
}
