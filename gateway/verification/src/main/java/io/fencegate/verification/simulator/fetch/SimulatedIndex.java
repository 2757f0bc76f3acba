package io.fencegate.verification.simulator.fetch;

import io.fencegate.codecs.RecordFlags;
import io.fencegate.codecs.packed.FetchedRecords;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.storage.fetch.LogBounds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A model of the index: each resource's records in memory, numbered by the shipped {@link FenceLedger}. Its bounds are
 * those of the resource that was selected last.
 *
 * <p>One thread.
 */
final class SimulatedIndex implements LogBounds, AutoCloseable {
    private final FenceLedger ledger = new FenceLedger(1);
    private final Map<String, Integer> handles = new HashMap<>();
    private final Map<Integer, List<Stored>> recordsByHandle = new HashMap<>();
    private final TreeMap<Long, Long> generationStarts = new TreeMap<>();
    private final boolean knowsGenerations;
    private final boolean hasSummary;
    private FenceState selected;
    private List<Stored> records;
    private long position;

    /** A record as a response needs it. */
    record Stored(
            long token,
            long sequence,
            long generation,
            long position,
            int crc,
            int batchIndex,
            int batchCount,
            int flags,
            byte[] payload) {
        /** Adds it to a response, and returns where it ends. */
        int encode(final MutableDirectBuffer message, final int at, final boolean hasPayload) {
            return new FetchedRecords.Encoder()
                    .wrap(message, at)
                    .token(token)
                    .sequence(sequence)
                    .generation(generation)
                    .position(position)
                    .payloadCrc(crc)
                    .batchIndex(batchIndex)
                    .batchCount(batchCount)
                    .flags(flags)
                    .payload(new UnsafeBuffer(payload), 0, hasPayload ? payload.length : 0);
        }
    }

    /**
     * Without {@code knowsGenerations}, it acts as if retention had removed the starts of the generations and the trimmed
     * records. Without {@code hasSummary}, that was the retention of an earlier release.
     */
    SimulatedIndex(final boolean knowsGenerations, final boolean hasSummary) {
        this.knowsGenerations = knowsGenerations;
        this.hasSummary = hasSummary;
    }

    void catchUp(final FetchSource source) {
        final long durable = source.durablePosition();
        if (durable > position) {
            source.read(position, durable, this::onRecord);
            position = durable;
        }
    }

    boolean isNumbered() {
        return ledger.isNumbered();
    }

    void select(final String resource) {
        final Integer handle = handles.get(resource);
        selected = handle == null ? new FenceState() : ledger.read(handle, new FenceState());
        records = recordsByHandle.getOrDefault(handle, List.of());
    }

    Stored record(final long offset) {
        return records.get((int) (offset - offsetStored()));
    }

    @Override
    public long incarnation() {
        return selected.incarnation();
    }

    @Override
    public long offsetFirst() {
        return Math.max(selected.offsetTrimmed(), offsetStored());
    }

    @Override
    public long offsetNext() {
        return selected.offsetNext();
    }

    @Override
    public long generationEnd(final long generation) {
        final Map.Entry<Long, Long> next = generationStarts.higherEntry(generation);
        if (next == null) {
            return Long.MAX_VALUE;
        }
        return knowsGenerations ? next.getValue() - 1 : UNKNOWN;
    }

    @Override
    public boolean hasReached(final long generation, final long recordPosition) {
        return hasSummary
                && recordPosition < generationStarts.higherEntry(generation).getValue();
    }

    @Override
    public boolean isRecord(final long offset, final long generation, final long recordPosition) {
        return isStored(offset)
                && record(offset).generation() == generation
                && record(offset).position() == recordPosition;
    }

    @Override
    public boolean areChunksFrom(final long offset) {
        return (knowsGenerations || hasSummary)
                && offset >= offsetStored()
                && LongStream.range(offset, offsetFirst())
                        .allMatch(at -> record(at).flags() != RecordFlags.NONE);
    }

    boolean isStored(final long offset) {
        return offset >= offsetStored() && (knowsGenerations || offset >= offsetFirst() || offset == offsetNext() - 1);
    }

    @Override
    public void close() {
        ledger.close();
    }

    private long offsetStored() {
        return offsetNext() - records.size();
    }

    private void onRecord(final RecordView record) {
        final String violation = ledger.apply(record);
        if (violation != null) {
            throw new IllegalStateException("the ledger refuses position=" + record.position() + ": " + violation);
        }
        final byte[] bytes = new byte[record.bytes().capacity()];
        record.bytes().getBytes(0, bytes);
        switch (record.kind()) {
            case GENERATION_STARTED -> generationStarts.put(record.generation(), record.position());
            case FENCE_RAISED -> handles.put(new String(bytes, StandardCharsets.UTF_8), record.handle());
            case FENCE_RECLAIMED -> handles.values().remove(record.handle());
            case WRITE_ACCEPTED -> onWrite(record, bytes);
            default -> {
                // Only the ledger needs it.
            }
        }
    }

    private void onWrite(final RecordView record, final byte[] payload) {
        if (record.isDeletion()) {
            recordsByHandle.remove(record.handle());
            return;
        }
        recordsByHandle
                .computeIfAbsent(record.handle(), handle -> new ArrayList<>())
                .add(new Stored(
                        record.token(),
                        record.sequence(),
                        record.generation(),
                        record.position(),
                        record.payloadCrc(),
                        record.batchIndex(),
                        record.batchCount(),
                        record.flags(),
                        payload));
    }
}
