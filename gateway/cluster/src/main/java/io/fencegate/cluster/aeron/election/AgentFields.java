package io.fencegate.cluster.aeron.election;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import java.lang.reflect.Field;
import java.util.Collection;

/**
 * The private fields of a module's {@code ConsensusModuleAgent}. Only the consensus thread may use their values. Each
 * method throws {@link IllegalStateException} if this version of Aeron has other fields.
 */
final class AgentFields {
    private final Object agent;

    AgentFields(final ConsensusModule module) {
        agent = read(module, "conductor");
    }

    Object agent() {
        return agent;
    }

    ClusterMember[] members() {
        return (ClusterMember[]) read(agent, "activeMembers");
    }

    Collection<?> sessions() {
        return (Collection<?>) read(read(agent, "sessionManager"), "sessions");
    }

    PostponedTime time(final String name) {
        return new PostponedTime(agent, field(agent.getClass(), name));
    }

    static PostponedTime lastReportOf(final ClusterMember member) {
        return new PostponedTime(member, field(ClusterMember.class, "timeOfLastAppendPositionNs"));
    }

    private static Object read(final Object owner, final String name) {
        try {
            return field(owner.getClass(), name).get(owner);
        } catch (final IllegalAccessException changed) {
            throw unsupported(changed);
        }
    }

    static Field field(final Class<?> owner, final String name) {
        try {
            final Field field = owner.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (final NoSuchFieldException changed) {
            throw unsupported(changed);
        }
    }

    static IllegalStateException unsupported(final ReflectiveOperationException changed) {
        return new IllegalStateException("this version of aeron-cluster is not supported: " + changed, changed);
    }
}
