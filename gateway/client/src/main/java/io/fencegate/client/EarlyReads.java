package io.fencegate.client;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Tracks the reads that a holder makes between its acquire and its open. The earlier holder is not fenced yet and can
 * still write, so a write that depends on such a read could lose an update.
 *
 * <p>Used on the client's thread.
 */
final class EarlyReads {
    /** The position that stands for a resource without a record. */
    static final long NO_RECORD = 0;

    /** Leases that are never opened or released must not fill the heap. */
    private static final int LEASES_MAX = 4096;

    private final Map<String, Unopened> leases = new LinkedHashMap<>();

    private record Unopened(BooleanSupplier isGranted, Long positionRead) {}

    void onAcquire(final String resource, final BooleanSupplier isGranted) {
        leases.put(resource, new Unopened(isGranted, null));
        if (leases.size() > LEASES_MAX) {
            leases.remove(leases.keySet().iterator().next());
        }
    }

    void onRead(final String resource, final long position) {
        final Unopened lease = leases.get(resource);
        if (lease != null && lease.isGranted().getAsBoolean()) {
            leases.put(resource, new Unopened(lease.isGranted(), position));
        }
    }

    /** Returns the position of the record that was read last under the unopened lease, or null if none was read. */
    Long positionRead(final String resource) {
        final Unopened lease = leases.get(resource);
        return lease == null ? null : lease.positionRead();
    }

    /** Called when the lease is opened or released. */
    void forget(final String resource) {
        leases.remove(resource);
    }
}
