package io.fencegate.verification.simulator.checkin;

import io.fencegate.core.checkin.CheckInSession;
import io.fencegate.core.checkin.CheckInSession.Phase;
import io.fencegate.core.checkin.CheckInState;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.checkin.Objection;
import io.fencegate.core.checkin.Server;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.Stamp;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.replica.SimulatedMember;
import io.fencegate.verification.simulator.replica.VolumeSnapshot;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The host of a member that runs the shipped {@link CheckInSession} before it starts, and once it has its data. An outdated
 * directory never starts without a response, because no check-in could detect that case.
 *
 * <p>One thread.
 */
public final class MemberSite {
    private static final long JOURNAL_ID = 1;
    private static final long MEMBERS_DIGEST = 2;

    private final SimulatedMember member;
    private final SiteContext context;
    private final SeededRandom random;
    private final RegistryClient client;
    private final Runnable onTaken;
    private CheckInState state;

    /** The floor that the journal enforces. Only the imported journal says that an operator gave it. */
    private long floor;

    private Server.Role role = Server.Role.MEMBER;
    private boolean isSource;
    private CheckInSession session;
    private boolean isHeld;
    private boolean isChecked;

    /** Waits for the first start on an imported journal, or is null. */
    private Runnable onOffered;

    /** For the checks: whether the directory is of a replaced cluster, and the last report that was accepted. */
    private boolean isReplaced;

    private CheckIn reported;
    private long rebuildsAtReport;

    /** Stamps that were unconfirmed when their directory was taken away. Their reports may still arrive. */
    private final Set<Stamp> orphaned = new HashSet<>();

    /** A copy of a member's whole directory, which may be put back once. */
    public record Volume(VolumeSnapshot data, CheckInState state, long floor, Server.Role role, boolean isSource) {}

    /** Supervises a member. {@code onTaken} is called when it is refused as one of a replaced cluster. */
    public MemberSite(
            final SimulatedMember member,
            final SiteContext context,
            final SeededRandom random,
            final Runnable onTaken) {
        this.member = member;
        this.context = context;
        this.random = random;
        this.onTaken = onTaken;
        client = new RegistryClient(member.name() + "-check-in", context, random.of("client"));
        state = CheckInState.initial(member.id());
        member.supervise(new Supervision());
    }

    /** {@return its member's process} */
    public SimulatedMember member() {
        return member;
    }

    /** {@return its client of the sequencer} */
    public Actor client() {
        return client;
    }

    /** Kills the member, and keeps it down until {@link #start}. */
    public void stop() {
        isHeld = true;
        member.kill();
        client.kill();
    }

    /** Starts a member that was stopped. */
    public void start() {
        isHeld = false;
        member.start();
    }

    /** Adds the rest of the directory to a copy of its log and journal. */
    public Volume snapshot(final VolumeSnapshot data) {
        return new Volume(data, state, floor, role, isSource);
    }

    /** Gives a stopped member another directory. Only the checks learn whether it is outdated. */
    public void use(final Volume volume, final boolean isOutdated) {
        rememberPending();
        member.attach(volume.data(), isOutdated);
        isReplaced = isOutdated && volume.floor() < floor;
        state = volume.state();
        floor = volume.floor();
        role = volume.role();
        isSource = volume.isSource();
    }

    /** Deletes a stopped member's directory. */
    public void wipe() {
        rememberPending();
        member.wipe();
        empty(floor);
    }

    private void rememberPending() {
        if (!state.pending().isNone()) {
            orphaned.add(state.pending());
        }
    }

    /** Makes a stopped member one of a new cluster, which has copied its journal from the imported one. */
    public void empty(final long floorOfCluster) {
        state = CheckInState.initial(member.id()).with(Intent.RESEED);
        floor = floorOfCluster;
        role = Server.Role.MEMBER;
        isSource = false;
        isReplaced = false;
    }

    /** {@return whether the sequencer has a report of this directory's cluster from it} */
    public boolean hasReported() {
        return reported != null && reported.journal().floor() == floor && rebuildsAtReport == rebuilds();
    }

    /** Returns whether a check-in can detect a rollback to a snapshot. It does not use the rules that are under test. */
    public boolean hasReportedSince(final Volume volume) {
        final CheckInState then = volume.state();
        // A snapshot from between a member's seeding and its next check-in may take over any stamp.
        return hasReported()
                && then.intent() == Intent.NONE
                && volume.floor() == floor
                && reported.next().count()
                        > Math.max(then.confirmed().count(), then.pending().count());
    }

    /** The first step of {@code init --replace}, for a stopped member. */
    public void takeFloor(final LongConsumer then) {
        client.start();
        client.takeFloor(
                server().journal(),
                Math.max(member.fenceHighest(), state.tokenKnown() - 1),
                floor,
                (standing, token) -> then.accept(token));
    }

    /**
     * The second step: the journal becomes the first one of a new cluster. It is reported, and the member starts.
     *
     * @param then called once the other members can copy the journal, which is no longer an imported one by then
     */
    public void found(final long newFloor, final Runnable then) {
        empty(newFloor);
        state = state.with(Intent.REPLACE);
        role = Server.Role.IMPORTED;
        isSource = true;
        onOffered = then;
        newSession();
        reportImported();
    }

    private void reportImported() {
        exchange(hasResponse -> {
            if (session.phase() == Phase.REPORTING) {
                start();
            } else {
                client.retry(this::reportImported);
            }
        });
    }

    private void look() {
        exchange(hasResponse -> {
            if (session.phase() == Phase.WAITING || !hasResponse && member.isPutBack()) {
                client.retry(this::look);
            } else if (session.refusal() != null) {
                onRefused(session.refusal().objection());
            } else {
                launch();
            }
        });
    }

    private void launch() {
        if (isReplaced) {
            context.checker().report("a replaced cluster's directory is not refused: member=" + member.id());
        }
        isChecked = true;
        role = Server.Role.MEMBER;
        member.start();
        if (onOffered != null) {
            final Runnable waiting = onOffered;
            onOffered = null;
            waiting.run();
        }
    }

    private void report() {
        context.checker().tickets().overhear(member.overheard());
        if (session.isDue(client.nowMs(), member.position())) {
            exchange(hasResponse -> client.retry(this::report));
        } else {
            client.retry(this::report);
        }
    }

    /** Sends the session's next request. Unless that ends in a refusal, it passes on whether there was a response. */
    private void exchange(final Consumer<Boolean> then) {
        final CheckIn request = session.request(member.position(), false);
        final long rebuilds = rebuilds();
        client.checkIn(request, standing -> {
            if (standing != null) {
                session.onResponse(standing, client.nowMs());
            }
            if (standing != null && request.isReport() && !standing.outcome().isRefusal()) {
                reported = request;
                rebuildsAtReport = rebuilds;
            }
            if (session.phase() == Phase.REFUSED) {
                onRefused(session.refusal().objection());
            } else {
                then.accept(standing != null);
            }
        });
    }

    private void onRefused(final Objection objection) {
        stop();
        if (objection == Objection.TAKEN && isReplaced) {
            context.counters().count(FaultKind.REFUSED_TAKEN);
            onTaken.run();
        } else if (objection == Objection.ROLLED_BACK && member.isPutBack()) {
            context.counters().count(FaultKind.REFUSED_ROLLED_BACK);
            member.markRolledBack();
            state = state.refused(null).with(Intent.RESEED);
            start();
        } else if (objection == Objection.ROLLED_BACK && isOvertakenByOrphan()) {
            // Its log is intact, but it cannot know that, and copies everything again.
            context.counters().count(FaultKind.REFUSED_ROLLED_BACK);
            wipe();
            start();
        } else {
            context.checker().report("a member is refused wrongly: member=" + member.id() + " refusal=" + objection);
        }
    }

    /** Whether a report of an earlier directory arrived after this one had looked, and before its first report. */
    private boolean isOvertakenByOrphan() {
        final Stamp registered =
                session.standing().progress().reports().get(member.id()).stamp();
        return orphaned.contains(registered)
                && registered.count() == state.confirmed().count() + 1
                && !registered.equals(state.pending());
    }

    private void newSession() {
        session = new CheckInSession(server(), state, new Files(), random::bits);
    }

    private Server server() {
        final JournalEntry journal =
                new JournalEntry(context.partition(), JOURNAL_ID, isSource ? floor : 0, MEMBERS_DIGEST, "members");
        return new Server(role, member.id(), journal, floor, member.id() + 1, false);
    }

    private long rebuilds() {
        return context.counters().of(FaultKind.AMNESIA);
    }

    private final class Supervision implements SimulatedMember.Supervisor {
        @Override
        public boolean mayStart() {
            final boolean mayStart = isChecked;
            isChecked = false;
            if (!mayStart && !isHeld) {
                client.kill();
                client.start();
                newSession();
                look();
            }
            return mayStart;
        }

        @Override
        public void onOpened() {
            if (member.isPutBack()) {
                context.checker().report("a member votes with an outdated log: member=" + member.id());
            }
            context.scope().bindSeals(member.sealer(), floor);
            context.checker().tickets().check(floor, member.sealer());
            newSession();
            report();
        }

        @Override
        public void onKilled() {
            client.kill();
        }
    }

    private final class Files implements CheckInSession.Directory {
        @Override
        public boolean trySave(final CheckInState changed) {
            state = changed;
            return true;
        }

        @Override
        public long fenceHighest() {
            return member.fenceHighest();
        }
    }
}
