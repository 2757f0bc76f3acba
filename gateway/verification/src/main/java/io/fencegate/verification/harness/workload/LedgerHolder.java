package io.fencegate.verification.harness.workload;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.PolledLog;
import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.InDoubtException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.LogRecord;
import io.fencegate.client.log.LogState;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Ticket;
import io.fencegate.core.grant.Verdict;
import io.fencegate.harness.Replies;
import io.fencegate.verification.checker.log.StoredLogs;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.client.HistoryRecorder;
import io.fencegate.verification.harness.client.RecordedClient;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.Words;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;

/**
 * A Java standby that takes the ledger over again and again, appends batches and takes snapshots. Its state is a digest
 * of all records, which {@link StoredLogs} recomputes from the journal. Confined to its client's thread.
 */
final class LedgerHolder implements LogState {
    static final String RESOURCE = "ledger";

    private static final Duration TTL = Duration.ofSeconds(2);
    private static final long PACE_MS = 40;
    private static final int APPENDS_MAX = 12;
    /** A snapshot takes two chunks. */
    private static final int PADDING_LENGTH = 33 << 10;

    private final RemoteHistory.Client name;
    private final RecordedClient client;
    private final ClusterWorkload workload;
    private final Random random;
    private PolledLog log;
    private int digest;
    private long snapshotPrevious;
    private int tenures;

    LedgerHolder(final String actor, final RecordedClient client, final ClusterWorkload workload, final Random random) {
        name = new RemoteHistory.Client(actor, RESOURCE);
        this.client = client;
        this.workload = workload;
        this.random = random;
    }

    void run(final BooleanSupplier isRunning) {
        log = client.log(RESOURCE, this);
        final LeaseCycle turns = new LeaseCycle(() -> client.acquire(RESOURCE, TTL, Duration.ZERO), client::release);
        while (isRunning.getAsBoolean()) {
            turns.take(this::hold);
            for (int i = 0; i < 4; i++) {
                log.poll();
                client.poll(PACE_MS);
            }
        }
        log.close();
    }

    private void hold(final Grant grant) {
        if (++tenures % 4 == 3) {
            log.close();
            digest = 0;
            log = client.log(RESOURCE, this);
        }
        try (FencedWriter writer = client.openOrThrow(grant)) {
            try {
                final Replies.Lock lock = new Replies.Lock(Ticket.format(grant), grant.token(), writer.nextOffset());
                log.takeOver(writer);
                workload.history().onStateBuilt(name, grant.token(), digest);
                workload.coverage().add(Case.LEDGER_TAKE_OVER);
                write(lock);
            } finally {
                log.stepDown();
            }
            Checks.requireOffsetMismatch(
                    RESOURCE, writer.nextOffset(), random, wrong -> writer.writeIfNext(wrong, new byte[1]));
            workload.coverage().add(Case.OFFSET_MISMATCH);
        } catch (final FencedException | InDoubtException | NotReachableException ended) {
            // A standby again. Any other exception fails the run.
        }
    }

    private void write(final Replies.Lock lock) {
        for (int left = 1 + random.nextInt(APPENDS_MAX); left > 0; left--) {
            append(lock, RemoteHolder.nextBatch(random));
            client.poll(PACE_MS);
        }
        if (tenures % 8 == 1) {
            snapshot(lock.token());
        }
    }

    /** An ordinary snapshot trims at least as far as this holder's previous one. */
    private void snapshot(final long token) {
        final boolean trimsAll = tenures % 16 == 1;
        final long offset = trimsAll ? log.snapshotAndTrim() : log.snapshot();
        workload.history().onTrimmed(name, token, trimsAll ? offset : snapshotPrevious);
        snapshotPrevious = offset;
        workload.coverage().add(Case.SNAPSHOT);
    }

    private void append(final Replies.Lock lock, final List<byte[]> batch) {
        final long offset = log.nextOffset();
        final long calledNs = System.nanoTime();
        String outcome = Words.IN_DOUBT;
        long replied = Event.NO_OFFSET;
        try {
            replied = log.append(batch);
            outcome = Verdict.ACCEPTED.name();
            workload.coverage().add(Case.LEDGER_BATCH);
        } catch (final RefusedException refused) {
            outcome = refused.verdict().name();
            throw refused;
        } finally {
            workload.history().onAppended(name, calledNs, lock, offset, batch, outcome, replied);
        }
    }

    @Override
    public void apply(final LogRecord record) {
        digest = StoredLogs.digest(digest, record.offset(), record.token(), HistoryRecorder.crcOf(record.payload()));
    }

    @Override
    public void save(final DataOutputStream out) throws IOException {
        out.write(new byte[PADDING_LENGTH]);
        out.writeInt(digest);
    }

    @Override
    public void load(final DataInputStream in) throws IOException {
        in.readFully(new byte[PADDING_LENGTH]);
        digest = in.readInt();
        workload.coverage().add(Case.SNAPSHOT_LOAD);
    }
}
