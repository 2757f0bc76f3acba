package io.fencegate.replica;

import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * How a member's service thread waits: as the node's other threads do until the journal is open, and then as its
 * {@link EventLoopSetup} decides.
 *
 * <p>The service thread; does not allocate after the setup.
 */
final class ServiceIdleStrategy implements IdleStrategy {
    private final BooleanSupplier isOpen;
    private final EventLoopSetup setup;
    private IdleStrategy delegate;
    private boolean isSetUp;

    ServiceIdleStrategy(final IdleStrategy initial, final BooleanSupplier isOpen, final EventLoopSetup setup) {
        delegate = initial;
        this.isOpen = isOpen;
        this.setup = setup;
    }

    @Override
    public void idle(final int workCount) {
        current().idle(workCount);
    }

    @Override
    public void idle() {
        current().idle();
    }

    @Override
    public void reset() {
        delegate.reset();
    }

    private IdleStrategy current() {
        if (!isSetUp && isOpen.getAsBoolean()) {
            isSetUp = true;
            // Disarms the doorbell, so that nobody wakes a thread that polls.
            delegate.reset();
            delegate = setup.onOpen(delegate);
        }
        return delegate;
    }
}
