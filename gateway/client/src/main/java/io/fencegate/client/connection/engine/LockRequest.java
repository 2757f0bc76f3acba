package io.fencegate.client.connection.engine;

import io.fencegate.client.error.LockLostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The acquire options and loss listeners of one lock object. Thread-safe. */
public final class LockRequest {
    private final String name;
    private final Duration ttl;
    private final boolean isReentrant;
    private volatile boolean throwsOnOutage;
    private volatile List<Consumer<? super LockLostException>> lossListeners = List.of();

    /** A reentrant lock belongs to the calling thread, which may acquire it again. */
    public LockRequest(final String name, final Duration ttl, final boolean isReentrant) {
        this.name = name;
        this.ttl = ttl;
        this.isReentrant = isReentrant;
    }

    /** Makes a wait that ends during an outage throw, instead of reporting a taken lock. */
    public LockRequest throwOnOutage() {
        throwsOnOutage = true;
        return this;
    }

    /** Adds a callback for the loss of any tenure that was acquired with this request. */
    public synchronized void onLost(final Consumer<? super LockLostException> listener) {
        final List<Consumer<? super LockLostException>> all = new ArrayList<>(lossListeners);
        all.add(listener);
        lossListeners = all;
    }

    public String name() {
        return name;
    }

    Duration ttl() {
        return ttl;
    }

    boolean isReentrant() {
        return isReentrant;
    }

    boolean throwsOnOutage() {
        return throwsOnOutage;
    }

    boolean hasLossListeners() {
        return !lossListeners.isEmpty();
    }

    void notifyLost(final LockLostException loss) {
        lossListeners.forEach(listener -> Callbacks.runGuarded(() -> listener.accept(loss)));
    }
}
