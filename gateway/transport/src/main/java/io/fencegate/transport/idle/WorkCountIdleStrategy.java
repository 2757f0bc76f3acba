package io.fencegate.transport.idle;

import java.util.function.IntConsumer;
import org.agrona.concurrent.IdleStrategy;

/**
 * Adapts a function of the work count to an {@link IdleStrategy}. A reset counts as work.
 *
 * @param afterDutyCycle waits, unless the count is positive
 */
public record WorkCountIdleStrategy(IntConsumer afterDutyCycle) implements IdleStrategy {
    @Override
    public void idle(final int workCount) {
        afterDutyCycle.accept(workCount);
    }

    @Override
    public void idle() {
        idle(0);
    }

    @Override
    public void reset() {
        idle(1);
    }
}
