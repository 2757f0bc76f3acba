package io.fencegate.verification.combined.client;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.LastRecord;
import io.fencegate.client.PolledLog;
import io.fencegate.client.error.FencegateException;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.replay.RecordReplay;
import io.fencegate.client.replay.ReplayRange;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.JournalReader;
import io.fencegate.journal.JournalTrimmedException;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.RecordView;
import io.fencegate.verification.checker.model.LogModel;
import io.fencegate.verification.checker.model.OffsetRecord;
import io.fencegate.verification.checker.model.PartitionModel;
import io.fencegate.verification.checker.model.ResourceModel;
import io.fencegate.verification.checker.model.StoredRecord;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Coverage;
import io.fencegate.verification.harness.deployment.Gateway;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;

/** Compares what a gateway serves, and what a journal stores, with the model. Failures are thrown as a VIOLATION. */
public final class ContentCheck {
    private static final int POLL_LIMIT = 4096;

    private final PackagedDeployment deployment;
    private final ClientConfig config;
    private final Coverage<Count> counts;

    /**
     * What a journal holds.
     *
     * @param positionFirst the first position that retention has kept
     * @param positionLast the last position
     * @param reclaims the number of reclaimed fences
     */
    public record Range(long positionFirst, long positionLast, long reclaims) {}

    /** Creates a check whose clients use the given media driver. */
    public ContentCheck(
            final PackagedDeployment deployment, final String aeronDirectory, final Coverage<Count> counts) {
        this.deployment = deployment;
        this.counts = counts;
        config = new Logins(deployment).operatorConfig(aeronDirectory);
    }

    /**
     * Reads, replays and lists every resource of its partition at a gateway that nobody writes to.
     *
     * @param to the position at which its journal ends, or {@link LogModel#LIVE}
     */
    public void checkGateway(final Gateway gateway, final PartitionModel model, final long to) {
        try (FencegateClient client = FencegateClient.connect(config.withGateway(gateway.channel()))) {
            for (final ResourceModel resource : model.notKept()) {
                await(gateway, resource.name(), source -> tryCheck(source, client, gateway, resource, to));
            }
            for (final LogModel log : model.logs()) {
                await(gateway, log.name(), source -> tryCheck(source, client, gateway, log, to));
            }
            for (final LogModel ledger : List.of(model.ledger(), model.quietLedger())) {
                await(gateway, ledger.name(), source -> checkNewStandby(source, client, ledger, to));
            }
        }
    }

    private static boolean tryCheck(
            final String source,
            final FencegateClient client,
            final Gateway gateway,
            final ResourceModel resource,
            final long to) {
        resource.checkLast(source, read(client, resource.name()), to);
        final List<StoredRecord> replayed = replay(client, resource.name());
        resource.checkHistory(source, replayed, positionFirst(gateway), to);

        final Optional<OffsetView> view =
                OffsetView.readAll(source, client, gateway.partition(), resource.name(), false);
        if (view.isPresent()) {
            final long positionDeleted = replayed.stream()
                    .filter(record -> record.content() == StoredRecord.DELETION)
                    .mapToLong(StoredRecord::position)
                    .max()
                    .orElse(0);
            final List<StoredRecord> records =
                    view.get().records().stream().map(OffsetRecord::stored).toList();
            resource.checkHistory(
                    source + ", read by offset,", records, Math.max(positionFirst(gateway), positionDeleted + 1), to);
            resource.checkOffsets(source, view.get().records());
        }
        return view.isPresent();
    }

    private boolean tryCheck(
            final String source,
            final FencegateClient client,
            final Gateway gateway,
            final LogModel log,
            final long to) {
        final Optional<OffsetView> view = OffsetView.readAll(source, client, gateway.partition(), log.name(), true);
        if (view.isPresent()) {
            log.checkRead(source, view.get().records(), view.get().offsetNext(), to);
            final long positionFirst = positionFirst(gateway);
            final long kept = view.get().records().stream()
                    .filter(record -> record.stored().position() < positionFirst)
                    .count();
            counts.add(Count.KEPT_READ, kept);
        }
        return view.isPresent();
    }

    private static boolean checkNewStandby(
            final String source, final FencegateClient client, final LogModel ledger, final long to) {
        final DigestState state = new DigestState();
        try (PolledLog standby = client.log(ledger.name(), state)) {
            standby.catchUp();
            ledger.checkEnd("a new standby of " + source, standby.nextOffset(), to);
            ledger.checkState("a new standby of " + source, standby.nextOffset(), state.digest());
            return true;
        } catch (final HistoryTrimmedException noSnapshot) {
            throw Checks.violation("a new standby of " + source + " has failed: " + noSnapshot.getMessage());
        }
    }

    /** Repeats a check of one of the gateway's names until it returns true. It gets the gateway's description. */
    private void await(final Gateway gateway, final String name, final Predicate<String> check) {
        if (Partition.indexOf(name, gateway.partition().count())
                != gateway.partition().index()) {
            return;
        }
        deployment.await(
                "a read of " + name,
                () -> attempt("the gateway at " + gateway.addresses().members(), name, check));
    }

    private static boolean attempt(final String source, final String name, final Predicate<String> check) {
        try {
            return check.test(source);
        } catch (final NotReachableException electing) {
            return false;
        } catch (final FencegateException failed) {
            if (failed instanceof RefusedException refused && refused.verdict() == Verdict.TRIMMED) {
                // Automatic retention can overtake a replay.
                return false;
            }
            throw Checks.violation(source + " cannot serve " + name + ": " + failed.getMessage());
        }
    }

    private static Optional<StoredRecord> read(final FencegateClient client, final String name) {
        try {
            final LastRecord last = client.read(name);
            return Optional.of(new StoredRecord(last.token(), last.position(), StoredRecord.contentOf(last.payload())));
        } catch (final RefusedException refused) {
            requireEmpty(refused);
            return Optional.empty();
        }
    }

    private static List<StoredRecord> replay(final FencegateClient client, final String name) {
        final List<StoredRecord> records = new ArrayList<>();
        try (RecordReplay replay = client.replay(ReplayRange.of(name))) {
            replay.readAll(record ->
                    records.add(stored(record.token(), record.position(), record.isDeletion(), record.payload())));
        } catch (final RefusedException refused) {
            requireEmpty(refused);
        }
        return records;
    }

    private static void requireEmpty(final RefusedException refused) {
        if (refused.verdict() != Verdict.NO_RECORD && refused.verdict() != Verdict.UNKNOWN_RESOURCE) {
            throw refused;
        }
    }

    /** Returns the first position that every journal of a gateway has kept. */
    public static long positionFirst(final Gateway gateway) {
        long first = 1;
        for (final Member node : gateway.nodes()) {
            try (JournalReader reader = JournalReader.open(node.journal())) {
                first = Math.max(first, reader.positionFirst());
            }
        }
        return first;
    }

    /** Checks that a journal holds every acknowledged record between its first and last position, and no other. */
    public static Range checkJournal(final Path journal, final PartitionModel model) {
        while (true) {
            try {
                return readJournal(journal, model);
            } catch (final JournalTrimmedException overtaken) {
                // Automatic retention was faster.
            } catch (final JournalCorruptException damaged) {
                throw Checks.violation("the journal " + journal + " cannot be read: " + damaged.getMessage());
            }
        }
    }

    private static Range readJournal(final Path journal, final PartitionModel model) {
        final Map<String, List<StoredRecord>> records = new HashMap<>();
        final long[] reclaims = {0};
        try (JournalReader reader = JournalReader.open(journal)) {
            int count;
            do {
                count = reader.poll(
                        record -> {
                            if (record.kind() == RecordView.Kind.WRITE_ACCEPTED
                                    && !isOfLog(journal, model, reader, record)) {
                                records.computeIfAbsent(reader.resource(record), name -> new ArrayList<>())
                                        .add(stored(
                                                record.token(),
                                                record.position(),
                                                record.isDeletion(),
                                                record.bytes()));
                            }
                            reclaims[0] += record.kind() == RecordView.Kind.FENCE_RECLAIMED ? 1 : 0;
                        },
                        POLL_LIMIT);
            } while (count > 0);
            final Range range = new Range(reader.positionFirst(), reader.position(), reclaims[0]);
            for (final ResourceModel resource : model.notKept()) {
                final List<StoredRecord> own = records.remove(resource.name());
                resource.checkHistory(
                        "the journal " + journal,
                        own == null ? List.of() : own,
                        range.positionFirst,
                        range.positionLast);
            }
            if (!records.isEmpty()) {
                throw Checks.violation("the journal " + journal + " has records of other names: " + records.keySet());
            }
            return range;
        }
    }

    /** Returns whether a write is of a kept resource, and then checks it. */
    private static boolean isOfLog(
            final Path journal, final PartitionModel model, final JournalReader reader, final RecordView record) {
        for (final LogModel log : model.logs()) {
            if (log.name().equals(reader.resource(record))) {
                final StoredRecord stored = stored(record.token(), record.position(), false, record.bytes());
                log.checkRecord(
                        "the journal " + journal,
                        new OffsetRecord(reader.offset(record), stored, record.flags() != 0, record.isBatchEnd()));
                return true;
            }
        }
        return false;
    }

    private static StoredRecord stored(
            final long token, final long position, final boolean isDeletion, final DirectBuffer buffer) {
        final byte[] payload = new byte[buffer.capacity()];
        buffer.getBytes(0, payload);
        return new StoredRecord(token, position, isDeletion ? StoredRecord.DELETION : StoredRecord.contentOf(payload));
    }
}
