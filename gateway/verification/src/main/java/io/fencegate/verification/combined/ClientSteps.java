package io.fencegate.verification.combined;

import io.fencegate.verification.combined.system.Product;
import java.util.Random;

/** Sequences of events that put the client library to the test. Not thread-safe. */
final class ClientSteps {
    private final PartitionRun partition;
    private final Product product;
    private final ServerSteps servers;
    private final Random random;

    ClientSteps(final PartitionRun partition, final ServerSteps servers, final Random random) {
        this.partition = partition;
        this.servers = servers;
        this.random = random;
        product = partition.product();
    }

    /** Between two writes to the quiet resources, the gateway restarts, and retention removes all of its earlier run. */
    void quietSpell() {
        writeQuietResources();
        partition.check();
        partition.load().resume();
        servers.restart(partition.gateway().nodes(), random.nextBoolean());
        partition.awaitWrites(BackupSteps.WRITES_PER_SEGMENT);
        servers.retain(partition.gateway().nodes(), partition.model().positionLast());
        writeQuietResources();
    }

    /** By then, every fence that can be reclaimed since the queue was marked has been. */
    void writeQuietResources() {
        partition.load().resume();
        partition.awaitUnderFullLoad(
                "short-lived names to cycle through the fence table",
                () -> partition.load().shortLivedLocks() > 3 * Plan.FENCES);
        awaitQuietTurn();
    }

    /** Resumes the load, and returns once it has held the quiet resources. */
    void awaitQuietTurn() {
        final long turns = partition.load().logs().requestQuietTurn();
        partition.load().resume();
        product.await("the quiet resources to be held", () -> partition.load().logs().quietTurns() >= turns);
    }
}
