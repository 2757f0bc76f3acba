package io.fencegate.cluster.aeron;

import io.aeron.cluster.ConsensusModule;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.Topology;
import java.util.List;

/**
 * Keeps the endpoints current with which a consensus module sends clients to the leader. Aeron takes them from its
 * configuration at the end of each election, so it would name a host that has been replaced.
 *
 * <p>It sets the private {@code ConsensusModuleAgent.ingressEndpoints}. Aeron's membership is static by design.
 *
 * <p>Runs on the consensus thread, except for {@link #attach}; allocates only after a change.
 */
public final class RedirectEndpoints {
    private final Topology topology;
    private volatile ClusterInternals target;
    private List<MemberAddress> addresses = List.of();
    private String endpoints;

    /** Does nothing if the topology's addresses are fixed. */
    public RedirectEndpoints(final Topology topology) {
        this.topology = topology;
    }

    /** Applies to the module from now on. */
    public void attach(final ConsensusModule module) {
        target = ClusterInternals.of(module);
    }

    /** Call it at the end of each duty cycle. */
    public void onDutyCycle() {
        final List<MemberAddress> current = topology.addresses().get();
        final ClusterInternals module = target;
        if (module == null || current.isEmpty()) {
            return;
        }
        if (current != addresses) {
            addresses = current;
            endpoints = MemberAddress.ingressEndpoints(current);
        }
        module.setIngressEndpoints(endpoints);
    }
}
