package io.fencegate.proxy.engine.ids;

import io.fencegate.proxy.backend.Failure;
import io.fencegate.proxy.engine.call.Failures;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The IDs that one principal's acquires have lately had. Each is a client of the sequencer, so they are kept within the
 * {@link ClientQuota}.
 */
public final class RecentIds {
    /** When each client ID was last used, oldest first. */
    private final Map<Long, Long> usedNs = new LinkedHashMap<>();

    private final ClientQuota quota;

    public RecentIds(final ClientQuota quota) {
        this.quota = quota;
    }

    /** Notes the use of an ID, or returns why it may not be used now. */
    public Failure tryUse(final long clientId) {
        if (usedNs.remove(clientId) == null) {
            forgetOld();
            quota.refresh();
            if (usedNs.size() >= quota.countMax()) {
                return Failures.overloaded("Too many different IDs were used lately: limit=" + quota.countMax()
                        + ". Reuse an ID with a new SERIAL, or raise the sequencer's limit on clients");
            }
        }
        usedNs.put(clientId, quota.nowNs());
        return null;
    }

    private void forgetOld() {
        final Iterator<Long> oldest = usedNs.values().iterator();
        while (oldest.hasNext() && quota.isForgotten(oldest.next())) {
            oldest.remove();
        }
    }
}
