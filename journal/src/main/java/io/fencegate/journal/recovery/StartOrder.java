package io.fencegate.journal.recovery;

/**
 * The order in which a generation begins, once recovery is done and before anything is answered: nothing is built on what
 * is not on disk, and the generation's number is never used again, wherever the start breaks off.
 *
 * <p>Pure.
 */
public final class StartOrder {
    private StartOrder() {}

    /**
     * Begins the next generation.
     *
     * @param plan of recovery
     * @param ledger that recovery filled
     * @param steps that do it
     */
    public static void begin(final RecoveryPlan plan, final FenceLedger ledger, final StartSteps steps) {
        steps.syncRecovered(plan.end().generation());
        steps.replaceFenceLog(plan.begins(), ledger);
        steps.makeGeneration(plan.generationNext(), plan.position(), plan.end().crc());
        steps.appendGenerationStarted(plan.floor());
        final FenceState resource = new FenceState();
        // Reclaims first, because a name may have moved to another handle.
        for (int handle = 0; plan.unjournaled() > 0 && handle < ledger.size(); handle++) {
            if (!ledger.read(handle, resource).isReclaimJournaled()) {
                steps.appendReclaim(handle, resource.reclaimedToken());
            }
        }
        for (int handle = 0; plan.unjournaled() > 0 && handle < ledger.size(); handle++) {
            if (!ledger.read(handle, resource).isJournaled()) {
                steps.appendFence(resource);
            }
        }
        steps.syncGeneration();
    }

    /**
     * Continues the last generation, whose torn tail has been removed. Adds no record.
     *
     * @param plan of recovery
     * @param ledger that recovery filled
     * @param steps that do it
     */
    public static void resume(final RecoveryPlan plan, final FenceLedger ledger, final StartSteps steps) {
        steps.syncRecovered(plan.end().generation());
        steps.replaceFenceLog(plan.resumes(), ledger);
        steps.makeGeneration(
                plan.end().generation(), plan.position(), plan.end().crc());
    }
}
