package com.example.shop;

import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;

/** An application with a scheduled job, a lock per order and a leader. */
@SpringBootApplication
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "50s")
public class Shop {
    protected Shop() {}

    public static void main(String[] args) {
        SpringApplication.run(Shop.class, args);
    }
}
