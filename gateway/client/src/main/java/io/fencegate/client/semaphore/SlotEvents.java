package io.fencegate.client.semaphore;

import io.fencegate.client.lease.WatchListener;
import io.fencegate.client.session.lease.LeaseEvent;
import io.fencegate.core.grant.LeaseEventKind;
import io.fencegate.core.grant.LeaseVerdict;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Turns a watch of a semaphore's prefix into what its first waiter needs to know. Thread-safe. */
public final class SlotEvents implements WatchListener {
    private final SemaphoreNames names;
    private final Runnable onSignal;
    private final SortedSet<Integer> freed = new TreeSet<>();
    private boolean isWatching;
    private boolean isListDue;
    private boolean hasChanged;
    private LeaseVerdict refusal;

    /**
     * What has happened since the last call of {@link #take}.
     *
     * @param freed the slots whose leases have ended, and that have no new holder
     * @param isListDue whether the watch has begun or begun again, so that only a list shows the free slots
     * @param hasChanged whether the number of permits may have changed
     * @param refusal why the sequencer has ended the watch, or null
     */
    public record Signals(List<Integer> freed, boolean isListDue, boolean hasChanged, LeaseVerdict refusal) {}

    /** {@code onSignal} runs inside the client's poll whenever there is something to take. */
    public SlotEvents(final SemaphoreNames names, final Runnable onSignal) {
        this.names = names;
        this.onSignal = onSignal;
    }

    public synchronized Signals take() {
        final Signals signals = new Signals(List.copyOf(freed), isListDue, hasChanged, refusal);
        freed.clear();
        isListDue = false;
        hasChanged = false;
        return signals;
    }

    /** Returns whether the end of any slot's lease will be reported. */
    public synchronized boolean isWatching() {
        return isWatching;
    }

    @Override
    public synchronized void onWatching(final long revision) {
        isWatching = true;
        isListDue = true;
        onSignal.run();
    }

    @Override
    public synchronized void onEvent(final LeaseEvent event) {
        final int slot = names.slotOf(event.resource());
        final boolean hasEnded = event.kind() != LeaseEventKind.GRANTED && event.kind() != LeaseEventKind.RENEWED;
        if (!hasEnded) {
            freed.remove(slot);
        } else if (slot != SemaphoreNames.NO_SLOT) {
            freed.add(slot);
            onSignal.run();
        } else if (event.resource().equals(names.settings())) {
            hasChanged = true;
            onSignal.run();
        }
    }

    @Override
    public synchronized void onGap() {
        isWatching = false;
    }

    @Override
    public synchronized void onRefused(final LeaseVerdict verdict) {
        isWatching = false;
        refusal = verdict;
        onSignal.run();
    }
}
