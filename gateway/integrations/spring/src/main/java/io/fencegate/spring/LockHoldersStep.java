package io.fencegate.spring;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * The last step before beans are destroyed. It waits for work under a registry's lock, on whatever thread, and for leaders
 * that Spring has not waited for: those that the application stopped itself, and those whose phase ended early because a
 * lifecycle bean of a lower phase depends on them.
 */
final class LockHoldersStep extends ShutdownStep {
    private static final boolean HAS_REGISTRIES = ClassUtils.isPresent(
            "org.springframework.integration.support.locks.LockRegistry", LockHoldersStep.class.getClassLoader());

    private final ConfigurableListableBeanFactory beans;
    private final Duration phaseTimeout;
    private boolean hasStarted;

    LockHoldersStep(final ConfigurableListableBeanFactory beans, final Duration phaseTimeout) {
        // Spring Integration unsubscribes its consumers in the lowest phase, and the work may still send to them.
        super(Integer.MIN_VALUE + 1);
        this.beans = beans;
        this.phaseTimeout = phaseTimeout;
    }

    @Override
    public void start() {
        if (!hasStarted) {
            // A lock that a bean took while it was created is released when it is destroyed, which is after this step.
            registryWork().forEach(RunningWork::forget);
            hasStarted = true;
        }
        super.start();
    }

    @Override
    CompletableFuture<Void> ended() {
        return CompletableFuture.allOf(Stream.concat(
                        registryWork().map(RunningWork::ended),
                        existing(FencegateLeader.class).map(leader -> leader.stopped(phaseTimeout)))
                .toArray(CompletableFuture<?>[]::new));
    }

    private Stream<RunningWork> registryWork() {
        return HAS_REGISTRIES ? existing(FencegateLockRegistry.class).map(FencegateLockRegistry::work) : Stream.empty();
    }

    private <T> Stream<T> existing(final Class<T> type) {
        return Arrays.stream(beans.getBeanNamesForType(type, false, false))
                .map(beans::getSingleton)
                .filter(type::isInstance)
                .map(type::cast);
    }
}
