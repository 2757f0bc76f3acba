package io.fencegate.verification.combined.client;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.connection.HeldLog;
import io.fencegate.client.connection.ReplicatedLog;
import io.fencegate.client.error.HistoryTrimmedException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.core.grant.Verdict;
import io.fencegate.verification.checker.model.LogModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** Two standbys of a replicated log, whose states are compared with the model. One thread at a time may call it. */
final class Standbys implements AutoCloseable {
    private final List<Standby> standbys = new ArrayList<>();
    private final FencegateConnection connection;
    private final LogModel model;
    private final Random random;

    private record Standby(ReplicatedLog log, DigestState state) {}

    /** A standby that has taken over. Its writes are recorded in the model. */
    final class Leader {
        private final Standby standby;
        private final HeldLog held;

        private Leader(final Standby standby, final HeldLog held) {
            this.standby = standby;
            this.held = held;
        }

        void append(final List<byte[]> batch) {
            Batches.send(model, held.token(), batch, () -> held.append(batch) + batch.size() - 1);
        }

        /** Takes a snapshot if there are records to save. Most leave the default margin. */
        void snapshot() {
            if (model.hasRecordsToSave()) {
                final int chunks = standby.log.query(standby.state::chunks);
                final boolean leavesMargin = random.nextInt(4) > 0;
                model.addSnapshot(held.token(), chunks, leavesMargin);
                model.onAcknowledged((leavesMargin ? held.snapshot() : held.snapshotAndTrim()) + chunks - 1);
                model.onTrimmed();
            }
        }
    }

    Standbys(final FencegateConnection connection, final LogModel model, final Random random) {
        this.connection = connection;
        this.model = model;
        this.random = random;
        standbys.addAll(List.of(newStandby(), newStandby()));
    }

    private Standby newStandby() {
        final DigestState state = new DigestState();
        return new Standby(connection.log(model.name(), state), state);
    }

    /** Lets either standby lead for one tenure, in which it must write. It throws what the library throws. */
    void lead(final Consumer<Leader> tenure) throws InterruptedException {
        if (random.nextInt(4) == 0) {
            // The first standby runs throughout.
            standbys.set(1, newStandby()).log.close();
        }
        final Standby standby = standbys.get(random.nextInt(standbys.size()));
        model.expectMark();
        try (HeldLog held = standby.log.takeOver()) {
            model.onOpened("a take-over", standby.log.nextOffset());
            check(standby);
            tenure.accept(new Leader(standby, held));
            check(standby);
            notePosition();
        } catch (final RefusedException refused) {
            if (refused.verdict() == Verdict.STORAGE_FULL) {
                model.onDiskFull();
            }
            throw refused;
        }
    }

    private void notePosition() {
        try {
            connection.read(model.name()).ifPresent(last -> model.onPosition(last.offset(), last.position()));
        } catch (final HistoryTrimmedException replaced) {
            // Only a snapshot is left, so a backup may or may not have this tenure.
            model.checkFirst("a read of the last record", replaced.firstOffset(), model.offsetCertain());
        }
    }

    /** Checks both states, and returns whether they have every record that is known to be stored. */
    boolean areCaughtUp() {
        return standbys.stream().allMatch(standby -> check(standby) >= model.offsetCertain());
    }

    /** Returns the exception with which the older standby has stopped, or null. */
    Throwable failureOfOlder() {
        return OffsetFollower.failureOf(standbys.get(0).log.completion());
    }

    /** Returns the standby's next offset. */
    private long check(final Standby standby) {
        return standby.log.query(() -> {
            model.checkState("a standby", standby.log.nextOffset(), standby.state.digest());
            return standby.log.nextOffset();
        });
    }

    @Override
    public String toString() {
        return "the standbys of " + model.name() + " at offsets "
                + standbys.stream().map(standby -> standby.log.nextOffset()).toList() + " of " + model.offsetCertain();
    }

    @Override
    public void close() {
        standbys.forEach(standby -> standby.log.close());
    }
}
