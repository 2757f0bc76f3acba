package io.fencegate.verification.combined.client;

import io.fencegate.verification.checker.model.PartitionModel;
import io.fencegate.verification.checker.model.ResourceModel;
import io.fencegate.verification.harness.Coverage;
import io.fencegate.verification.harness.deployment.Gateway;
import io.fencegate.verification.harness.deployment.PackagedDeployment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** The followers of one partition: one of its busiest resource, and one of a quiet one. Not thread-safe. */
public final class Followers implements AutoCloseable {
    private final List<Follower> followers = new ArrayList<>();
    private final PackagedDeployment deployment;
    private final PartitionModel model;
    private final Coverage<Count> counts;
    private Gateway gateway;

    /** Starts no follower yet. */
    public Followers(final PackagedDeployment deployment, final PartitionModel model, final Coverage<Count> counts) {
        this.deployment = deployment;
        this.counts = counts;
        this.model = model;
    }

    /** Replaces the followers by new ones at a gateway. */
    public void follow(final Gateway followed) {
        close();
        gateway = followed;
        followers.add(start(model.resources().get(0)));
        followers.add(start(model.resources().get(PartitionModel.RESOURCES - 2)));
    }

    /**
     * Waits until each follower has caught up, and checks it. The load must be paused.
     *
     * @param positionFirst supplies the first position that retention has kept
     */
    public void check(final LongSupplier positionFirst) {
        for (int i = 0; i < followers.size(); i++) {
            final Follower follower = followers.get(i);
            deployment.await(follower + " to catch up", follower::isCaughtUp);
            if (follower.hasEnded()) {
                follower.checkExit(positionFirst.getAsLong());
                counts.add(Count.FOLLOWED, follower.checkPrinted());
                followers.set(i, start(follower.resource()));
            } else {
                follower.checkPrinted();
            }
        }
    }

    @Override
    public void close() {
        followers.forEach(Follower::close);
        followers.forEach(follower -> counts.add(Count.FOLLOWED, follower.checkPrinted()));
        followers.clear();
    }

    private Follower start(final ResourceModel resource) {
        return new Follower(deployment, gateway, resource, model.positionLast() + 1);
    }
}
