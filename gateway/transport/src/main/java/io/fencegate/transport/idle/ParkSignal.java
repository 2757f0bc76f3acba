package io.fencegate.transport.idle;

import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/** A wake signal between the threads of one process. */
public final class ParkSignal implements WakeSignal {
    private final AtomicReference<Thread> armed = new AtomicReference<>();

    @Override
    public void arm() {
        armed.set(Thread.currentThread());
    }

    @Override
    public void disarm() {
        armed.setRelease(null);
    }

    @Override
    public boolean await(final long timeoutMs) {
        if (armed.get() != null) {
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(timeoutMs));
        }
        return armed.get() == null;
    }

    @Override
    public void wake() {
        VarHandle.fullFence();
        if (armed.get() != null) {
            LockSupport.unpark(armed.getAndSet(null));
        }
    }
}
