package io.fencegate.verification.harness.client;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.LastRecord;
import io.fencegate.client.PolledLog;
import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.lease.PendingLease;
import io.fencegate.client.log.LogState;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.PayloadCrc;
import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.harness.load.Payload;
import io.fencegate.verification.harness.load.WriteTracker;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/** A client whose calls are recorded. A refusal or a timeout is an outcome; any other failure is thrown. Not thread-safe. */
public final class RecordedClient {
    private final List<WriteTracker> trackers = new ArrayList<>();
    private final PayloadCrc crc = new PayloadCrc();
    private final String name;
    private final FencegateClient client;
    private final HistoryRecorder recorder;
    private final Progress progress;

    RecordedClient(
            final String name, final FencegateClient client, final HistoryRecorder recorder, final Progress progress) {
        this.name = name;
        this.client = client;
        this.recorder = recorder;
        this.progress = progress;
    }

    /** Returns the grant, or null if there is none. */
    public Grant acquire(final String resource, final Duration ttl, final Duration wait) {
        final HistoryRecorder.Call call = recorder.call(event(EventKind.ACQUIRE_CALLED, resource));
        try {
            final Grant grant = client.acquire(resource, ttl, wait).grant();
            recorder.add(recorder.end(call, EventKind.ACQUIRE_ENDED)
                    .word(LeaseVerdict.GRANTED)
                    .token(grant.token()));
            progress.onAcknowledged(Operation.LEASE, call.calledNs());
            return grant;
        } catch (final LeaseRefusedException refused) {
            recorder.add(recorder.end(call, EventKind.ACQUIRE_ENDED).word(refused.verdict()));
        } catch (final NotReachableException unanswered) {
            recorder.add(recorder.end(call, EventKind.ACQUIRE_ENDED).word(Words.UNANSWERED));
        }
        return null;
    }

    /** Acquires long names that nobody else uses, all at once and without recording it, to grow the sequencer's log. */
    void acquireMany(final int count) {
        final List<PendingLease> pending = IntStream.range(0, count)
                .mapToObj(i -> client.offerAcquire("bulk-".repeat(24) + i, Duration.ofSeconds(1), Duration.ZERO))
                .toList();
        while (!pending.stream().allMatch(PendingLease::isDone)) {
            poll(0);
        }
    }

    /** Releases a lease. */
    public void release(final Grant grant) {
        final HistoryRecorder.Call call =
                recorder.call(event(EventKind.RELEASE_CALLED, grant.resource()).token(grant.token()));
        try {
            client.release(grant);
            recorder.add(recorder.end(call, EventKind.RELEASE_ENDED).word(LeaseVerdict.RELEASED));
        } catch (final LeaseRefusedException refused) {
            recorder.add(recorder.end(call, EventKind.RELEASE_ENDED).word(refused.verdict()));
        } catch (final NotReachableException unanswered) {
            recorder.add(recorder.end(call, EventKind.RELEASE_ENDED).word(Words.UNANSWERED));
        }
    }

    /** Starts to open a grant that has no tracker yet. */
    public WriteTracker open(final Grant grant, final Payload payload) {
        final WriterHistory history = new WriterHistory(recorder, progress, name, grant);
        final WriteTracker tracker = new WriteTracker(payload, grant, client.openAsync(grant), history);
        trackers.add(tracker);
        return tracker;
    }

    /** Opens a grant that is known to be fenced, and returns whether it was refused as such. The checkers report a success. */
    public boolean openStale(final Grant grant) {
        try {
            openOrThrow(grant).close();
            return false;
        } catch (final RefusedException | NotReachableException failed) {
            return failed instanceof FencedException;
        }
    }

    /** Opens a grant, and throws what the library throws. The caller records its writes. */
    public FencedWriter openOrThrow(final Grant grant) {
        final WriterHistory history = new WriterHistory(recorder, progress, name, grant);
        try {
            final FencedWriter writer = client.open(grant);
            history.onOpened(writer.opened());
            return writer;
        } catch (final RefusedException refused) {
            history.onOpenFailed(
                    refused.verdict().name(), refused instanceof FencedException fenced ? fenced.fenceToken() : 0);
            throw refused;
        } catch (final NotReachableException unanswered) {
            history.onOpenFailed(Words.UNANSWERED, 0);
            throw unanswered;
        }
    }

    /** Starts a standby, whose calls are not recorded. */
    public PolledLog log(final String resource, final LogState state) {
        return client.log(resource, state);
    }

    void read(final String resource) {
        final HistoryRecorder.Call call = recorder.call(event(EventKind.READ_CALLED, resource));
        try {
            final LastRecord last = client.read(resource);
            recorder.add(recorder.end(call, EventKind.READ_ENDED)
                    .word(Verdict.FOUND)
                    .token(last.token())
                    .sequence(last.sequence())
                    .crc(crc.compute(new UnsafeBuffer(last.payload()), 0, last.payload().length))
                    .record(last.generation(), last.position()));
            progress.onAcknowledged(Operation.READ, call.calledNs());
        } catch (final RefusedException refused) {
            recorder.add(recorder.end(call, EventKind.READ_ENDED).word(refused.verdict()));
            if (refused.verdict() == Verdict.NO_RECORD) {
                progress.onAcknowledged(Operation.READ, call.calledNs());
            }
        } catch (final NotReachableException unanswered) {
            recorder.add(recorder.end(call, EventKind.READ_ENDED).word(Words.UNANSWERED));
        }
    }

    /** Runs the duty cycle of the client and of its newest writer for a while. */
    public void poll(final long durationMs) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(durationMs);
        final WriteTracker tracker = trackers.isEmpty() ? null : trackers.get(trackers.size() - 1);
        do {
            if (client.poll() + (tracker == null ? 0 : tracker.poll()) == 0) {
                LockSupport.parkNanos(Clients.IDLE_NS);
            }
        } while (System.nanoTime() - deadlineNs < 0);
        if (tracker != null && tracker.wrong() != null) {
            throw new IllegalStateException(tracker.wrong());
        }
    }

    List<WriteTracker> trackers() {
        return trackers;
    }

    private EventBuilder event(final EventKind kind, final String resource) {
        return recorder.event(System.nanoTime(), name, kind).resource(resource).clientId(client.clientId());
    }
}
