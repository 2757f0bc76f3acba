package io.fencegate.assembly.init;

import io.fencegate.assembly.directory.DataDirectory;
import io.fencegate.assembly.registry.Registry;
import io.fencegate.assembly.registry.SequencerRegistry;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.journal.Floor;
import io.fencegate.journal.FloorMissingException;
import io.fencegate.journal.JournalInUseException;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.storage.recovery.ScopeMismatchException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Prepares a site's directory for its gateway. A new journal takes three durable steps, and each can be repeated:
 * reserve an ID, register it, and create the journal. {@code Registry.tla} models them.
 *
 * <p>Runs on the main thread.
 */
public final class Preparation {
    private final Site site;
    private final Kind kind;
    private final Consumer<String> notices;

    /** What the directory holds afterwards. */
    public enum State {
        /** A journal that this run has created. */
        CREATED,
        /** A journal that was there before. */
        EXISTING,
        /** No journal: the member copies it from the others. */
        EMPTY
    }

    /**
     * A directory on which the gateway may start.
     *
     * @param state what it holds
     * @param journalId empty if there is no journal, or it cannot be read
     * @param isRegistered whether the sequencer has confirmed the journal in this run
     */
    public record Result(State state, OptionalLong journalId, boolean isRegistered) {}

    /** What differs between a single gateway and a member. All but the first need the directory's lock to write. */
    interface Kind {
        boolean hasJournal();

        Result prepare(Floor floor, Duration wait);

        Result replace(Floor given, Duration wait);

        /** Returns the floor to start with. */
        Floor registerFirstStart(Floor floor);
    }

    Preparation(final Site site, final Registry registry, final RegistryCheck check, final Consumer<String> notices) {
        this.site = site;
        this.notices = notices;
        final JournalSteps steps = new JournalSteps(site, registry, check, notices);
        kind = site.isMember() ? new MemberPreparation(site, steps) : new SinglePreparation(site, steps);
    }

    /**
     * Does the work of {@code fencegate init}.
     *
     * @param floor the operator's token floor
     * @param replaces whether to make this directory the partition's journal, whatever it has lost
     * @param wait for the sequencer, if a journal may have to be created or replaced
     * @param checkWait for a response of the registry that is not essential
     * @throws AssemblyException if the gateway may not start
     */
    public static Result run(
            final Site site,
            final Floor floor,
            final boolean replaces,
            final Duration wait,
            final Duration checkWait,
            final AssemblyListener listener) {
        try (SequencerRegistry registry = new SequencerRegistry(site, listener)) {
            final RegistryCheck check = new RegistryCheck(site, registry, checkWait, listener::onNotice);
            final Preparation preparation = new Preparation(site, registry, check, listener::onNotice);
            return replaces ? preparation.replace(floor, wait) : preparation.run(floor, wait);
        }
    }

    Result run(final Floor floor, final Duration wait) {
        final Supplier<Result> work = () -> kind.prepare(floor, wait);
        // A restart writes nothing that it can do without, because a gateway starts on a full disk too.
        return marked(explained(site, () -> kind.hasJournal() && !floor.isGiven() ? work.get() : locked(work)));
    }

    /** Gives the directory a new floor, and registers it in place of the partition's journal. */
    Result replace(final Floor given, final Duration wait) {
        return marked(explained(site, () -> locked(() -> kind.replace(given, wait))));
    }

    private Result marked(final Result result) {
        try {
            if (result.state() != State.EMPTY) {
                DataDirectory.markJournal(site.directory());
            }
        } catch (final AssemblyException unwritable) {
            notices.accept("cannot record that this directory has had a journal: " + unwritable.getMessage());
        }
        return result;
    }

    /**
     * Registers the journal that {@code gateway --floor} is about to create, if the sequencer responds soon.
     *
     * @return the floor to start with
     * @throws AssemblyException REFUSED if the partition has another journal, or has had a higher fence
     */
    Floor beforeStart(final Floor floor) {
        final boolean mayCreate = floor.isGiven() && site.member() == 0 && site.hasSequencer();
        return !mayCreate || kind.hasJournal() ? floor : locked(() -> kind.registerFirstStart(floor));
    }

    private <T> T locked(final Supplier<T> work) {
        final DataDirectory lock = DataDirectory.lock(
                site.directory(), site.isMember() ? "init" + site.node().getAsInt() : "init");
        try {
            return work.get();
        } finally {
            lock.close();
        }
    }

    /** Turns the journal's exceptions into errors with a remedy. */
    static <T> T explained(final Site site, final Supplier<T> work) {
        try {
            return work.get();
        } catch (final FloorMissingException copy) {
            throw RefusalText.ofCopy(site, copy.getMessage());
        } catch (final JournalInUseException | JournalForeignException | ScopeMismatchException unusable) {
            throw new AssemblyException(FailureKind.INVALID, unusable.getMessage());
        } catch (final JournalCorruptException damaged) {
            throw new AssemblyException(
                    FailureKind.DAMAGED, damaged.getMessage() + "; see: fencegate audit --verify " + site.journal());
        } catch (final UncheckedIOException unusable) {
            throw new AssemblyException(
                    FailureKind.INVALID,
                    "cannot use the journal directory: dir=" + site.journal() + " reason="
                            + FailureText.describe(unusable)
                            + "; make sure that it is a writable directory with free space");
        }
    }
}
