package io.fencegate.verification.harness.client;

import io.fencegate.client.FencedWriter;
import io.fencegate.client.FencegateClient;
import io.fencegate.client.LastRecord;
import io.fencegate.client.PolledLog;
import io.fencegate.client.error.FencedException;
import io.fencegate.client.error.LeaseRefusedException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.client.log.LogState;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.history.EventBuilder;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.Words;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A client whose calls are recorded. A refusal or a timeout is an outcome; any other failure is thrown. Not thread-safe. */
public final class RecordedClient {
    private final String name;
    private final FencegateClient client;
    private final HistoryRecorder recorder;
    private final Progress progress;
    private RecordedWriter newest;

    RecordedClient(final String name, final FencegateClient client, final HistoryRecorder recorder) {
        this.name = name;
        this.client = client;
        this.recorder = recorder;
        progress = recorder.progress();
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

    /** Starts to open a grant. From now on, {@link #poll} polls this writer. */
    public RecordedWriter open(final Grant grant, final Payload payload) {
        newest = new RecordedWriter(recorder, name, client, grant, payload);
        return newest;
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
        final HistoryRecorder.Call call = recorder.call(event(EventKind.OPEN_CALLED, grant.resource())
                .clientId(grant.clientId())
                .token(grant.token()));
        try {
            final FencedWriter writer = client.open(grant);
            RecordedWriter.recordOpened(recorder, call, writer.opened());
            return writer;
        } catch (final RefusedException refused) {
            recorder.add(recorder.end(call, EventKind.OPEN_ENDED)
                    .word(refused.verdict())
                    .fence(refused instanceof FencedException fenced ? fenced.fenceToken() : 0));
            throw refused;
        } catch (final NotReachableException unanswered) {
            recorder.add(recorder.end(call, EventKind.OPEN_ENDED).word(Words.UNANSWERED));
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
                    .crc(HistoryRecorder.crcOf(last.payload()))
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

        do {
            if (client.poll() + (newest == null ? 0 : newest.poll()) == 0) {
                LockSupport.parkNanos(Clients.IDLE_NS);
            }
        } while (System.nanoTime() - deadlineNs < 0);
        if (newest != null) {
            newest.requireRunningOrFenced();
        }
    }

    private EventBuilder event(final EventKind kind, final String resource) {
        return recorder.event(System.nanoTime(), name, kind).resource(resource).clientId(client.clientId());
    }
}
