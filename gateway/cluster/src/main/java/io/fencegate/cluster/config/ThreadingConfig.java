package io.fencegate.cluster.config;

import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.IdleStrategy;

/**
 * How a node's threads are created and how they wait for work.
 *
 * @param idlePolicy how the threads wait
 * @param factories supplies a factory for each thread, for example to pin it to a core; the node names the threads
 * @param idleDecorator wraps or replaces each thread's idle strategy
 */
public record ThreadingConfig(
        IdlePolicy idlePolicy,
        Function<ClusterThread, ThreadFactory> factories,
        UnaryOperator<IdleStrategy> idleDecorator) {
    /** {@return settings for unpinned threads} */
    public static ThreadingConfig of(final IdlePolicy idlePolicy) {
        return new ThreadingConfig(idlePolicy, thread -> Thread::new, UnaryOperator.identity());
    }
}
