package io.fencegate.app.timeline;

import io.fencegate.app.audit.TimeOptions;
import io.fencegate.app.cli.Formats;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.recovery.RecordHandler;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.sender.Identity;
import java.util.HexFormat;
import java.util.function.Supplier;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Turns records into a timeline. A tenure lasts from a fence to the next one of its resource: the journal has no
 * releases. A write is drawn in the lane of its sender, who may have used another holder's ticket.
 */
final class TimelineBuilder implements RecordHandler {
    private static final int PAGE_LENGTH = 1024;
    private static final Supplier<String> NO_DETAIL = () -> "";

    private final Int2ObjectHashMap<Page> pages = new Int2ObjectHashMap<>();
    private final Timeline timeline;
    private JournalReader reader;
    private final TimeOptions times;

    /** The current tenures of consecutive handles; a token of 0 means none. */
    private static final class Page {
        private final long[] tokens = new long[PAGE_LENGTH];
        private final long[] startsNs = new long[PAGE_LENGTH];
        private final short[] lanes = new short[PAGE_LENGTH];
        private final short[] resources = new short[PAGE_LENGTH];

        /** The lane of the session that opened last, plus 1; 0 until that is known. */
        private final short[] senders = new short[PAGE_LENGTH];
    }

    TimelineBuilder(final Timeline timeline, final TimeOptions times) {
        this.timeline = timeline;
        this.times = times;
    }

    /** Sets where the next records come from. They must continue the same history. */
    void readFrom(final JournalReader nextReader) {
        reader = nextReader;
    }

    @Override
    public void onRecord(final RecordView record) {
        if (record.isPlaceholder()) {
            return;
        }
        final boolean isDrawn = times.contains(record.timestampNs());
        final boolean isOpen =
                record.kind() == RecordView.Kind.FENCE_RAISED || record.kind() == RecordView.Kind.RESOURCE_REOPENED;
        // The clock may have stepped out of the range and back.
        if (isOpen && (isDrawn || timeline.records > 0)) {
            setSender(record, laneName(record));
        }
        if (!isDrawn) {
            return;
        }
        timeline.records++;
        timeline.firstNs = Math.min(timeline.firstNs, record.timestampNs());
        timeline.lastNs = Math.max(timeline.lastNs, record.timestampNs());
        switch (record.kind()) {
            case FENCE_RAISED -> onFence(record);
            case FENCE_RECLAIMED -> endTenure(pageOf(record), slotOf(record), record.timestampNs());
            case WRITE_ACCEPTED, RESOURCE_TRIMMED -> onWrite(record);
            case REQUEST_REFUSED -> onRefusal(record);
            default -> {
                // A gateway's start, a reopen and assigned offsets change no fence.
            }
        }
    }

    /** Ends the tenures that are still open. */
    void finish() {
        for (final Page page : pages.values()) {
            for (int slot = 0; slot < PAGE_LENGTH; slot++) {
                endTenure(page, slot, timeline.lastNs);
            }
        }
    }

    /** Returns who raised a fence before the first record that is drawn. */
    private Identity earlierHolder(final RecordView record, final long token) {
        return Identity.orNone(reader.holder(record, token));
    }

    private void setSender(final RecordView record, final String lane) {
        pageOf(record).senders[slotOf(record)] = (short) (timeline.lanes.numberOf(lane) + 1);
    }

    private void onFence(final RecordView fence) {
        final Page page = pageOf(fence);
        endTenure(page, slotOf(fence), fence.timestampNs());
        startTenure(page, fence, fence.token(), laneName(fence), fence.timestampNs());
    }

    private void onWrite(final RecordView write) {
        final Page page = pageOf(write);
        final int slot = slotOf(write);
        if (page.tokens[slot] != write.token()) {
            startEarlierTenure(page, write, write.token());
        }
        if (page.senders[slot] == 0) {
            setSender(write, nameOrUnknown(Identity.orNone(reader.sender(write))));
        }
        timeline.writes.add(
                page.senders[slot] - 1,
                page.resources[slot],
                write.timestampNs(),
                write.timestampNs(),
                write.token(),
                timeline.writes.isMerged() ? NO_DETAIL : () -> describeWrite(write));
    }

    private String describeWrite(final RecordView write) {
        if (write.kind() == RecordView.Kind.RESOURCE_TRIMMED) {
            return "trim offsetBefore=" + write.offsetTrimmed() + " position=" + write.position();
        }
        final long offset = reader.offset(write);
        return (write.isDeletion() ? "deletion " : "")
                + ((write.flags() & RecordView.FLAG_CHUNK) == 0 ? "" : "snapshot chunk ")
                + "sequence=" + write.sequence() + " length=" + write.bytes().capacity() + " position="
                + write.position()
                + (offset < 0 ? "" : " offset=" + offset)
                + (write.batchCount() > 1
                        ? " batchIndex=" + write.batchIndex() + " batchCount=" + write.batchCount()
                        : "");
    }

    private void onRefusal(final RecordView refusal) {
        if (refusal.handle() != RecordView.NO_HANDLE
                && refusal.fenceToken() != 0
                && pageOf(refusal).tokens[slotOf(refusal)] == 0
                && !nameOf(earlierHolder(refusal, refusal.fenceToken())).isEmpty()) {
            startEarlierTenure(pageOf(refusal), refusal, refusal.fenceToken());
        }
        timeline.refusals.add(
                timeline.lanes.reservedNumberOf(laneName(refusal)),
                timeline.resources.reservedNumberOf(reader.resource(refusal)),
                refusal.timestampNs(),
                refusal.timestampNs(),
                refusal.token(),
                () -> describe(refusal));
    }

    /** Shows a tenure that began before the range from the range's start. */
    private void startEarlierTenure(final Page page, final RecordView record, final long token) {
        startTenure(page, record, token, nameOrUnknown(earlierHolder(record, token)), timeline.firstNs);
    }

    private void startTenure(
            final Page page, final RecordView record, final long token, final String lane, final long startNs) {
        final int slot = slotOf(record);
        page.tokens[slot] = token;
        page.startsNs[slot] = startNs;
        page.lanes[slot] = (short) timeline.lanes.numberOf(lane);
        page.resources[slot] = (short) timeline.resources.numberOf(reader.resource(record));
    }

    private void endTenure(final Page page, final int slot, final long endNs) {
        if (page.tokens[slot] != 0) {
            // The clock may have stepped back.
            timeline.tenures.add(
                    page.lanes[slot],
                    page.resources[slot],
                    page.startsNs[slot],
                    Math.max(endNs, page.startsNs[slot]),
                    page.tokens[slot],
                    NO_DETAIL);
            page.tokens[slot] = 0;
        }
    }

    private Page pageOf(final RecordView record) {
        return pages.computeIfAbsent(record.handle() / PAGE_LENGTH, number -> new Page());
    }

    private static int slotOf(final RecordView record) {
        return record.handle() % PAGE_LENGTH;
    }

    private static String laneName(final RecordView record) {
        final String name = nameOf(Identity.of(record));
        return name.isEmpty() ? "client " + Formats.clientId(record.clientId()) : name;
    }

    private static String nameOrUnknown(final Identity identity) {
        final String name = nameOf(identity);
        return name.isEmpty() ? "(unknown holder)" : name;
    }

    /** The principal comes first, because no client can choose it. */
    private static String nameOf(final Identity identity) {
        final boolean hasBoth =
                !identity.principal().isEmpty() && !identity.label().isEmpty();
        return hasBoth ? identity.principal() + " (" + identity.label() + ")" : identity.principal() + identity.label();
    }

    private static String describe(final RecordView refusal) {
        final Verdict verdict = Verdict.ofCode(refusal.verdictCode());
        return (verdict == null ? "verdict" + refusal.verdictCode() : verdict.name())
                + (refusal.sequence() == 0 ? " open" : " sequence=" + refusal.sequence())
                + (refusal.refusedLength() < 0
                        ? ""
                        : " length=" + refusal.refusedLength() + " payloadCrc="
                                + HexFormat.of().toHexDigits(refusal.refusedCrc()))
                + " fenceToken=" + refusal.fenceToken() + " position=" + refusal.position();
    }
}
