package io.fencegate.assembly.init;

import io.fencegate.assembly.config.Settings;
import io.fencegate.assembly.registry.Registry;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.registry.StoredJournal;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.assembly.secret.SealKeyFile;
import io.fencegate.core.checkin.CheckInRules;
import io.fencegate.core.checkin.CheckInSession;
import io.fencegate.core.checkin.CheckInSession.Phase;
import io.fencegate.core.checkin.CheckInState;
import io.fencegate.core.checkin.Decision;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.checkin.Objection;
import io.fencegate.core.checkin.Refusal;
import io.fencegate.core.checkin.Server;
import io.fencegate.core.registry.BoundFloor;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.RegistryPage;
import io.fencegate.core.registry.Standing;
import io.fencegate.journal.Floor;
import io.fencegate.journal.JournalIdentity;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Compares a site's directory with the registry before a server starts on it. It goes on without a response, and then
 * does not ask again.
 *
 * <p>Runs on the main thread.
 */
final class RegistryCheck {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Site site;
    private final Registry registry;
    private final Duration wait;
    private final Consumer<String> notices;
    private boolean hasFailed;

    /**
     * The result of a comparison.
     *
     * @param server what was compared
     * @param refusal null if the server may start
     * @param standing null without a response
     */
    record Finding(Server server, Refusal refusal, Standing standing) {
        boolean is(final Objection objection) {
            return refusal != null && refusal.objection() == objection;
        }
    }

    RegistryCheck(final Site site, final Registry registry, final Duration wait, final Consumer<String> notices) {
        this.site = site;
        this.registry = registry;
        this.wait = wait;
        this.notices = notices;
    }

    /** Returns whether the sequencer has not responded, or has refused the login. */
    boolean hasFailed() {
        return hasFailed;
    }

    /** Returns what the registry knows of the site's partition, if it responds. */
    Optional<Standing> look() {
        return send(CheckIn.look(site.entryOf(new JournalIdentity(0, 0))));
    }

    /**
     * Refuses the floor of a journal that is about to be created, if fences above it were reported.
     *
     * @return what the registry knows
     */
    Optional<Standing> requireHighEnough(final Floor floor) {
        final Optional<Standing> standing = look();
        if (standing.isPresent() && floor.token() < standing.get().progress().tokenHighest()) {
            throw RefusalText.ofLowFloor(site, floor, standing.get());
        }
        return standing;
    }

    /**
     * Compares without changing the registry, and stores a refusal.
     *
     * @param intent replaces the stored one, unless it is {@link Intent#NONE}
     * @param isStarting whether to wait until it is clear that no other copy serves
     */
    Finding compare(final Server server, final Intent intent, final boolean isStarting) {
        // A server may be running on the directory. Read after the response, its stamp is not older than the
        // registry's.
        Optional<Standing> standing = send(CheckIn.look(server.journal()));
        if (standing.isPresent() && isLeftOut(server.journal(), standing.get().known(), intent)) {
            if (isStarting) {
                requireSameBinding(server, standing.get().known());
            }
            return new Finding(server, null, null);
        }
        final boolean isDisproved =
                intent == Intent.INTACT && standing.isPresent() && lacksRecords(server, standing.get());
        if (isDisproved) {
            remember(Intent.NONE);
        }
        final CheckInSession session = open(server, isDisproved ? Intent.NONE : intent, false);
        while (standing.isPresent()) {
            session.request(0, false);
            session.onResponse(standing.get(), nowMs());
            if (session.phase() != Phase.WAITING || !isStarting) {
                final Refusal refusal = session.phase() == Phase.REFUSED ? session.refusal() : null;
                return new Finding(server, refusal, standing.get());
            }
            LockSupport.parkNanos(PAUSE_NS);
            standing = send(CheckIn.look(server.journal()));
        }
        return new Finding(server, session.refusal(), null);
    }

    /** The sequencer seals an independent gateway's grants for the registered journal, which may be null. */
    private void requireSameBinding(final Server server, final JournalEntry known) {
        final long floor =
                CheckInRules.entryOf(server, site.checkIns().read(), null).floor();
        if (known != null
                && known.floor() != floor
                && (BoundFloor.is(known.floor()) || BoundFloor.is(floor))
                && SealKeyFile.configured(site.configuration()).isPresent()) {
            throw RefusalText.ofOtherBinding(site, floor, known);
        }
    }

    /** The rules let the operator declare an earlier state intact if it has every fence, but it may still lack writes. */
    private boolean lacksRecords(final Server server, final Standing standing) {
        final StoredJournal journal = site.stored();
        final Decision undeclared = CheckInRules.decide(
                server,
                site.checkIns().read().with(Intent.NONE),
                standing,
                () -> journal.extent().fenceHighest());
        return undeclared instanceof Decision.Refused refused
                && refused.refusal().objection() == Objection.ROLLED_BACK
                && standing.known() != null
                && standing.known().partition().equals(site.partition())
                && journal.extent().position() < standing.progress().positionHighest();
    }

    /**
     * Reports an imported journal before its cluster forms. Afterwards the other members' reports could make it look
     * outdated.
     */
    Finding reportImported(final Finding accepted, final Intent intent) {
        final CheckInSession session = open(accepted.server(), intent, true);
        final long position = site.stored().extent().position();
        while (session.phase() != Phase.REPORTING && session.phase() != Phase.REFUSED) {
            if (session.phase() == Phase.WAITING) {
                LockSupport.parkNanos(PAUSE_NS);
            }
            final Optional<Standing> standing = send(session.request(position, false));
            if (standing.isEmpty()) {
                return accepted;
            }
            session.onResponse(standing.get(), nowMs());
        }
        return new Finding(accepted.server(), session.refusal(), session.standing());
    }

    /** Stores an intent for a later check-in. */
    void remember(final Intent intent) {
        final Intent stored = site.checkIns().read().intent();
        if (stored != intent && stored != Intent.INDEPENDENT) {
            tryUpdate(state -> state.with(intent));
        }
    }

    /** Records that a single gateway's journal was created to be the registered one. It may still need a second floor. */
    void rememberCreated() {
        if (site.hasSequencer()) {
            final CheckInState created = CheckInState.created(site.entryOf(JournalIdentity.of(site.journal())));
            final boolean keepsRefusal = site.stored().needsHigherFloor();
            tryUpdate(state -> keepsRefusal ? created.refused(state.refusal()) : created);
        }
    }

    /** Stores the refusal of a registration. */
    void rememberTaken(final JournalEntry own, final JournalEntry known) {
        if (isLeftOut(own, known, Intent.NONE)) {
            return;
        }
        final Objection objection = own.partition().equals(known.partition()) ? Objection.TAKEN : Objection.OVERLAP;
        tryUpdate(state -> state.refused(new Refusal(objection, Math.max(own.floor(), known.floor()) + 1)));
    }

    /** {@code init} makes an independent journal the registered one if it has the higher floor. */
    private boolean isLeftOut(final JournalEntry own, final JournalEntry known, final Intent intent) {
        final boolean replaces = intent == Intent.REPLACE && known != null && own.floor() > known.floor();
        return !replaces && site.isIndependentOf(own, site.checkIns().read(), known);
    }

    private CheckInSession open(final Server server, final Intent intent, final boolean storesStamps) {
        final CheckInState stored = site.checkIns().read();
        final StoredJournal journal = site.stored();
        final CheckInSession.Directory directory = new CheckInSession.Directory() {
            @Override
            public boolean trySave(final CheckInState state) {
                return tryUpdate(current -> storesStamps ? state : current.withRefusalOf(state));
            }

            @Override
            public long fenceHighest() {
                return journal.extent().fenceHighest();
            }
        };
        return new CheckInSession(
                server, intent == Intent.NONE ? stored : stored.with(intent), directory, new SecureRandom()::nextLong);
    }

    private boolean tryUpdate(final UnaryOperator<CheckInState> change) {
        try {
            site.checkIns().update(change);
            return true;
        } catch (final UncheckedIOException unwritable) {
            notices.accept(unwritable.getMessage() + " reason=" + unwritable.getCause());
            return false;
        }
    }

    /** Sends a change that is not essential. */
    Optional<RegistryPage> tryChange(final JournalChange change) {
        return attempt(() -> registry.change(change, wait));
    }

    private Optional<Standing> send(final CheckIn request) {
        return attempt(() -> registry.checkIn(request, wait));
    }

    private <T> Optional<T> attempt(final Supplier<T> call) {
        if (hasFailed || !site.hasSequencer()) {
            return Optional.empty();
        }
        try {
            return Optional.of(call.get());
        } catch (final RuntimeException failed) {
            // Also if the client's media driver cannot start.
            hasFailed = true;
            notices.accept(
                    isSequencerStarting(failed)
                            ? "the sequencer does not serve yet, so the gateway checks in with it later"
                            : RefusalText.unchecked(failed.getMessage()));
            return Optional.empty();
        }
    }

    /** A cluster's first host starts before its sequencer has a majority. {@link CheckInAgent} warns if that lasts. */
    private boolean isSequencerStarting(final RuntimeException failed) {
        return !site.configuration().get(Settings.CLUSTER_MEMBERS).isEmpty()
                && failed instanceof AssemblyException silence
                && silence.kind() == FailureKind.UNREACHABLE;
    }

    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
