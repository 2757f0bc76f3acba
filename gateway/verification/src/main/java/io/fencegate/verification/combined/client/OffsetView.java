package io.fencegate.verification.combined.client;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.LogReader;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.fetch.PendingList;
import io.fencegate.client.link.CallTimer;
import io.fencegate.client.log.Offsets;
import io.fencegate.client.log.ResourceInfo;
import io.fencegate.core.grant.Partition;
import io.fencegate.verification.checker.model.OffsetRecord;
import io.fencegate.verification.checker.model.StoredRecord;
import io.fencegate.verification.harness.Checks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a read from one offset returns.
 *
 * @param records the records, with the chunks of snapshots
 * @param offsetNext the resource's next offset, or its first one if the read was refused
 * @param isRefused whether the read was refused as trimmed
 */
record OffsetView(List<OffsetRecord> records, long offsetNext, boolean isRefused) {
    /**
     * Reads a resource from its first offset, and checks that reads from other offsets and {@code list} agree with that.
     *
     * @return empty if the resource has changed meanwhile, as it can by automatic retention
     */
    static Optional<OffsetView> readAll(
            final String source,
            final FencegateClient client,
            final Partition partition,
            final String name,
            final boolean isKept) {
        final List<ResourceInfo> listed = list(client, partition, name);
        final OffsetView all = read(client, name, Offsets.FIRST);
        final long first = all.offsetFirst();
        final List<Long> starts = List.of(0L, Math.max(0, first - 1), (first + all.offsetNext) / 2, all.offsetNext);
        final List<OffsetView> parts =
                starts.stream().map(start -> read(client, name, start)).toList();
        if (!listed.equals(list(client, partition, name))) {
            return Optional.empty();
        }

        final String what = source + " has offsets " + first + " to " + all.offsetNext + " of " + name + ", but ";
        for (int i = 0; i < all.records.size(); i++) {
            if (all.records.get(i).offset() != first + i) {
                throw Checks.violation(what + "returns " + all.records.get(i) + " for offset " + (first + i));
            }
        }
        for (int i = 0; i < starts.size(); i++) {
            if (!parts.get(i).equals(all.from(starts.get(i)))) {
                throw Checks.violation(what + "a read from " + starts.get(i) + " returns " + parts.get(i));
            }
        }
        if (all.isRefused || !all.isListedAs(listed, isKept)) {
            throw Checks.violation(what + "lists " + listed + " for " + all);
        }
        return Optional.of(all);
    }

    /** The client knows one partition, which may be a restored backup, so its own {@code list} would be refused. */
    private static List<ResourceInfo> list(final FencegateClient client, final Partition partition, final String name) {
        final PendingList list = new PendingList(name, "", Integer.MAX_VALUE);
        final CallTimer timer = new CallTimer(client::poll);
        timer.begin(ClientConfig.CALL_TIMEOUT_DEFAULT_NS);
        list.attachOnly(client.fetchLinks(), partition);
        try {
            while (!list.isEnded()) {
                if (timer.isOver()) {
                    throw list.unreachable();
                }
                timer.idle(0);
            }
        } finally {
            list.detach();
        }
        return list.result().stream().filter(info -> info.name().equals(name)).toList();
    }

    private static OffsetView read(final FencegateClient client, final String name, final long offset) {
        final List<OffsetRecord> records = new ArrayList<>();
        try (LogReader reader = client.read(name, offset).includeSnapshots()) {
            reader.readAll(record -> {
                final long content = StoredRecord.contentOf(record.copy().payload());
                final StoredRecord stored = new StoredRecord(record.token(), record.position(), content);
                records.add(
                        new OffsetRecord(record.offset(), stored, record.isSnapshotChunk(), record.isLastOfBatch()));
            });
            return new OffsetView(records, reader.nextOffset(), false);
        } catch (final HistoryTrimmedException trimmed) {
            return new OffsetView(records, trimmed.firstOffset(), true);
        }
    }

    private long offsetFirst() {
        return offsetNext - records.size();
    }

    /** Returns what a read from an offset must return, if this is the read from the first. */
    private OffsetView from(final long offset) {
        return offset < offsetFirst()
                ? new OffsetView(List.of(), offsetFirst(), true)
                : new OffsetView(records.subList((int) (offset - offsetFirst()), records.size()), offsetNext, false);
    }

    private boolean isListedAs(final List<ResourceInfo> listed, final boolean isKept) {
        if (offsetNext == 0 || listed.size() != 1) {
            return offsetNext == 0 && listed.stream().allMatch(info -> info.isKept() && info.nextOffset() == 0);
        }
        final ResourceInfo info = listed.get(0);
        return info.firstOffset() == offsetFirst()
                && info.nextOffset() == offsetNext
                && info.bytes() == bytes()
                && info.isKept() == isKept
                && records.stream().allMatch(record -> record.stored().token() <= info.fenceToken());
    }

    private long bytes() {
        return records.stream().mapToLong(record -> record.stored().length()).sum();
    }

    @Override
    public String toString() {
        return records.size() + " records of " + bytes() + " bytes"
                + (isRefused ? " and a refusal with first offset " : " up to offset ") + offsetNext;
    }
}
