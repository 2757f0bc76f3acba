package io.fencegate.client.fetch;

import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.ResourceName;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Lists resources at all partitions at once, and merges the results in byte order of the names. There is a result
 * only if every one of them has responded.
 *
 * <p>Used on the client's thread.
 */
public final class PendingList {
    private static final Comparator<ResourceInfo> BY_NAME =
            Comparator.comparing(entry -> entry.name().getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

    private final String prefix;
    private final String after;
    private final int limit;

    /** Empty until the listing is attached. */
    private List<PageRequest> partitions = List.of();

    /** Throws {@link IllegalArgumentException} if an argument is invalid. */
    public PendingList(final String prefix, final String after, final int limit) {
        checkBound("prefix", prefix);
        checkBound("after", after);
        if (limit < 1) {
            throw new IllegalArgumentException("The limit must be positive: limit=" + limit);
        }
        this.prefix = prefix;
        this.after = after;
        this.limit = limit;
    }

    static void checkBound(final String what, final String bound) {
        if (bound == null || !bound.isEmpty() && !ResourceName.isValid(bound)) {
            throw new IllegalArgumentException(
                    "Expected a name or an empty string; " + ResourceName.RULE + ": " + what + "=" + bound);
        }
    }

    /** Starts or continues on a client's links. */
    public void attach(final FetchLinks links) {
        if (partitions.isEmpty()) {
            partitions = IntStream.range(0, links.count())
                    .mapToObj(index -> new PageRequest(new Partition(index, links.count()), prefix, after, limit))
                    .toList();
        }
        partitions.forEach(request -> links.get(request.partition().index()).add(request));
    }

    /** Lists only one partition, on the links of a client that knows no other gateway than that partition's. */
    public void attachOnly(final FetchLinks links, final Partition partition) {
        partitions = List.of(new PageRequest(partition, prefix, after, limit));
        links.get(0).add(partitions.get(0));
    }

    /** Sets {@link LinkRequest#observe} for all partitions. The listing must be attached. */
    public void observe(final Runnable onChange) {
        partitions.forEach(request -> request.observe(onChange));
    }

    public void detach() {
        partitions.forEach(LinkRequest::detach);
    }

    /** Returns a count that changes with each page. */
    public long responses() {
        return partitions.stream().mapToLong(LinkRequest::responses).sum();
    }

    /** Returns the longest {@link LinkRequest#silentNs} of the partitions that have yet to respond. */
    public long silentNs(final long waitedNs) {
        return partitions.stream()
                .filter(request -> !request.isEnded())
                .mapToLong(request -> request.silentNs(waitedNs))
                .max()
                .orElse(waitedNs);
    }

    /** Returns whether {@link #result} may be called. */
    public boolean isEnded() {
        return !partitions.isEmpty() && partitions.stream().allMatch(PageRequest::isEnded)
                || partitions.stream().anyMatch(request -> request.failure() != null);
    }

    /** Returns the entries, or throws a partition's refusal. */
    public List<ResourceInfo> result() {
        for (final PageRequest request : partitions) {
            if (request.failure() != null) {
                throw new RefusedException(
                        request.failure(), prefix, 0, "during=list partition=" + request.partition());
            }
        }
        return partitions.stream()
                .flatMap(request -> request.entries().stream())
                .sorted(BY_NAME)
                .limit(limit)
                .toList();
    }

    /** Returns the exception for a caller whose time has run out. */
    public NotReachableException unreachable() {
        final String late = partitions.stream()
                .filter(request -> !request.isEnded())
                .findFirst()
                .map(request -> " partition=" + request.partition().index() + request.outage())
                .orElse("");
        return NotReachableException.ofGateway("unreachable=gateway during=list" + late, null);
    }
}
