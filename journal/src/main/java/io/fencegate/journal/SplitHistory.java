package io.fencegate.journal;

import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.fencelog.HistorySummary;
import io.fencegate.journal.fencelog.TrimmedHistory;
import io.fencegate.journal.queue.QueueRecordSource;
import io.fencegate.journal.recovery.Checkpoint;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.journal.recovery.RecordChain;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.journal.sender.SenderTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.ToIntFunction;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Distributes a journal's history to its children in one pass. Each record goes to the child that has its name, and
 * the others get a placeholder, so that positions, generations and incarnations stay what they were.
 *
 * <p>Not thread-safe.
 */
final class SplitHistory implements AutoCloseable {
    private static final int NOBODY = -1;
    private static final int EVERYBODY = -2;
    private static final int PROGRESS_MASK = 0xFFFF;

    /** The parent's state after the last record that was distributed. */
    private final FenceLedger table = new FenceLedger(new SecureRandom().nextLong());

    /** For each handle, the child that has its current or last name. */
    private final Int2IntHashMap owners = new Int2IntHashMap(NOBODY);

    private final FenceState resource = new FenceState();
    private final RecordCopy copy = new RecordCopy();
    private final RecordCopy placeholder = new RecordCopy();
    private final RecordCopy added = new RecordCopy();
    private final JournalDirectory directory;
    private final long journalId;
    private final List<SplitChild> children;
    private final ToIntFunction<String> router;
    private long generation;
    private long position;
    private long timestampNs;

    SplitHistory(
            final JournalDirectory directory,
            final long journalId,
            final List<SplitChild> children,
            final ToIntFunction<String> router) {
        this.directory = directory;
        this.journalId = journalId;
        this.children = children;
        this.router = router;
    }

    /** Returns the index of the child that has a handle's name, or a negative number. */
    int ownerOf(final int handle) {
        return owners.get(handle);
    }

    /** Distributes the start of history and all records up to the recovered end. */
    void replay(final Checkpoint end, final LongConsumer onPosition) throws IOException {
        final RecordView record = new RecordView();
        try (TrimmedHistory history = TrimmedHistory.open(directory);
                QueueRecordSource records = new QueueRecordSource(directory, journalId, false)) {
            if (history.checkpoint().position() > 0) {
                begin(history);
            }
            final RecordChain chain = new RecordChain(records, journalId, history.checkpoint(), end.position());
            while (chain.position() < end.position() && chain.next(record)) {
                distribute(record);
                if ((position & PROGRESS_MASK) == 0) {
                    onPosition.accept(position);
                }
            }
            if (position != end.position()) {
                throw corrupt("the history does not end at position=" + end.position());
            }
        }
    }

    private void begin(final TrimmedHistory history) throws IOException {
        final Checkpoint start = history.checkpoint();
        position = start.position();
        table.restoreHeader(history);
        while (history.nextResource(resource)) {
            require(table.restore(resource));
        }
        if (table.size() != start.resources()) {
            throw corrupt("the start of history is damaged: file=" + history.file());
        }
        restoreResources();

        final RecordView record = new RecordView();
        try (QueueRecordSource records = new QueueRecordSource(directory, journalId, false)) {
            if (!records.resume(start, record) || !record.isIntact() || record.position() != position) {
                throw corrupt("the record at the start of history is damaged or missing");
            }
            placeholder.placeholderFor(record);
        }
        try (SenderTable senders = SenderTable.read(directory)) {
            for (final SplitChild child : children) {
                // Each child drops the others' resources from its summary.
                child.beginAt(history, senders, HistorySummary.read(directory), placeholder);
            }
        }
    }

    /** The names that were reclaimed before the start of history are unknown, so every child gets the highest token. */
    private void restoreResources() {
        int handleHighest = RecordView.NO_HANDLE;
        long reclaimedToken = 0;
        for (int handle = 0; handle < table.size(); handle++) {
            if (table.read(handle, resource).reclaimedToken() > reclaimedToken) {
                reclaimedToken = resource.reclaimedToken();
                handleHighest = handle;
            }
            if (!resource.isVacant()) {
                children.get(assign(handle, resource.name())).restore(handle, resource);
            }
        }
        for (int index = 0; reclaimedToken > 0 && index < children.size(); index++) {
            if (index != ownerOf(handleHighest)) {
                children.get(index)
                        .restore(
                                handleHighest,
                                new FenceState().fence(0, 0, 0, true).reclaimed(reclaimedToken, true));
            }
        }
    }

    private void distribute(final RecordView record) throws IOException {
        final int receiver = receiverOf(record);
        generation = record.generation();
        position = record.position();
        timestampNs = record.timestampNs();
        require(table.apply(record));
        placeholder.placeholderFor(record);
        for (int index = 0; index < children.size(); index++) {
            final SplitChild child = children.get(index);
            if (index == receiver || receiver == EVERYBODY) {
                child.appendAndApply(
                        copy.of(record, child.handleOf(record.handle())), generation, record.batchIndex() == 0);
            } else {
                child.append(placeholder, generation, true);
            }
        }
    }

    private int receiverOf(final RecordView record) {
        final int handle = record.handle();
        if (record.kind() == RecordView.Kind.FENCE_RAISED) {
            return assign(handle, record.bytes());
        }
        if (record.kind() == RecordView.Kind.FENCE_RECLAIMED) {
            return receiverOfReclaim(handle, record.token());
        }
        if (handle != RecordView.NO_HANDLE) {
            return ownerOf(handle);
        }
        if (record.kind() != RecordView.Kind.REQUEST_REFUSED) {
            return EVERYBODY;
        }
        // A refusal that names no resource of any child stays with the first.
        return record.isPlaceholder() ? NOBODY : Math.max(0, router.applyAsInt(textOf(record.bytes())));
    }

    /** After power loss, a reclaim may be of a name that no record has. Any child may then have that name. */
    private int receiverOfReclaim(final int handle, final long token) {
        if (handle < 0 || handle >= table.size()) {
            return EVERYBODY;
        }
        if (token <= table.read(handle, resource).reclaimedToken()) {
            return NOBODY;
        }
        return !resource.isVacant() && token == resource.token() ? ownerOf(handle) : EVERYBODY;
    }

    private int assign(final int handle, final DirectBuffer name) {
        final int owner = router.applyAsInt(textOf(name));
        if (owner < 0) {
            throw new JournalForeignException(
                    directory.root().toString(),
                    "it has a resource of another partition than its partition file names");
        }
        owners.put(handle, owner);
        return owner;
    }

    /**
     * Adds what a gateway's start would: a generation with the token floor, and the reclaims and fences that only the
     * fence log holds.
     *
     * @param recovered every resource's state according to recovery
     */
    void appendGeneration(final long next, final long floor, final FenceLedger recovered) throws IOException {
        generation = next;
        add(nextEncoder().encodeGenerationStarted(next, journalId, floor));
        final FenceState logged = new FenceState();
        for (int handle = 0; handle < recovered.size(); handle++) {
            if (!recovered.read(handle, logged).isReclaimJournaled()) {
                add(nextEncoder().encodeFenceReclaimed(handle, logged.reclaimedToken()));
            }
        }
        for (int handle = 0; handle < recovered.size(); handle++) {
            if (!recovered.read(handle, logged).isJournaled()) {
                add(nextEncoder().encodeFenceRaised(fenceOf(logged, handle, logged.name())));
            }
        }
    }

    private RecordEncoder nextEncoder() {
        return added.encoderAt(position + 1, position, timestampNs);
    }

    private void add(final int length) throws IOException {
        distribute(added.encoded(length).view(generation, 0));
    }

    /** Checks that each resource has the same state in its child as recovery has found in the parent. */
    void requireSameState(final FenceLedger recovered) {
        final FenceState inChild = new FenceState();
        for (int handle = 0; handle < recovered.size(); handle++) {
            if (!recovered.read(handle, resource).isVacant()) {
                final FenceLedger child = ownerOf(handle) < 0
                        ? null
                        : children.get(ownerOf(handle)).table();
                final int found = child == null ? RecordView.NO_HANDLE : child.find(resource.name());
                if (found == RecordView.NO_HANDLE || !isSame(resource, child.read(found, inChild))) {
                    throw corrupt("checkpoint does not match the records: name=" + resource.nameText());
                }
            }
        }
    }

    private static boolean isSame(final FenceState a, final FenceState b) {
        final boolean isSameFence = a.token() == b.token()
                && a.clientId() == b.clientId()
                && a.seal() == b.seal()
                && a.runningCrc() == b.runningCrc();
        final boolean isSameRecord = a.lastToken() == b.lastToken()
                && a.lastSequence() == b.lastSequence()
                && a.lastPosition() == b.lastPosition()
                && a.lastPayloadCrc() == b.lastPayloadCrc();
        final boolean hasSameOffsets = a.offsetTrimmed() == b.offsetTrimmed()
                && a.offsetNext() == b.offsetNext()
                && a.incarnation() == b.incarnation()
                && a.isKept() == b.isKept();
        return isSameFence && isSameRecord && hasSameOffsets;
    }

    /**
     * Only fences bind a journal to an external issuer. A child that has none gets one of the parent's, under an unused
     * name.
     */
    void keepIssuer(final LongPredicate isIssuerMark) throws IOException {
        final int handle = findBinding(table, isIssuerMark);
        for (int index = 0; handle != RecordView.NO_HANDLE && index < children.size(); index++) {
            final SplitChild child = children.get(index);
            if (findBinding(child.table(), isIssuerMark) == RecordView.NO_HANDLE) {
                final RaisedFence fence =
                        fenceOf(table.read(handle, resource), child.handleOf(handle), unusedName(index));
                child.appendAndApply(added.encoded(nextEncoder().encodeFenceRaised(fence)), generation, true);
            }
        }
    }

    private int findBinding(final FenceLedger fences, final LongPredicate isIssuerMark) {
        for (int handle = 0; handle < fences.size(); handle++) {
            fences.read(handle, resource);
            if (!resource.isVacant() && resource.token() >= fences.floor() && isIssuerMark.test(resource.seal())) {
                return handle;
            }
        }
        return RecordView.NO_HANDLE;
    }

    private DirectBuffer unusedName(final int child) {
        for (int number = 0; ; number++) {
            final String text = "fencegate.split." + number;
            final DirectBuffer name = new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
            if (router.applyAsInt(text) == child && table.find(name) == RecordView.NO_HANDLE) {
                return name;
            }
        }
    }

    private static RaisedFence fenceOf(final FenceState fence, final int handle, final DirectBuffer name) {
        return new RaisedFence()
                .grant(handle, fence.token(), fence.clientId(), fence.seal())
                .name(name, 0, name.capacity());
    }

    private static String textOf(final DirectBuffer name) {
        return name.capacity() == 0 ? "" : name.getStringWithoutLengthUtf8(0, name.capacity());
    }

    private void require(final String violation) {
        if (violation != null) {
            throw corrupt(violation);
        }
    }

    private JournalCorruptException corrupt(final String reason) {
        return new JournalCorruptException(directory.root().toString(), position, reason);
    }

    @Override
    public void close() {
        table.close();
    }
}
