package com.example.shop;

import io.fencegate.spring.FencegateLockRegistry;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.springframework.stereotype.Service;

/** Changes each order under its own lock. */
@Service
public class Orders {
    private final FencegateLockRegistry locks;

    Orders(FencegateLockRegistry locks) {
        this.locks = locks;
    }

    public long ship(String order) throws InterruptedException, TimeoutException {
        return locks.executeLocked(order, Duration.ofSeconds(10), () -> {
            var held = locks.obtain(order).held();
            held.write("shipped".getBytes());
            return held.token();
        });
    }
}
