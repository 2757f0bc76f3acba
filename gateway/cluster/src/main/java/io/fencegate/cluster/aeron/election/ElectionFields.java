package io.fencegate.cluster.aeron.election;

import io.aeron.cluster.ClusterMember;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.agrona.LangUtil;

/**
 * The private members of a module's current {@code Election}. The constructor throws {@link IllegalStateException} if
 * this version of Aeron has others. Only the consensus thread may call the methods, and only during an election.
 */
final class ElectionFields {
    private final Object agent;
    private final ClusterMember[] members;
    private final Field election;
    private final Field appendPosition;
    private final Field leadersCommitPosition;
    private final Field replay;
    private final Method handleError;

    ElectionFields(final AgentFields fields) {
        agent = fields.agent();
        members = fields.members();
        election = AgentFields.field(agent.getClass(), "election");
        appendPosition = AgentFields.field(election.getType(), "appendPosition");
        leadersCommitPosition = AgentFields.field(election.getType(), "notifiedCommitPosition");
        replay = AgentFields.field(election.getType(), "logReplay");
        try {
            handleError = election.getType().getDeclaredMethod("handleError", long.class, Throwable.class);
            handleError.setAccessible(true);
        } catch (final NoSuchMethodException changed) {
            throw AgentFields.unsupported(changed);
        }
    }

    ClusterMember[] members() {
        return members;
    }

    long appendPosition() {
        return position(appendPosition);
    }

    long leadersCommitPosition() {
        return position(leadersCommitPosition);
    }

    boolean isReplaying() {
        try {
            return replay.get(election.get(agent)) != null;
        } catch (final IllegalAccessException changed) {
            throw AgentFields.unsupported(changed);
        }
    }

    /** Reports the cause and returns to the first state, as Aeron does after a timeout of its own. */
    void restart(final long nowNs, final Exception cause) {
        try {
            handleError.invoke(election.get(agent), nowNs, cause);
        } catch (final IllegalAccessException changed) {
            throw AgentFields.unsupported(changed);
        } catch (final InvocationTargetException failed) {
            LangUtil.rethrowUnchecked(failed.getCause());
        }
    }

    private long position(final Field field) {
        try {
            return field.getLong(election.get(agent));
        } catch (final IllegalAccessException changed) {
            throw AgentFields.unsupported(changed);
        }
    }
}
