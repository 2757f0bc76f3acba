package com.example.shop;

import io.fencegate.client.error.LockLostException;
import io.fencegate.shedlock.FencegateLockProvider;
import java.time.Instant;
import java.util.Scanner;
import java.util.concurrent.Semaphore;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.annotation.Profile;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.stereotype.Component;

/** For TwoInstancesIT: schedules jobs at the times given on standard input, and prints what happens. */
@Component
@Profile("ticks")
class Ticks implements CommandLineRunner {
    private final Semaphore resumed = new Semaphore(0);
    private final TaskScheduler scheduler;
    private final Jobs jobs;

    Ticks(TaskScheduler scheduler, Jobs jobs) {
        this.scheduler = scheduler;
        this.jobs = jobs;
    }

    @Override
    public void run(String... args) {
        Thread reader = new Thread(this::readCommands);
        reader.setDaemon(true);
        reader.start();
        System.out.println("started");
    }

    private void readCommands() {
        Scanner input = new Scanner(System.in);
        while (input.hasNext()) {
            switch (input.next()) {
                case "tick" -> schedule(input.next(), input.next(), Instant.parse(input.next()));
                case "stall" -> scheduler.schedule(() -> jobs.stall(resumed), Instant.now());
                case "resume" -> resumed.release();
                default -> System.out.println("The commands are: tick JOB ID TIME, stall, resume.");
            }
        }
        System.exit(0);
    }

    private void schedule(String job, String id, Instant time) {
        scheduler.schedule(
                () -> {
                    jobs.tick(job, id);
                    System.out.println("settled " + id);
                },
                time);
    }

    /** A bean of its own, because ShedLock intercepts only calls from other beans. */
    @Component
    @Profile("ticks")
    static class Jobs {
        @SchedulerLock(name = "#{#job}", lockAtLeastFor = "8s")
        public void tick(String job, String id) {
            System.out.println("ran " + id);
            FencegateLockProvider.held().write(id.getBytes());
        }

        @SchedulerLock(name = "stalled", lockAtMostFor = "6s")
        public void stall(Semaphore resumed) {
            var held = FencegateLockProvider.held();
            held.write("before".getBytes());
            System.out.println("stalling");
            resumed.acquireUninterruptibly();
            try {
                held.write("late".getBytes());
                System.out.println("late write accepted");
            } catch (LockLostException lost) {
                System.out.println("late write refused");
            }
            System.out.println("resumed");
        }
    }
}
