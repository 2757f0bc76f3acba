package io.fencegate.verification.simulator.disk;

import static org.junit.jupiter.api.Assertions.assertNull;

import io.fencegate.core.fence.GatewayScope;
import io.fencegate.core.fence.OffHeapFenceTable;
import io.fencegate.core.grant.Sealer;
import io.fencegate.core.grant.Verdict;
import io.fencegate.journal.recovery.FenceLedger;
import io.fencegate.journal.recovery.FenceLogAudit;
import io.fencegate.journal.recovery.FenceState;
import io.fencegate.storage.flow.EventLoopCounters;
import io.fencegate.storage.flow.RulesContext;
import io.fencegate.storage.flow.ServingRules;
import io.fencegate.storage.recovery.FenceRecovery;
import io.fencegate.storage.session.ResponseSink;
import io.fencegate.storage.session.SessionLimits;

/** One run of the shipped fencing rules and recovery on a simulated disk, with a tiny table. */
final class ChurnGateway implements AutoCloseable, EventLoopCounters, DiskListener {
    final JournalWriter journal;
    final OffHeapFenceTable fences;
    ServingRules rules;
    private final boolean isSynced;

    ChurnGateway(final SimulatedDisk disk, final int capacity, final int nameBytes, final boolean isSynced) {
        this.isSynced = isSynced;
        fences = new OffHeapFenceTable(capacity, nameBytes, 16, disk.journalId);
        journal = new JournalWriter(disk, new DiskSettings(isSynced, 0, 0, Long.MAX_VALUE / 4), this);
    }

    void start(final ResponseSink responses) {
        fences.raiseFloor(journal.start(0, new FenceRecovery(fences, "simulated", false, () -> {})));
        rules = new ServingRules(
                new RulesContext(fences, Sealer.none(), journal, journal, isSynced, GatewayScope.DEFAULT),
                SessionLimits.DEFAULT,
                responses,
                this);
    }

    /** Does what {@code audit --verify} does, and returns the highest token that the records alone show as reclaimed. */
    static long audit(final SimulatedDisk disk) {
        try (FenceLedger ledger = new FenceLedger(disk.journalId)) {
            final FenceLogAudit audit = new FenceLogAudit(new DiskEntries(disk), ledger);
            JournalContents.read(disk, record -> {
                assertNull(ledger.apply(record));
                audit.onReplayed(record.position());
            });
            audit.finish(0);
            final FenceState state = new FenceState();
            long reclaimed = 0;
            for (int handle = 0; handle < ledger.size(); handle++) {
                reclaimed = Math.max(reclaimed, ledger.read(handle, state).reclaimedToken());
            }
            return reclaimed;
        }
    }

    @Override
    public void close() {
        fences.close();
    }

    @Override
    public void count(final Verdict verdict) {}

    @Override
    public void accepted(final int payloadLength) {}

    @Override
    public void sessions(final int count) {}

    @Override
    public void countBackPressure() {}

    @Override
    public void countBlocked() {}

    @Override
    public void onRecovered(final long generation, final long position) {}

    @Override
    public void onFenceRaised(
            final String resource, final long token, final long clientId, final long generation, final long position) {}

    @Override
    public void onOpenTaken() {}

    @Override
    public void onFenceSynced(final String resource, final long token) {}

    @Override
    public void onAppended(
            final int handle,
            final long token,
            final long sequence,
            final int crc,
            final long generation,
            final long position) {}

    @Override
    public void onSynced(final long position) {}
}
