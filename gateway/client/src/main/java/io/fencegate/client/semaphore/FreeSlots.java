package io.fencegate.client.semaphore;

import java.util.List;

/**
 * The slots of a semaphore that had no lease.
 *
 * @param slots in ascending order
 * @param queued how many clients held or awaited the semaphore's queue
 */
public record FreeSlots(List<Integer> slots, int queued) {
    /** Returns whether a newcomer can take a slot, and still leave one for each client in the queue. */
    public boolean hasSpare() {
        return slots.size() > queued;
    }
}
