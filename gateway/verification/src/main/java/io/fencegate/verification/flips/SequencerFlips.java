package io.fencegate.verification.flips;

import io.fencegate.client.ClientConfig;
import io.fencegate.client.FencegateClient;
import io.fencegate.cluster.config.MaintenanceConfig;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.PortFinder;
import io.fencegate.cluster.config.StorageConfig;
import io.fencegate.cluster.integrity.CommitMark;
import io.fencegate.cluster.integrity.CorruptFileException;
import io.fencegate.cluster.maintenance.NodeState;
import io.fencegate.core.grant.SealKey;
import io.fencegate.sequencer.SequencerConfig;
import io.fencegate.sequencer.SequencerNode;
import io.fencegate.verification.harness.JournalDirectories;
import io.fencegate.verification.harness.ResultLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Damages copies of a sequencer node's directory, as left by a stop and by a kill, and starts a node on each. The node must
 * refuse to start and name the file, or serve every lease with its token.
 *
 * <p>One thread.
 */
final class SequencerFlips {
    private static final Duration TTL = Duration.ofHours(1);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final int SNAPSHOT_LENGTH = 64 * 1024;
    private static final int LEASES_AFTER_SNAPSHOT = 50;

    private final Map<String, Long> tokens = new TreeMap<>();
    private final Map<Damage.Kind, Counts> counts = new TreeMap<>();
    private final List<String> broken = new ArrayList<>();
    private volatile String stopReason;

    private SequencerFlips() {}

    static SequencerFlips of(final int places, final long seed) {
        final SequencerFlips run = new SequencerFlips();
        try (JournalDirectories directories =
                JournalDirectories.open(JournalDirectories.memory(), "fencegate-flips-")) {
            final List<DirectoryImage> images = run.record(config(directories.next()));
            for (final DirectoryImage image : images) {
                run.startAndCompare(image, config(directories.next()));
            }
            final Random random = new Random(seed);
            for (int place = 0; place < places; place++) {
                run.check(place, Damage.next(images.get(place % images.size()), random), config(directories.next()));
            }
            return run;
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** One row for each kind of damage. */
    List<ResultLine> rows() {
        final List<ResultLine> rows = new ArrayList<>();
        counts.forEach((kind, count) -> rows.add(new ResultLine()
                .with("damage", kind.name())
                .with("found", count.found)
                .with("harmless", count.harmless)));
        return rows;
    }

    /** Damage that was neither reported nor harmless. */
    List<String> broken() {
        return broken;
    }

    /** Returns the directory as a kill leaves it, and as a stop does: two terms, a snapshot and a log after it. */
    private List<DirectoryImage> record(final SequencerConfig config) throws IOException {
        try (SequencerNode node = launch(config.withNode(
                        base -> base.with(MaintenanceConfig.DEFAULT.withSnapshotLength(SNAPSHOT_LENGTH))));
                FencegateClient client = connect(node, config)) {
            // An entry takes more than 100 bytes of log.
            acquire(client, SNAPSHOT_LENGTH / 100);
            await(() -> node.log().snapshotNewest() > 0);
        }
        final DirectoryImage killed;
        try (SequencerNode node = launch(config);
                FencegateClient client = connect(node, config)) {
            acquire(client, LEASES_AFTER_SNAPSHOT);
            client.describe("lease-0");
            final long applied = node.counters().positionApplied();
            await(() -> commitMark(config) >= applied);
            killed = image(config);
        }
        return List.of(killed, image(config));
    }

    private void acquire(final FencegateClient client, final int count) {
        for (int i = 0; i < count; i++) {
            final String name = "lease-" + tokens.size();
            tokens.put(name, client.acquire(name, TTL, Duration.ZERO).grant().token());
        }
    }

    private void check(final int place, final Damage damage, final SequencerConfig config) throws IOException {
        final Counts count = counts.computeIfAbsent(damage.kind(), kind -> new Counts());
        try {
            startAndCompare(damage.folder(), config);
            count.harmless++;
        } catch (final RuntimeException failed) {
            if (failed instanceof CorruptFileException
                    && Stream.of(damage.file().split(" ")).anyMatch(failed.getMessage()::contains)) {
                count.found++;
            } else {
                broken.add("place=" + place + " " + damage.describe() + ": " + failed);
            }
        }
    }

    private void startAndCompare(final DirectoryImage image, final SequencerConfig config) throws IOException {
        image.write(config.directory());
        try (SequencerNode node = launch(config);
                FencegateClient client = connect(node, config)) {
            final Map<String, Long> held = new TreeMap<>();
            client.leases("").forEach(lease -> held.put(lease.resource(), lease.token()));
            if (!held.equals(tokens)) {
                throw new IllegalStateException("leases differ: held=" + held.size() + " granted=" + tokens.size());
            }
            final long next = client.acquire("next", TTL, Duration.ZERO).grant().token();
            if (tokens.values().stream().anyMatch(token -> token >= next)) {
                throw new IllegalStateException("tokens went back: next=" + next);
            }
        }
    }

    private SequencerNode launch(final SequencerConfig config) {
        stopReason = null;
        return SequencerNode.launch(config, (member, reason, fact, cause) -> stopReason = fact);
    }

    private FencegateClient connect(final SequencerNode node, final SequencerConfig config) {
        await(() -> node.readiness() == NodeState.READY);
        return FencegateClient.connect(ClientConfig.of(config.aeronDirectory().toString())
                .withSequencer(MemberAddress.ingressEndpoints(config.node().members())));
    }

    private void await(final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (stopReason != null || System.nanoTime() - startNs > TIMEOUT_NS) {
                throw new IllegalStateException(stopReason == null ? "the node hangs" : stopReason);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    private static SequencerConfig config(final Path root) {
        final SequencerConfig config = SequencerConfig.embedded(
                        PortFinder.members("localhost", 1), root, root.resolve("aeron"), SealKey.Source.of())
                .get(0);
        return config.withNode(base -> base.with(
                new StorageConfig(config.directory(), config.aeronDirectory(), 0, StorageConfig.SEGMENT_LENGTH_MIN)));
    }

    private static long commitMark(final SequencerConfig config) {
        try {
            return CommitMark.read(config.directory().resolve("run"));
        } catch (final IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Leaves out the lock and Aeron's liveness marks, which every start replaces. */
    private static DirectoryImage image(final SequencerConfig config) throws IOException {
        final Map<String, DirectoryImage.Content> files =
                new TreeMap<>(DirectoryImage.of(config.directory()).files());
        files.keySet().removeIf(name -> name.contains("-mark") || name.endsWith(".lock"));
        return new DirectoryImage(files);
    }

    /** Outcomes of one kind of damage. */
    private static final class Counts {
        private int found;
        private int harmless;
    }
}
