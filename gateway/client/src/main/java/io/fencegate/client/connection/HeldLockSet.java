package io.fencegate.client.connection;

import io.fencegate.client.error.LockLostException;
import io.fencegate.codecs.text.NameText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The locks of a {@link FencedLockSet}. Losing one loses the set; the others stay taken until it is closed. Any thread may
 * use or close it.
 */
public final class HeldLockSet implements AutoCloseable {
    private final Map<String, HeldLock> byName = new LinkedHashMap<>();
    private final List<HeldLock> locks;

    HeldLockSet(final List<HeldLock> locks) {
        this.locks = locks;
        locks.forEach(lock -> byName.put(lock.name(), lock));
    }

    /**
     * Returns one of the locks. Call it for each use, so that the loss of another one stops the work.
     *
     * @param name a name of the set
     * @return its lock, with its own token and log
     * @throws LockLostException if any lock of the set is lost
     * @throws IllegalStateException if any is released
     * @throws IllegalArgumentException if the name is not in the set
     */
    public HeldLock get(final String name) {
        final HeldLock lock = byName.get(name);
        if (lock == null) {
            throw new IllegalArgumentException("The name is not in this set: name=" + NameText.printable(name));
        }
        locks().forEach(member -> member.tenure().checkHeld());
        return lock;
    }

    /** {@return all locks, held or not, in the order in which every set acquires them} */
    public List<HeldLock> locks() {
        locks.forEach(member -> member.tenure().onSetUsed());
        return List.copyOf(locks);
    }

    /** {@return whether {@link HeldLock#isHeld()} is true for all locks} */
    public boolean isHeld() {
        return locks.stream().allMatch(HeldLock::isHeld);
    }

    /**
     * Adds a callback that runs once, when the first lock is lost, or if one has been lost already.
     *
     * @param listener called on a background thread; it may block
     * @return this handle
     */
    public HeldLockSet onLost(final Consumer<? super LockLostException> listener) {
        Objects.requireNonNull(listener, "listener");
        final AtomicBoolean isReported = new AtomicBoolean();
        locks.forEach(lock -> lock.onLost(loss -> {
            if (!isReported.getAndSet(true)) {
                listener.accept(loss);
            }
        }));
        return this;
    }

    /** Closes all locks together. It then throws the first failure of {@link HeldLock#close()}, if any. */
    @Override
    public void close() {
        HeldLock.closeAll(locks);
    }

    @Override
    public String toString() {
        return "HeldLockSet" + locks;
    }
}
