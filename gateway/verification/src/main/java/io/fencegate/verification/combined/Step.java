package io.fencegate.verification.combined;

import java.util.Locale;
import java.util.function.BiConsumer;

/** What can happen to a partition while its clients write, delete and follow. */
enum Step {
    CHECKPOINT(2, (servers, backups) -> servers.checkpoint()),
    RETAIN(4, (servers, backups) -> servers.retain()),
    STOP(3, (servers, backups) -> servers.restart(true)),
    KILL(4, (servers, backups) -> servers.restart(false)),
    RESTART_PROXY(2, (servers, backups) -> servers.restartProxy()),
    LOSE_WITNESS(2, (servers, backups) -> servers.loseWitness()),
    EXHAUST_RESERVE(1, (servers, backups) -> servers.exhaustReserve()),
    FILL_DISK(1, (servers, backups) -> servers.fillDisk()),
    RESTART_ON_FULL_DISK(2, (servers, backups) -> servers.restartOnFullDisk()),
    BACKUP(1, (servers, backups) -> backups.backUp()),
    BACKUP_ACROSS_RETENTION(1, (servers, backups) -> backups.backUpAcrossRetention()),
    BACKUP_INTERRUPTED(3, (servers, backups) -> backups.backUpInterrupted()),
    BACKUP_STOPPED(1, (servers, backups) -> backups.backUpStopped()),
    RESTORE(1, (servers, backups) -> backups.restore()),
    SPLIT(1, (servers, backups) -> backups.split()),
    IMPORT(1, (servers, backups) -> servers.importJournal());

    private final int weight;
    private final BiConsumer<ServerSteps, BackupSteps> action;

    Step(final int weight, final BiConsumer<ServerSteps, BackupSteps> action) {
        this.weight = weight;
        this.action = action;
    }

    /** Returns its share of the steps that are drawn at random. */
    int weight() {
        return weight;
    }

    void run(final ServerSteps servers, final BackupSteps backups) {
        action.accept(servers, backups);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
