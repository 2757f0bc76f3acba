package io.fencegate.spring;

import io.fencegate.client.connection.FencegateConnection;
import java.util.List;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.TaskScheduler;

/**
 * Has executors and schedulers destroyed before connections. One that is set to await termination waits for its jobs
 * only when it is destroyed, and Spring does not know that those jobs use a connection.
 */
final class ShutdownOrder implements BeanFactoryPostProcessor {
    @Override
    public void postProcessBeanFactory(final ConfigurableListableBeanFactory beans) {
        for (final String connection : beans.getBeanNamesForType(FencegateConnection.class, false, false)) {
            for (final Class<?> type : List.of(Executor.class, TaskScheduler.class)) {
                for (final String executor : beans.getBeanNamesForType(type, false, false)) {
                    beans.registerDependentBean(connection, executor);
                }
            }
        }
    }
}
