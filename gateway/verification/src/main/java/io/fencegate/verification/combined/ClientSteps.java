package io.fencegate.verification.combined;

import io.fencegate.client.connection.FencegateConnection;
import io.fencegate.core.grant.Grant;
import io.fencegate.core.grant.Ticket;
import io.fencegate.verification.checker.model.PartitionModel;
import io.fencegate.verification.checker.model.ResourceModel;
import io.fencegate.verification.combined.client.Count;
import io.fencegate.verification.combined.client.TimedOutWrites;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.deployment.Invocation;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import io.fencegate.verification.harness.server.SupervisedServer;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** Sequences of events that put the client library to the test. Not thread-safe. */
final class ClientSteps {
    private static final Duration TIMEOUT_SHORT = Duration.ofSeconds(1);

    private final PartitionRun partition;
    private final PackagedDeployment deployment;
    private final ServerSteps servers;
    private final Random random;

    ClientSteps(final PartitionRun partition, final ServerSteps servers, final Random random) {
        this.partition = partition;
        this.servers = servers;
        this.random = random;
        deployment = partition.deployment();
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
        deployment.await(
                "the quiet resources to be held", () -> partition.counts().count(Count.QUIET_TURNS) >= turns);
    }

    /** A holder of a slot is paused, and gateways are killed. Once a worker has that slot, the holder must be fenced. */
    void killUnderPausedHolder() {
        final PartitionModel model = partition.model();
        // The load reclaims fences so fast that the token floor could overtake each of a new JVM's heals.
        partition.pauseLoad();
        final Invocation holder = deployment.start(
                "lock",
                model.semaphore(),
                List.of("--permits", PartitionModel.PERMITS, "--ttl", "3s", "--wait", "2m"),
                List.of("--url", partition.proxyUrl(Duration.ofMinutes(1))),
                List.of("--", "sh", "-c", "echo $FENCEGATE_TICKET; exec cat"));
        try {
            final Grant grant = Ticket.parse(awaitLine(holder));
            holder.process().suspend();
            partition.load().resume();
            servers.restart(false);
            partition.load().resume();
            deployment.await(
                    "a worker to take over " + grant.resource(),
                    () -> model.slots().stream()
                            .anyMatch(
                                    slot -> slot.name().equals(grant.resource()) && slot.hasWriteAfter(grant.token())));
            partition.probe().requireRefused(partition.gateway(), grant);
            partition.counts().add(Count.PAUSED_HOLDERS_FENCED);
        } finally {
            holder.process().kill();
        }
    }

    private String awaitLine(final Invocation program) {
        return deployment.supervisor().awaitResult("a line from " + program, () -> {
            if (program.hasEnded()) {
                throw Checks.violation(program + " has ended: " + program.err());
            }
            return program.takeLines().stream().findFirst();
        });
    }

    /** Writes time out at a paused gateway, which then accepts them, or refuses them because its disks are full. */
    void timeOutWrites(final boolean isDiskFull) {
        if (isDiskFull) {
            servers.shrinkDisks();
        }
        partition.pauseLoad();
        try (FencegateConnection connection = FencegateConnection.connectInBackground(partition.url(TIMEOUT_SHORT));
                TimedOutWrites tenure = begin(connection, isDiskFull)) {
            SupervisedServer.whilePaused(partition.gateway().nodes(), tenure::timeOut);
            deployment.await("the gateway to respond again", tenure::isGatewayBack);
            if (isDiskFull) {
                servers.freeDisks();
                deployment.supervisor().sleep(ServerSteps.SPACE_NOTICED_MS);
            }
            final TimedOutWrites.Outcome outcome = tenure.writeOn();
            if (outcome == TimedOutWrites.Outcome.REFUSED && !isDiskFull) {
                throw Checks.violation("a write has failed after a timeout, although none was refused");
            }
            partition.counts().add(Count.TIMEOUTS_SETTLED, outcome == TimedOutWrites.Outcome.UNKNOWN ? 0 : 1);
        }
    }

    private TimedOutWrites begin(final FencegateConnection connection, final boolean isDiskFull) {
        final ResourceModel resource = partition.model().resources().get(random.nextInt(PartitionModel.RESOURCES));
        return deployment
                .supervisor()
                .awaitResult(
                        "a holder with a short timeout to write",
                        () -> TimedOutWrites.tryBegin(connection, resource, isDiskFull, random));
    }
}
