package io.fencegate.app.init;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.app.cli.Failures;
import io.fencegate.app.cli.Terminal;
import io.fencegate.app.init.Registration.Decision;
import io.fencegate.app.launch.DataDirectory;
import io.fencegate.journal.Floor;
import io.fencegate.journal.FloorMissingException;
import io.fencegate.journal.JournalIdentity;
import io.fencegate.journal.JournalInUseException;
import io.fencegate.journal.disk.JournalDirectory;
import io.fencegate.journal.recovery.JournalCorruptException;
import io.fencegate.journal.recovery.JournalForeignException;
import io.fencegate.storage.PartitionFile;
import io.fencegate.storage.recovery.ScopeMismatchException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.IoUtil;

/**
 * Prepares a site's directory for its gateway. A new journal takes three durable steps, and each can be repeated:
 * reserve an ID, register it, and create the journal. {@code Registry.tla} models them.
 *
 * <p>Of a replicated gateway, only member 0 creates one, in {@code journal.init}. The member takes that for its journal
 * only if no other member has one.
 *
 * <p>Runs on the main thread.
 */
public final class Preparation {
    private final Site site;
    private final Registration registration;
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

    /** {@code checkWait} is the wait for a response of the registry that is not essential. */
    public Preparation(final Site site, final Duration checkWait, final Terminal terminal) {
        this(site, new SequencerRegistry(site.configuration(), terminal), checkWait, terminal::printNotice);
    }

    Preparation(final Site site, final Registry registry, final Duration checkWait, final Consumer<String> notices) {
        this.site = site;
        this.notices = notices;
        registration = new Registration(site, registry, checkWait, notices);
    }

    /**
     * Does the work of {@code fencegate init}.
     *
     * @param floor the operator's token floor
     * @param wait for the sequencer, if a journal may have to be created
     * @throws CommandException if the gateway may not start
     */
    public Result run(final Floor floor, final Duration wait) {
        final Supplier<Result> work = () -> site.isMember() ? prepareMember(floor, wait) : prepareSingle(floor, wait);
        // A restart writes nothing that it can do without, because a gateway starts on a full disk too.
        final Result result = explained(() -> hasJournal() && !floor.isTold() ? work.get() : locked(work));
        try {
            if (result.state() != State.EMPTY) {
                DataDirectory.markJournal(site.directory());
            }
        } catch (final CommandException unwritable) {
            notices.accept("cannot record that this directory has had a journal: " + unwritable.getMessage());
        }
        return result;
    }

    /**
     * Registers the journal that {@code gateway --floor} is about to create, if the sequencer responds soon.
     *
     * @return the floor to start with
     * @throws CommandException USAGE if the partition has another journal
     */
    public Floor beforeStart(final Floor floor) {
        final boolean mayCreate = floor.isTold() && site.node().orElse(0) == 0 && registration.hasSequencer();
        if (!mayCreate) {
            return floor;
        }
        try {
            return explained(() -> hasJournal() ? floor : locked(() -> registerFirstStart(floor)));
        } catch (final CommandException refused) {
            throw refused.exitCode() == ExitCode.REFUSED
                    ? new CommandException(ExitCode.USAGE, refused.getMessage(), refused.details())
                    : refused;
        }
    }

    private Floor registerFirstStart(final Floor floor) {
        if (!site.isMember()) {
            if (!hasJournal()) {
                registration.reserve(site.journal(), floor, null);
            }
            return floor;
        }
        if (hasMemberData() || isPrepared(floor)) {
            return floor;
        }
        return createForMember(floor, null).state() == State.EMPTY ? Floor.UNTOLD : floor;
    }

    private Result prepareSingle(final Floor floor, final Duration wait) {
        final Path journal = site.journal();
        if (hasJournal()) {
            JournalIdentity.requireUsable(journal, floor);
            PartitionFile.claim(journal, site.partition(), true);
            if (floor.isTold()) {
                JournalIdentity.declare(site.journalConfig(journal), floor);
            }
            return adopt(journal);
        }
        if (!floor.isTold() && DataDirectory.hadJournal(site.directory())) {
            throw Refusal.ofLost(journal);
        }
        return create(journal, floor, registration.reserve(journal, floor, wait));
    }

    private Result prepareMember(final Floor floor, final Duration wait) {
        final boolean mayCreate = site.node().getAsInt() == 0 && !hasMemberData();
        if (floor.token() > 0 && !mayCreate) {
            notices.accept("--floor is ignored: it applies only when member 0 creates the journal of a new cluster;"
                    + " to raise the floor of an existing journal, see: fencegate journal import --help");
        }
        if (hasJournal()) {
            return adoptForMember(site.journal());
        }
        if (mayCreate && isPrepared(floor)) {
            return adoptForMember(prepared());
        }
        if (mayCreate && (floor.isTold() || !DataDirectory.hadJournal(site.directory()))) {
            return createForMember(floor, wait);
        }
        return empty();
    }

    private Result createForMember(final Floor floor, final Duration wait) {
        final Path staging = JournalDirectory.fresh(prepared());
        final Decision decision = registration.reserve(staging, floor, wait);
        if (decision == Decision.COPY) {
            return empty();
        }
        final Result result = create(staging, floor, decision);
        try {
            Files.move(staging, prepared(), StandardCopyOption.ATOMIC_MOVE);
            JournalDirectory.sync(staging.getParent());
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return result;
    }

    private Result create(final Path target, final Floor floor, final Decision decision) {
        if (!new JournalDirectory(target).holdsJournal()) {
            JournalIdentity.reserve(target);
        }
        PartitionFile.claim(site.partitionHome(), site.partition(), false);
        JournalIdentity.declare(site.journalConfig(target), floor.isTold() ? floor : Floor.NONE);
        return new Result(
                State.CREATED,
                OptionalLong.of(JournalIdentity.of(target).journalId()),
                decision == Decision.REGISTERED);
    }

    /** A member writes its partition file only once it has checked a copied journal against its settings. */
    private Result adoptForMember(final Path journal) {
        if (site.partition().count() > 1 && Files.notExists(site.partitionHome().resolve(PartitionFile.NAME))) {
            return new Result(State.EXISTING, OptionalLong.empty(), false);
        }
        PartitionFile.claim(site.partitionHome(), site.partition(), true);
        return adopt(journal);
    }

    /** Damage is left to the gateway, which can rebuild a checkpoint or copy a peer's journal. */
    private Result adopt(final Path journal) {
        final JournalIdentity identity;
        final long storedFloor;
        try {
            identity = JournalIdentity.of(journal);
            storedFloor = JournalIdentity.storedFloor(journal);
        } catch (final JournalCorruptException | JournalForeignException damaged) {
            notices.accept("the journal is not registered, because its ID cannot be read: " + damaged.getMessage());
            return new Result(State.EXISTING, OptionalLong.empty(), false);
        }
        return new Result(
                State.EXISTING, OptionalLong.of(identity.journalId()), registration.adopt(identity, storedFloor));
    }

    private Result empty() {
        if (site.node().getAsInt() == 0) {
            notices.accept(
                    "this gateway may have had a journal, so member 0 creates none and copies it from the others."
                            + " If no member has one, see docs/init.md");
        }
        return new Result(State.EMPTY, OptionalLong.empty(), false);
    }

    /** A prepared journal goes back to its staging directory if the operator has a floor for it. */
    private boolean isPrepared(final Floor floor) {
        if (floor.token() > 0 && Files.exists(prepared())) {
            final Path staging = JournalDirectory.fresh(prepared());
            IoUtil.delete(staging.toFile(), false);
            try {
                Files.move(prepared(), staging, StandardCopyOption.ATOMIC_MOVE);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return Files.exists(prepared());
    }

    /** Whatever is in a member's journal directory is the member's to check. */
    private boolean hasJournal() {
        return site.isMember() ? hasEntries(site.journal()) : new JournalDirectory(site.journal()).holdsJournal();
    }

    private boolean hasMemberData() {
        return hasEntries(site.journal()) || Files.exists(sibling(".copy")) || Files.exists(sibling(".damaged"));
    }

    private Path prepared() {
        return sibling(".init");
    }

    private Path sibling(final String suffix) {
        return site.journal().resolveSibling(site.journal().getFileName() + suffix);
    }

    private static boolean hasEntries(final Path directory) {
        final String[] names = directory.toFile().list();
        return names != null && names.length > 0;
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

    private <T> T explained(final Supplier<T> work) {
        try {
            return work.get();
        } catch (final FloorMissingException copy) {
            throw new CommandException(
                    ExitCode.REFUSED,
                    copy.getMessage() + "; pass --floor TOKEN once, with " + Refusal.NEW_TOKEN
                            + ", or --floor 0 if nothing was opened or written since the copy was taken");
        } catch (final JournalInUseException | JournalForeignException | ScopeMismatchException unusable) {
            throw new CommandException(ExitCode.USAGE, unusable.getMessage());
        } catch (final JournalCorruptException damaged) {
            throw new CommandException(
                    ExitCode.VIOLATION, damaged.getMessage() + "; see: fencegate audit --verify " + site.journal());
        } catch (final UncheckedIOException unusable) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "cannot use the journal directory: dir=" + site.journal() + " reason=" + Failures.describe(unusable)
                            + "; make sure that it is a writable directory with free space");
        }
    }
}
