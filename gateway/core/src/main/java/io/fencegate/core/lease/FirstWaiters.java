package io.fencegate.core.lease;

import io.fencegate.core.grant.ResourceName;
import io.fencegate.core.lease.order.NameTree;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Counts the first waiters of semaphores, for monitoring only. Such a waiter is in no queue: it holds the lease
 * {@code NAME/queue}, which it got while a slot such as {@code NAME/0} was held. Not thread-safe.
 */
final class FirstWaiters {
    private static final String SUFFIX = "/queue";

    private final byte[] keyBytes = new byte[ResourceName.LENGTH_MAX];
    private final UnsafeBuffer key = new UnsafeBuffer(keyBytes);
    private final NameTree<LeaseEntry> leases;
    private int count;

    FirstWaiters(final NameTree<LeaseEntry> leases) {
        this.leases = leases;
    }

    void onStarted(final LeaseEntry lease) {
        lease.isOfFirstWaiter(isQueue(lease.name()) && isSlotHeld(lease.name()));
        count += lease.isOfFirstWaiter() ? 1 : 0;
    }

    void onEnded(final LeaseEntry lease) {
        count -= lease.isOfFirstWaiter() ? 1 : 0;
        lease.isOfFirstWaiter(false);
    }

    int count() {
        return count;
    }

    private static boolean isQueue(final DirectBuffer name) {
        final int start = name.capacity() - SUFFIX.length();
        boolean isQueue = start > 0;
        for (int i = 0; isQueue && i < SUFFIX.length(); i++) {
            isQueue = name.getByte(start + i) == SUFFIX.charAt(i);
        }
        return isQueue;
    }

    private boolean isSlotHeld(final DirectBuffer queue) {
        final int prefixLength = queue.capacity() - SUFFIX.length() + 1;
        queue.getBytes(0, keyBytes, 0, prefixLength);
        keyBytes[prefixLength] = '0';
        key.wrap(keyBytes, 0, prefixLength + 1);
        // At the latest this finds the queue itself, whose name sorts after the digits.
        final DirectBuffer first = leases.from(key, true).name();
        boolean isSlot = true;
        for (int i = prefixLength; isSlot && i < first.capacity(); i++) {
            isSlot = first.getByte(i) >= '0' && first.getByte(i) <= '9';
        }
        return isSlot;
    }
}
