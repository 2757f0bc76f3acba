package io.fencegate.core.broken;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Breaks a rule on purpose: blocks and uses randomness through types that pure code may name. */
public final class WaitsAndShuffles {
    double run(final List<String> names) throws InterruptedException {
        wait();
        TimeUnit.SECONDS.sleep(1);
        TimeUnit.SECONDS.timedWait(this, 1);
        Collections.shuffle(names);
        return Math.random() + StrictMath.random();
    }
}
