package io.fencegate.verification.combined;

import io.fencegate.verification.combined.client.ContentCheck;
import io.fencegate.verification.combined.client.LogLoad;
import io.fencegate.verification.harness.ResultLine;

/** Counts what a run has exercised, so that one that did nothing cannot pass for a test. Thread-safe. */
final class Totals {
    private long steps;
    private long acknowledged;
    private long refusedAsFull;
    private long followed;
    private long backups;
    private long reclaims;
    private long trimmed;
    private long takeOvers;
    private long quietTurns;
    private long snapshots;
    private long largeBatches;
    private long followedByOffset;
    private long viewed;
    private long historyChanges;
    private long keptRead;
    private long proxied;
    private long ticks;
    private long jobShutdowns;
    private long ceilingsApplied;
    private long timeoutsSettled;
    private long directoriesRefused;
    private long staleRefused;

    synchronized void onStep() {
        steps++;
    }

    /** Adds a partition at the end of its round, with what one of its journals then holds. */
    synchronized void add(final PartitionRun partition, final Step.Actions actions, final ContentCheck.Range journal) {
        acknowledged += partition.load().acknowledged();
        refusedAsFull += partition.load().refusedAsFull();
        followed += partition.followers().printed();
        backups += actions.backups().count();
        reclaims += journal.reclaims();
        trimmed += partition.trimmed();
        final LogLoad logs = partition.load().logs();
        takeOvers += logs.turns();
        quietTurns += logs.quietTurns();
        snapshots += logs.snapshots();
        largeBatches += logs.largeBatches();
        followedByOffset += logs.followed();
        viewed += logs.viewed();
        historyChanges += logs.historyChanges();
        proxied += logs.proxied();
        ticks += partition.load().ticks();
        jobShutdowns += partition.load().jobShutdowns();
        keptRead += partition.contents().keptRead();
        ceilingsApplied += actions.servers().ceilingsApplied();
        timeoutsSettled += actions.clients().timeoutsSettled();
        directoriesRefused += actions.rollbacks().refusals();
        staleRefused += partition.probe().staleRefused();
    }

    synchronized ResultLine addTo(final ResultLine line) {
        return line.with("steps", steps)
                .with("acknowledged", acknowledged)
                .with("refusedAsFull", refusedAsFull)
                .with("followed", followed)
                .with("backupsRestored", backups)
                .with("reclaimsRetained", reclaims)
                .with("trimmed", trimmed)
                .with("takeOvers", takeOvers)
                .with("quietTurns", quietTurns)
                .with("snapshots", snapshots)
                .with("largeBatches", largeBatches)
                .with("followedByOffset", followedByOffset)
                .with("viewed", viewed)
                .with("historyChanges", historyChanges)
                .with("keptRead", keptRead)
                .with("proxied", proxied)
                .with("ticks", ticks)
                .with("jobShutdowns", jobShutdowns)
                .with("ceilingsApplied", ceilingsApplied)
                .with("timeoutsSettled", timeoutsSettled)
                .with("directoriesRefused", directoriesRefused)
                .with("staleRefused", staleRefused);
    }
}
