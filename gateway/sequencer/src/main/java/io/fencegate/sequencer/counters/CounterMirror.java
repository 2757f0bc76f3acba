package io.fencegate.sequencer.counters;

import io.aeron.Aeron;
import io.aeron.Counter;
import io.aeron.cluster.service.Cluster;
import io.fencegate.cluster.maintenance.MaintenanceCounters;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.core.grant.LeaseVerdict;
import io.fencegate.core.metrics.TimeHistogram;
import io.fencegate.core.metrics.TimeMetric;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Publishes a node's counters to other processes, in the counters file of its media driver. It allocates the Aeron
 * counters asynchronously. If an allocation fails, the error goes to the node's error handler and the node continues
 * without that counter.
 *
 * <p>Runs on the service thread.
 */
public final class CounterMirror {
    private final int memberId;
    private final List<MirroredCounter> mirroredCounters = new ArrayList<>();
    private final LeaseTimes times;
    private Cluster cluster;
    private Aeron aeron;

    /** Creates a mirror that publishes nothing until {@link #start}. */
    public CounterMirror(final int memberId, final int sessionsMax, final SequencerCounters counters) {
        this.memberId = memberId;
        times = counters.times();
        for (final SequencerCounter counter : SequencerCounter.values()) {
            add(counter.typeId(), counter.field(), () -> counters.get(counter));
        }
        for (final LeaseVerdict verdict : LeaseVerdict.values()) {
            if (verdict.isRefusal()) {
                final String label = "refusals: verdict=" + verdict;
                final int typeId = SequencerCounter.REFUSALS_TYPE_ID;
                mirroredCounters.add(
                        new MirroredCounter(typeId, verdict.code(), label, () -> counters.refusals(verdict)));
            }
        }
        for (final LeaseLimit limit : LeaseLimit.values()) {
            addLimit(limit.code(), limit.label(), () -> counters.limit(limit));
        }
        addLimit(SequencerCounter.SESSIONS_LIMIT_CODE, "sessions", () -> sessionsMax);
        final int typeId = SequencerCounter.KEY_FINGERPRINT_TYPE_ID;
        mirroredCounters.add(
                new MirroredCounter(typeId, 0, "key fingerprint: newest", () -> counters.keyFingerprint(0)));
        mirroredCounters.add(
                new MirroredCounter(typeId, 1, "key fingerprint: older", () -> counters.keyFingerprint(1)));
        times.histograms().forEach(this::addHistogram);
    }

    /** Requests the counters from the cluster's media driver, without waiting for them. */
    public void start(final Cluster startedCluster) {
        cluster = startedCluster;
        try {
            aeron = cluster.aeron();
            for (final MirroredCounter mirrored : mirroredCounters) {
                mirrored.request();
            }
            times.useClock(aeron.context().epochClock());
        } catch (final RuntimeException e) {
            report(e);
        }
    }

    /** Copies the values that have changed, and returns their number. */
    public int poll() {
        int work = 0;
        for (int i = 0; i < mirroredCounters.size(); i++) {
            work += mirroredCounters.get(i).poll();
        }
        return work;
    }

    private void add(final int typeId, final String label, final LongSupplier value) {
        mirroredCounters.add(new MirroredCounter(typeId, 0, label, value));
    }

    private void addLimit(final int code, final String name, final LongSupplier value) {
        mirroredCounters.add(new MirroredCounter(SequencerCounter.LIMIT_TYPE_ID, code, "limit: name=" + name, value));
    }

    private void addHistogram(final TimeHistogram histogram) {
        final TimeMetric metric = histogram.metric();
        IntStream.range(0, metric.slots())
                .forEach(slot -> add(TimeMetric.TYPE_ID, metric.label(slot), () -> histogram.value(slot)));
    }

    private void report(final RuntimeException failure) {
        try {
            cluster.context().errorHandler().onError(failure);
        } catch (final RuntimeException ignored) {
            // A failure to report a missing counter must not stop the service.
        }
    }

    /** One Aeron counter and the source of its value. The counter may be pending, available or closed. */
    private final class MirroredCounter {
        private static final long NOT_REQUESTED = Aeron.NULL_VALUE;

        private final int typeId;
        private final int code;
        private final String label;
        private final LongSupplier value;
        private long registrationId = NOT_REQUESTED;
        private Counter counter;
        private long published;

        MirroredCounter(final int typeId, final int code, final String label, final LongSupplier value) {
            this.typeId = typeId;
            this.code = code;
            this.label = label;
            this.value = value;
        }

        void request() {
            final UnsafeBuffer key = new UnsafeBuffer(new byte[MaintenanceCounters.KEY_LENGTH]);
            key.putInt(MaintenanceCounters.MEMBER_ID_OFFSET, memberId);
            key.putInt(SequencerCounter.CODE_OFFSET, code);
            final UnsafeBuffer text = new UnsafeBuffer(new byte[Byte.MAX_VALUE]);
            final int length = text.putStringWithoutLengthAscii(0, "sequencer " + label + " member=" + memberId);
            registrationId = aeron.asyncAddCounter(typeId, key, 0, key.capacity(), text, 0, length);
        }

        int poll() {
            if (counter == null && !tryResolve()) {
                return 0;
            }
            final long current = value.getAsLong();
            if (current == published || counter.isClosed()) {
                return 0;
            }
            counter.setRelease(current);
            published = current;
            return 1;
        }

        private boolean tryResolve() {
            if (registrationId == NOT_REQUESTED) {
                return false;
            }
            try {
                counter = aeron.getCounter(registrationId);
            } catch (final RuntimeException e) {
                registrationId = NOT_REQUESTED;
                report(e);
            }
            return counter != null;
        }
    }
}
