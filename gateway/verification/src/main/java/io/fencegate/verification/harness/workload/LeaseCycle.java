package io.fencegate.verification.harness.workload;

import io.fencegate.core.grant.Grant;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Acquires, uses and releases one lease repeatedly, and uses each token only once. Not thread-safe. */
final class LeaseCycle {
    private final Supplier<Grant> acquire;
    private final Consumer<Grant> release;
    private long lastToken;

    /** Takes an acquire call that returns null if there is no grant, and a release call that may have no effect. */
    LeaseCycle(final Supplier<Grant> acquire, final Consumer<Grant> release) {
        this.acquire = acquire;
        this.release = release;
    }

    void take(final Consumer<Grant> holder) {
        final Grant grant = acquire.get();
        if (grant == null) {
            return;
        }
        if (grant.token() != lastToken) {
            lastToken = grant.token();
            holder.accept(grant);
        }
        // After a lost release, each acquire renews the old grant, which would keep other clients out.
        release.accept(grant);
    }
}
