package io.fencegate.spring;

import java.util.concurrent.CompletableFuture;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;

/**
 * Waits for the jobs of the scheduler that Boot uses with virtual threads, as Spring does for a thread pool's. That
 * scheduler hands cron and fixed-rate jobs to new threads and forgets them, so they would lose their beans and locks.
 */
final class ScheduledJobsStep extends ShutdownStep implements BeanPostProcessor, BeanNameAware {
    private static final String DECORATOR = "taskDecorator";

    private final RunningWork jobs = new RunningWork();
    private final ConfigurableListableBeanFactory beans;
    private String ownName;

    ScheduledJobsStep(final ConfigurableListableBeanFactory beans) {
        super(ExecutorConfigurationSupport.DEFAULT_PHASE);
        this.beans = beans;
    }

    @Override
    public void setBeanName(final String name) {
        ownName = name;
    }

    @Override
    public Object postProcessBeforeInitialization(final Object bean, final String name) {
        if (bean instanceof SimpleAsyncTaskScheduler scheduler) {
            // The application's decorator has no getter, and must not be replaced unseen.
            final DirectFieldAccessor fields = new DirectFieldAccessor(scheduler);
            if (fields.isReadableProperty(DECORATOR)) {
                final TaskDecorator own = (TaskDecorator) fields.getPropertyValue(DECORATOR);
                scheduler.setTaskDecorator(job -> tracked(own == null ? job : own.decorate(job)));
            }
            if (scheduler.getPhase() == getPhase()) {
                // Spring stops a dependent first, so no job starts after the wait has begun.
                beans.registerDependentBean(ownName, name);
            }
        }
        return bean;
    }

    private Runnable tracked(final Runnable job) {
        return () -> {
            final Runnable end = jobs.begin();
            try {
                job.run();
            } finally {
                end.run();
            }
        };
    }

    @Override
    CompletableFuture<Void> ended() {
        return jobs.ended();
    }
}
