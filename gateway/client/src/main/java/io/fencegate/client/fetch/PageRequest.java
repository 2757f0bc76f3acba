package io.fencegate.client.fetch;

import io.fencegate.client.log.ResourceInfo;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Collects one partition's part of a listing, in as many pages as it takes. Used on the client's thread. */
final class PageRequest extends LinkRequest {
    private final List<ResourceInfo> entries = new ArrayList<>();
    private final Partition partition;
    private final byte[] prefix;
    private final int limit;
    private byte[] after;
    private boolean isInFlight;
    private boolean isComplete;
    private Verdict failure;

    PageRequest(final Partition partition, final String prefix, final String after, final int limit) {
        this.partition = partition;
        this.prefix = prefix.getBytes(StandardCharsets.UTF_8);
        this.after = after.getBytes(StandardCharsets.UTF_8);
        this.limit = limit;
    }

    /** Returns false if the gateway cannot serve the request now, so that the next one should be delayed. */
    boolean onPage(final Verdict verdict, final List<ResourceInfo> page, final boolean hasMore) {
        isInFlight = false;
        if (verdict == Verdict.RECOVERING || verdict == Verdict.OVERLOADED) {
            return false;
        }
        if (verdict != Verdict.FOUND) {
            fail(verdict);
            return true;
        }
        for (final ResourceInfo entry : page) {
            final byte[] name = entry.name().getBytes(StandardCharsets.UTF_8);
            if (Arrays.compareUnsigned(name, after) <= 0) {
                fail(Verdict.MALFORMED);
                return true;
            }
            after = name;
            entries.add(entry);
        }
        isComplete = !hasMore || entries.size() >= limit;
        return isComplete || !page.isEmpty();
    }

    Partition partition() {
        return partition;
    }

    List<ResourceInfo> entries() {
        return entries;
    }

    Verdict failure() {
        return failure;
    }

    @Override
    boolean wantsRequest() {
        return !isInFlight && !isEnded();
    }

    @Override
    boolean encode(final FetchConnection connection, final long correlationId) {
        connection.encodeList(correlationId, partition, prefix, after, limit - entries.size());
        return false;
    }

    @Override
    void onSent() {
        isInFlight = true;
    }

    @Override
    void onConnectionLost() {
        isInFlight = false;
    }

    @Override
    protected void fail(final Verdict verdict) {
        failure = verdict;
    }

    @Override
    protected boolean isEnded() {
        return isComplete || failure != null;
    }
}
