package io.fencegate.cluster.aeron;

import io.aeron.cluster.ConsensusModule;
import io.fencegate.cluster.config.MemberAddress;
import io.fencegate.cluster.config.Topology;
import java.lang.reflect.Field;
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
    private volatile Target target;
    private List<MemberAddress> addresses = List.of();
    private String endpoints;

    private record Target(Object agent, Field endpoints) {}

    /** Does nothing if the topology's addresses are fixed. */
    public RedirectEndpoints(final Topology topology) {
        this.topology = topology;
    }

    /**
     * Applies to the module from now on.
     *
     * @throws IllegalStateException if this version of Aeron has other fields
     */
    public void attach(final ConsensusModule module) {
        try {
            final Object agent = field(module, "conductor").get(module);
            target = new Target(agent, field(agent, "ingressEndpoints"));
        } catch (final ReflectiveOperationException changed) {
            throw new IllegalStateException("this version of aeron-cluster is not supported: " + changed, changed);
        }
    }

    /** Call it at the end of each duty cycle. */
    public void onDutyCycle() {
        final List<MemberAddress> current = topology.addresses().get();
        final Target module = target;
        if (module == null || current.isEmpty()) {
            return;
        }
        if (current != addresses) {
            addresses = current;
            endpoints = MemberAddress.ingressEndpoints(current);
        }
        try {
            module.endpoints().set(module.agent(), endpoints);
        } catch (final IllegalAccessException impossible) {
            throw new IllegalStateException("cannot set a field that was made accessible", impossible);
        }
    }

    private static Field field(final Object owner, final String name) throws NoSuchFieldException {
        final Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
