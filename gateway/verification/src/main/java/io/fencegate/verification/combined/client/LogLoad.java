package io.fencegate.verification.combined.client;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.client.error.GatewayWentBackException;
import io.fencegate.client.error.NotReachableException;
import io.fencegate.client.error.RefusedException;
import io.fencegate.verification.checker.model.History;
import io.fencegate.verification.checker.model.PartitionModel;
import io.fencegate.verification.checker.model.ResourceModel;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.Coverage;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Writes and follows a partition's kept resources, and records that in the model. Two standbys take the ledger over,
 * append batches and take snapshots. The archive gets conditional appends and short trims, so that most of its records
 * have to outlive their segments. A {@link ProxyLoad} holds it in turns with the Java client. The quiet ledger and the
 * queue are written only on request. Busy and quiet resources have {@link View}s.
 *
 * <p>Requests are thread-safe; otherwise one thread at a time may call it.
 */
public final class LogLoad {
    private final List<OffsetFollower> followers = new ArrayList<>();
    private final List<View> views = new ArrayList<>();
    private final PartitionModel model;
    private final Coverage<Count> counts;
    private final ProxyLoad remote;
    private final Batches batches;
    private final Random random;
    private volatile long quietTurnsDue;
    private FencegateConnection connection;
    private Standbys ledger;
    private Standbys quietLedger;

    LogLoad(final PartitionModel model, final Coverage<Count> counts, final Random random) {
        this.model = model;
        this.counts = counts;
        this.random = random;
        remote = new ProxyLoad(model.archive(), counts, PackagedDeployment.proxyPort(model.index()), random);
        batches = new Batches(random);
        final List<ResourceModel> resources = model.resources();
        for (final History history :
                List.of(resources.get(0), resources.get(resources.size() - 1), model.ledger(), model.queue())) {
            Stream.of(View.Mode.values()).forEach(mode -> views.add(new View(history, mode, counts)));
        }
    }

    /** Has the quiet resources written once, and returns what {@link Count#QUIET_TURNS} will then be. */
    public long requestQuietTurn() {
        quietTurnsDue = quietTurns() + 1;
        return quietTurnsDue;
    }

    private long quietTurns() {
        return counts.count(Count.QUIET_TURNS);
    }

    void onRestored() {
        remote.onRestored();
        open(connection);
    }

    /** Replaces the standbys and the followers by new ones. The views go on. */
    void open(final FencegateConnection next) {
        close();
        connection = next;
        ledger = new Standbys(connection, model.ledger(), random);
        quietLedger = new Standbys(connection, model.quietLedger(), random);
        model.logs().forEach(log -> followers.add(new OffsetFollower(connection, log, counts)));
        views.forEach(view -> view.open(connection));
    }

    void close() {
        if (connection != null) {
            ledger.close();
            quietLedger.close();
        }
        followers.forEach(OffsetFollower::close);
        followers.clear();
    }

    /** Holds the ledger, and then the archive through the proxy and directly. It throws what the library throws. */
    void takeTurn() throws InterruptedException {
        followers.forEach(OffsetFollower::poll);
        // Each view rests for some turns, so that others can take the offsets that it has read.
        views.stream().filter(view -> random.nextInt(4) == 0).forEach(View::poll);
        if (quietTurns() < quietTurnsDue) {
            holdQueue();
            quietLedger.lead(this::leadQuietLedger);
            counts.add(Count.QUIET_TURNS);
        }
        ledger.lead(this::leadLedger);
        final boolean isProxyServing = remote.tryTurn(batches.small(), batches.small());
        holdArchive();
        if (isProxyServing) {
            counts.add(Count.TAKE_OVERS);
        }
    }

    private void leadLedger(final Standbys.Leader leader) {
        leader.append(batches.small());
        if (counts.count(Count.TAKE_OVERS) % 4 == 1) {
            leader.snapshot();
            counts.add(Count.SNAPSHOTS);
        }
        if (counts.count(Count.TAKE_OVERS) % 6 == 2) {
            leader.append(batches.large());
            counts.add(Count.LARGE_BATCHES);
        }
    }

    /** The first snapshot starts where the readers have been waiting, and the second one trims there. */
    private void leadQuietLedger(final Standbys.Leader leader) {
        leader.snapshot();
        leader.append(batches.small());
        leader.snapshot();
        leader.append(batches.small());
    }

    private void holdArchive() throws InterruptedException {
        try (KeptTenure archive = new KeptTenure(connection, model.archive(), random)) {
            final long next = archive.open();
            // The first trim marks the resource. Later ones often cut a batch.
            archive.trim(Math.min(next, model.archive().offsetTrimmed() + random.nextInt(3)));
            archive.append(next);
        }
    }

    /**
     * The first turn only marks the queue as kept, and its first records rely on that mark. Later turns trim all that the
     * follower has handled.
     */
    private void holdQueue() throws InterruptedException {
        try (KeptTenure queue = new KeptTenure(connection, model.queue(), random)) {
            final long next = queue.open();
            if (quietTurns() == 0 || next > 0) {
                queue.trim(next);
            }
            if (quietTurns() > 0) {
                queue.append(next);
            }
        }
    }

    /** Checks the standbys, followers and views, and names one that has not caught up. The load must be paused. */
    public Optional<String> laggingReader() {
        try {
            return firstLagging(followers, OffsetFollower::poll)
                    .or(() -> firstLagging(views, View::poll))
                    .or(() -> firstLagging(List.of(ledger, quietLedger), Standbys::areCaughtUp));
        } catch (final NotReachableException electing) {
            return Optional.of(electing.toString());
        } catch (final RefusedException | GatewayWentBackException stopped) {
            throw Checks.violation("a reader of a kept resource has stopped: " + stopped.getMessage());
        }
    }

    private static <T> Optional<String> firstLagging(final List<T> readers, final Predicate<T> isCaughtUp) {
        return readers.stream().filter(isCaughtUp.negate()).findFirst().map(Object::toString);
    }

    /** Returns whether the oldest standby has stopped, as it must after a restore. The load must be paused. */
    public boolean hasNoticedRestore() {
        final Throwable failure = ledger.failureOfOlder();
        if (failure != null && !(failure instanceof GatewayWentBackException)) {
            throw Checks.violation("a standby has stopped for another reason than the restore: " + failure);
        }
        return failure != null;
    }
}
