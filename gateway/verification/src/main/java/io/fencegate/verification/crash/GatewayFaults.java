package io.fencegate.verification.crash;

import io.fencegate.client.WriterConfig;
import io.fencegate.client.session.writer.StopReason;
import io.fencegate.storage.durability.Durability;
import io.fencegate.verification.checker.Replicas;
import io.fencegate.verification.harness.Await;
import io.fencegate.verification.harness.Checks;
import io.fencegate.verification.harness.FinalCheck;
import io.fencegate.verification.harness.Shell;
import io.fencegate.verification.harness.client.Payload;
import io.fencegate.verification.harness.client.RecordedWriter;
import io.fencegate.verification.harness.deployment.GatewayHost;
import io.fencegate.verification.harness.host.Disk;
import io.fencegate.verification.harness.server.SupervisedServer;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.history.JournalEvents;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The faults of a single gateway that happen once for each journal, and what its writers must report. Not thread-safe. */
final class GatewayFaults {
    private static final int WINDOW = 256;
    private static final int OPENS = 20;
    private static final int PADDING_LENGTH = 2_000;
    private static final long BALLAST_LENGTH = 64 << 20;
    private static final long WRITE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    private final GatewayHost host;
    private final Path journal;
    private final FinalCheck check;

    /** Starts nothing yet. The journal must not exist. */
    GatewayFaults(final GatewayHost host, final Path journal, final FinalCheck check) {
        this.host = host;
        this.journal = journal;
        this.check = check;
    }

    /** The gateway's writes fill its disk, and then an unrelated file does. Opens must succeed, and writes must resume. */
    void fill(final Disk disk) {
        disk.occupy(BALLAST_LENGTH);
        run(WriterConfig.DEFAULT, load -> {
            load.await("STORAGE_FULL", () -> load.sum(RecordedWriter::refusedFull) > 0);
            takeOverAll(load);
            disk.occupy(Long.MAX_VALUE);
            takeOverAll(load);
            disk.free();
            load.awaitWrites(PipelinedLoad.RESOURCES * WINDOW + 1);
            load.settle();
            return journal;
        });
    }

    private static void takeOverAll(final PipelinedLoad load) {
        for (int i = 0; i < OPENS; i++) {
            load.await("a response to an open", load.takeOver(i % PipelinedLoad.RESOURCES)::isOpened);
        }
    }

    /** The gateway stays down, so the writers must time out. */
    void stayDown() {
        run(WriterConfig.DEFAULT.withWriteTimeout(WRITE_TIMEOUT_NS), load -> {
            killWithPendingWrites(load);
            awaitStops(load, StopReason.TIMED_OUT);
            restartAndEnd();
            return journal;
        });
    }

    /** Another holder opens before the first learns what has become of its writes, which must then be in doubt. */
    void overtake() {
        run(WriterConfig.DEFAULT, load -> {
            killWithPendingWrites(load);
            host.begin(journal);
            final RecordedWriter successor = load.takeOver(0);
            Await.working(
                    () -> load.pollSecond(successor),
                    () -> host.isReady() && successor.isOpened(),
                    "the successor's open");
            load.settle();
            Checks.require(load.sum(RecordedWriter::inDoubt) > 0, () -> "no write was reported as in doubt");
            return journal;
        });
    }

    /** The gateway returns with an empty journal or an older copy. The writers must stop, and write nothing to it. */
    void goBack(final boolean isEmpty) {
        final Path older = Path.of(journal + "-older");
        final Path newer = Path.of(journal + "-newer");
        run(WriterConfig.DEFAULT, load -> {
            // The copy of a paused gateway's files equals a snapshot of the file system.
            SupervisedServer.whilePaused(
                    List.of(host.gateway()), () -> Shell.run("cp", "-r", journal.toString(), older.toString()));
            load.awaitWrites(4 * PipelinedLoad.RESOURCES * WINDOW);
            host.kill();
            Shell.run("mv", journal.toString(), newer.toString());
            final long writes = isEmpty ? 0 : writesIn(older);
            if (!isEmpty) {
                Shell.run("mv", older.toString(), journal.toString());
            }
            host.begin(journal, List.of("--floor", Long.toString(load.tokenLast())));
            Await.until("the gateway to be ready", host::isReady);
            awaitStops(load, StopReason.GATEWAY_WENT_BACK);
            host.end();
            new Replicas().check(List.of(journal)).forEach(check::add);
            Checks.require(writesIn(journal) <= writes, () -> "a writer has written to a gateway that went back");
            return newer;
        });
    }

    private static long writesIn(final Path directory) {
        return JournalEvents.of(directory).stream()
                .filter(event -> event.kind() == EventKind.JOURNALED_WRITE)
                .count();
    }

    private void killWithPendingWrites(final PipelinedLoad load) {
        host.gateway().pause();
        Await.working(
                load::write, () -> load.write() == 0 && load.all(writer -> writer.pending() > 0), "pending writes");
        host.kill();
    }

    private static void awaitStops(final PipelinedLoad load, final StopReason reason) {
        Await.working(load::poll, () -> load.all(RecordedWriter::isOver), "the writers to stop");
        Checks.require(
                load.all(writer -> writer.stopReason() == reason),
                () -> "a writer has stopped for another reason than " + reason);
    }

    private void restartAndEnd() {
        host.begin(journal);
        Await.until("the gateway to be ready", host::isReady);
        host.end();
    }

    /** The fault stops the gateway, and returns the journal that has acknowledged the writes. */
    private void run(final WriterConfig writer, final Function<PipelinedLoad, Path> fault) {
        host.begin(journal);
        Await.until("the gateway to be ready", host::isReady);
        try (PipelinedLoad load =
                new PipelinedLoad(host, writer.withRoom(4 << 20, WINDOW), new Payload(PADDING_LENGTH))) {
            load.await("each writer to write", () -> load.all(each -> each.acknowledged() > 0));
            load.check(fault.apply(load), Durability.PROCESS, check);
        }
        check.requireChecked(FinalCheck.WRITES);
    }
}
