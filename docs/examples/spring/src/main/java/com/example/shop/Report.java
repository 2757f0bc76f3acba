package com.example.shop;

import io.fencegate.shedlock.FencegateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** A job that runs on one instance per tick. */
@Component
public class Report {
    @Scheduled(cron = "${report.cron}")
    @SchedulerLock(name = "report", lockAtLeastFor = "10s")
    public void run() {
        FencegateLockProvider.held().write("sent".getBytes());
    }
}
