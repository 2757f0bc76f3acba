package io.fencegate.journal.recovery;

/**
 * The order of the start-up steps, which run after recovery and before any request is served. Each step depends only on
 * synced data, and a generation's number is never reused, wherever start-up is interrupted.
 *
 * <p>Deterministic and stateless.
 */
public final class StartOrder {
    private StartOrder() {}

    /** Starts the next generation from the plan and the table that recovery produced. */
    public static void begin(final RecoveryPlan plan, final FenceLedger table, final StartSteps steps) {
        steps.syncRecovered(plan.end().generation());
        steps.replaceFenceLog(plan.checkpointForStart(), table);
        steps.makeGeneration(plan.generationNext(), plan.position(), plan.end().crc());
        steps.appendGenerationStarted(plan.floor());
        final FenceState resource = new FenceState();
        // Reclaims first, because a name may have moved to another handle.
        for (int handle = 0; plan.unjournaled() > 0 && handle < table.size(); handle++) {
            if (!table.read(handle, resource).isReclaimJournaled()) {
                steps.appendReclaim(handle, resource.reclaimedToken());
            }
        }
        for (int handle = 0; plan.unjournaled() > 0 && handle < table.size(); handle++) {
            if (!table.read(handle, resource).isJournaled()) {
                steps.appendFence(resource);
            }
        }
        steps.syncGeneration();
    }

    /** Continues the last generation, whose torn tail has been removed. Adds no record. */
    public static void resume(final RecoveryPlan plan, final FenceLedger table, final StartSteps steps) {
        steps.syncRecovered(plan.end().generation());
        steps.replaceFenceLog(plan.checkpointForResume(), table);
        steps.makeGeneration(
                plan.end().generation(), plan.position(), plan.end().crc());
    }
}
