package io.fencegate.assembly.registry;

import io.fencegate.assembly.config.Configuration;
import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.directory.PartitionDirectories;
import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.TokenText;
import io.fencegate.assembly.role.StoppedSequencer;
import io.fencegate.assembly.secret.RoleSealing;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.client.FencegateClient;
import io.fencegate.core.checkin.CheckInSession;
import io.fencegate.core.checkin.FloorEvidence;
import io.fencegate.core.checkin.FloorPlan;
import io.fencegate.core.checkin.TokenFloors;
import io.fencegate.core.grant.Partition;
import io.fencegate.core.grant.TokenClock;
import io.fencegate.core.registry.BoundFloor;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.Standing;
import io.fencegate.journal.Floor;
import io.fencegate.transport.link.Sealing;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Gets a token floor for a journal that may lack fences: a token above all that were issued. If the sequencer has lost
 * its state too, the floor is an estimate, and seals are bound to it: see {@link FloorPlan}.
 *
 * <p>Runs on the main thread.
 */
public final class NewFloor {
    /** Ends the error of a command that needs a floor, if {@link #ofJournals} has none. */
    public static final String NO_SEQUENCER =
            "; set client.sequencer.endpoints to get a token floor from the sequencer,"
                    + " or pass --floor: 0 if no fence can be missing, or else a token above all that were issued";

    /** The notice for a floor that the clock gives. */
    public static final String ESTIMATE =
            "no sequencer has a record of this journal's newest tokens, so its floor is an estimate from this host's clock";

    private static final Duration WAIT = Duration.ofSeconds(10);

    /** Within this time, a gateway that reaches the sequencer finds out that it was replaced. */
    private static final long NOTICE_MS = CheckInSession.IDLE_INTERVAL_MS + CheckInSession.REPORT_INTERVAL_MS;

    private final List<StoredJournal> survivors;
    private final FloorEvidence evidence;
    private final Consumer<String> notices;

    /**
     * Reads what is left of a partition.
     *
     * @param survivors its journals on this host, which may be missing; one that is restored comes first
     * @param tokenLater the highest token that is known from elsewhere, or 0
     * @param backupMs when the first journal was backed up, or 0 if it is no backup
     */
    public NewFloor(
            final List<StoredJournal> survivors,
            final long tokenLater,
            final long backupMs,
            final Consumer<String> notices) {
        this.survivors = survivors;
        this.notices = notices;
        // The last record only stands in for a backup's time: a deployment whose locks guard other stores writes none.
        final long writtenMs = backupMs != 0 ? backupMs : highest(StoredJournal::lastRecordMs);
        evidence = new FloorEvidence(
                highest(StoredJournal::tokenIssued),
                highest(StoredJournal::storedFloor),
                tokenLater,
                writtenMs,
                System.currentTimeMillis(),
                TokenClock.covers(backupMs)
                        ? Math.max(
                                survivors.getFirst().tokenIssued(),
                                survivors.getFirst().storedFloor())
                        : 0);
    }

    /** Returns an estimate, for a journal whose sequencer was lost with it. */
    public Floor fromClock() {
        requireRightClock();
        return new Floor(requireReachable(BoundFloor.above(evidence.estimate(), new SecureRandom().nextLong())));
    }

    /**
     * Gets a floor through a connected client.
     *
     * @param endpoints the sequencer's nodes; empty if the client knows only proxies
     */
    public Floor from(final FencegateClient client, final String endpoints, final SealKeyFile keys) {
        final Registry registry = new ClientRegistry(
                client, endpoints, Optional.of(keys).filter(SealKeyFile::exists), RefusalAdvice.OF_SETTINGS);
        return from(registry, WAIT, survivors.getFirst().partition());
    }

    /**
     * Gets one floor for stopped journals from the configured sequencer, or from that of a stopped {@code up}.
     *
     * @param directory the data directory, whose lock for {@code up} must be free
     * @return empty if there is no sequencer
     * @throws AssemblyException if the sequencer does not respond, or refuses
     */
    public static Optional<Floor> ofJournals(
            final Configuration configuration,
            final Path directory,
            final List<Path> journals,
            final AssemblyListener listener) {
        final Path outer = PartitionDirectories.outerOf(directory);
        final boolean isLocal = StoppedSequencer.isIn(configuration, outer);
        if (!isLocal && SequencerRegistry.endpointsOf(configuration).isEmpty()) {
            return Optional.empty();
        }
        final Optional<SealKeyFile> keys = SealKeyFile.configured(configuration)
                .or(() -> Optional.of(new SealKeyFile(DataDirectory.sealKey(outer)))
                        .filter(SealKeyFile::exists));
        final List<StoredJournal> stored =
                journals.stream().map(StoredJournal::in).toList();
        try (Components components = new Components(() -> false, listener);
                SequencerRegistry registry = new SequencerRegistry(
                        isLocal ? StoppedSequencer.launch(configuration, outer, components) : configuration,
                        keys,
                        isLocal
                                ? Sealing.NONE
                                : RoleSealing.ofCommand(
                                        configuration, directory, SequencerRegistry.endpointsOf(configuration)),
                        listener)) {
            final Floor floor = fetch(registry, WAIT, stored.get(0).partition(), stored, listener::onNotice);
            listener.onNotice("took a new token floor from the sequencer: floor=" + TokenText.of(floor.token()));
            return Optional.of(floor);
        }
    }

    /** Gets a floor for a partition. {@code survivors} are its journals on this host, which may be missing. */
    public static Floor fetch(
            final Registry registry,
            final Duration wait,
            final Partition partition,
            final List<StoredJournal> survivors,
            final Consumer<String> notices) {
        return new NewFloor(survivors, 0, 0, notices).from(registry, wait, partition);
    }

    private Floor from(final Registry registry, final Duration wait, final Partition partition) {
        final JournalEntry entry = new JournalEntry(partition, 0, 0, 0, "");
        final Standing standing = registry.checkIn(CheckIn.look(entry), wait);
        if (standing.known() != null
                && !standing.progress().hasReports()
                && survivors.stream().anyMatch(StoredJournal::needsHigherFloor)) {
            // A replacement is unfinished, and the gateway that it has replaced may still be raising fences.
            pause(NOTICE_MS);
        }
        final FloorPlan plan = FloorPlan.of(standing, evidence, registry.isSealed(wait), new SecureRandom().nextLong());
        requireReachable(plan.bound());
        if (plan.usesClock()) {
            requireRightClock();
            registry.requireBoundSeals();
        }
        if (plan.isEstimate()) {
            notices.accept(ESTIMATE);
        }
        final long issued = issue(registry, entry, plan.raise(), wait);
        return plan.bound() == 0 ? above(issued, plan.below()) : new Floor(plan.bound());
    }

    private long highest(final ToLongFunction<StoredJournal> value) {
        return survivors.stream().mapToLong(value).max().orElse(0);
    }

    private void requireRightClock() {
        if (evidence.isClockWrong()) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "the token floor comes from this host's clock, which does not fit the journal's time: now="
                            + Instant.ofEpochMilli(evidence.nowMs()) + " written="
                            + Instant.ofEpochMilli(evidence.writtenMs())
                            + "; set the clock, and run this command again. If the journal's time is the wrong one,"
                            + " back it up again with --allow-incomplete, and restore that backup");
        }
    }

    /** Waits for the whole time, even if the thread is interrupted. */
    public static void pause(final long ms) {
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        for (long leftNs = deadlineNs - System.nanoTime(); leftNs > 0; leftNs = deadlineNs - System.nanoTime()) {
            LockSupport.parkNanos(leftNs);
        }
    }

    /** If this host may not raise the sequencer's tokens, the gateway's first report or a client's healing does. */
    private static long issue(
            final Registry registry, final JournalEntry entry, final long raise, final Duration wait) {
        try {
            return registry.checkIn(CheckIn.floor(entry, raise), wait).token();
        } catch (final AssemblyException failed) {
            if (raise == 0 || failed.kind() != FailureKind.REFUSED) {
                throw failed;
            }
            return 0;
        }
    }

    private static Floor above(final long token, final long below) {
        if (token > below) {
            return new Floor(token);
        }
        // The number after a term's last token has the serial 0, and is no token.
        return new Floor(requireReachable(below) + 2);
    }

    private static long requireReachable(final long token) {
        if (token >= TokenFloors.UNREACHABLE - 2) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "no token floor is left for this journal; the copy of a restore drill cannot be made to serve,"
                            + " so restore it again without --drill. If it is no such copy, the tokens are used up:"
                            + " use a new seal key, and pass --floor with a token above all that were issued");
        }
        return token;
    }
}
