package io.fencegate.verification.network;

import io.fencegate.verification.harness.client.Operation;
import io.fencegate.verification.harness.deployment.Member;
import io.fencegate.verification.harness.server.ServerCluster;
import io.fencegate.verification.harness.server.Supervisor;
import io.fencegate.verification.harness.workload.ClusterWorkload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * What one fault works with.
 *
 * @param deployment the clusters, which are healthy when the fault begins
 * @param workload the clients
 * @param random the source of the fault's choices
 * @param service the cluster that the fault aims at
 * @param target the member that it aims at
 * @param failover receives the time until each operation succeeded after a kill, in nanoseconds
 */
record Injection(
        NetworkDeployment deployment,
        ClusterWorkload workload,
        Random random,
        Service service,
        Member target,
        Map<Operation, Long> failover) {
    /** Returns the cluster that the fault aims at. */
    ServerCluster<Member> cluster() {
        return deployment.cluster(service);
    }

    Supervisor supervisor() {
        return deployment.supervisor();
    }

    /** Returns the target's host, with random others up to the largest minority. */
    List<Integer> minority() {
        final List<Integer> others = hostsExcept(List.of(target.id()));
        Collections.shuffle(others, random);
        others.add(0, target.id());
        return new ArrayList<>(others.subList(0, others.size() / 2));
    }

    List<Integer> hostsExcept(final List<Integer> excluded) {
        final List<Integer> hosts = new ArrayList<>(deployment.hosts());
        hosts.removeAll(excluded);
        return hosts;
    }

    /** Lets the fault last for a random 1 to 4 s, which is sometimes shorter and sometimes longer than an election timeout. */
    void hold() {
        supervisor().sleep(durationMs());
    }

    long durationMs() {
        return 1_000 + random.nextInt(3_000);
    }

    /** Like {@link #hold}, and then checks that clients are served although the fault persists. */
    void holdAndExpectService() {
        hold();
        workload.awaitService();
    }
}
