package io.fencegate.verification.simulator.checkin;

import io.fencegate.core.checkin.CheckInSession;
import io.fencegate.core.checkin.CheckInSession.Phase;
import io.fencegate.core.checkin.CheckInState;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.checkin.Server;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.verification.history.Event;
import io.fencegate.verification.history.EventKind;
import io.fencegate.verification.simulator.environment.Actor;
import io.fencegate.verification.simulator.environment.FaultKind;
import io.fencegate.verification.simulator.environment.SeededRandom;
import io.fencegate.verification.simulator.gateway.JournalSummary;
import io.fencegate.verification.simulator.gateway.SimulatedGateway;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A host with a directory and a single gateway, which runs the shipped {@link CheckInSession} before and while it serves.
 * The commands {@code init}, {@code init --replace} and {@code restore} are modelled as first steps of a start. Unlike the
 * product, it recovers the journal before all of these.
 *
 * <p>One thread.
 */
public final class Site {
    private static final int REBOOT_PERCENT = 40;
    private static final int INIT_PERCENT = 40;
    private static final int CHECK_WAIT_PERCENT = 50;
    private static final long RESTORE_NS_MAX = 3_000_000_000L;
    private static final long STOP_WAIT_NS = 2_000_000_000L;

    private final SiteContext context;
    private final SeededRandom random;
    private final String location;
    private final Consumer<Site> refusals;
    private final SimulatedGateway gateway;
    private final RegistryClient client;
    private final List<String> resources;

    /** Whether its gateway is started with {@code --check-wait}. */
    private final boolean hasCheckWait;

    private SiteDirectory directory;
    private CheckInSession session;
    private CheckInChecker.Run run;
    private long place;
    private boolean isReplaceWanted;
    private boolean isServing;

    /** What the journal held at a clean stop that is still reporting, or null. */
    private JournalSummary stopped;

    /** Creates a site without a directory. {@code refusals} is called after a refusal has stopped it. */
    public Site(
            final String name,
            final String location,
            final SiteContext context,
            final SeededRandom random,
            final Consumer<Site> refusals) {
        this.context = context;
        this.random = random;
        this.location = location;
        this.refusals = refusals;
        gateway = new SimulatedGateway(
                name,
                context.scheduler(),
                context.settings().gateway(),
                random.of("gateway"),
                context.counters(),
                context.history());
        gateway.supervise(new Supervision());
        client = new RegistryClient(name + "-check-in", context, random.of("client"));
        resources = IntStream.range(0, context.settings().resources())
                .mapToObj(context.settings()::resource)
                .toList();
        hasCheckWait = random.of("check wait").once(CHECK_WAIT_PERCENT);
        place = random.bits();
    }

    /** {@return its gateway's process} */
    public SimulatedGateway gateway() {
        return gateway;
    }

    /** {@return its client of the sequencer} */
    public Actor client() {
        return client;
    }

    /** {@return its directory, or null} */
    public SiteDirectory directory() {
        return directory;
    }

    /** {@return whether its gateway accepts sessions} */
    public boolean isServing() {
        return isServing;
    }

    /** {@return whether it serves, and the sequencer has accepted a report of this run} */
    public boolean isReporting() {
        return isServing && session.phase() == Phase.REPORTING;
    }

    /** Kills the gateway, and gives it another directory. */
    public void use(final SiteDirectory other) {
        kill();
        directory = other;
        isReplaceWanted = false;
        gateway.use(other.disk, other.floor);
    }

    /** Starts the gateway, if it has a directory and has ended. */
    public void start() {
        if (directory != null && stopped == null) {
            gateway.start();
        }
    }

    /** Kills the gateway. */
    public void kill() {
        stopped = null;
        gateway.kill();
        client.kill();
    }

    /** Stops a serving gateway, which then sends its last reports, and starts it again. */
    public void restart(final long downNs) {
        if (!isServing) {
            return;
        }
        context.counters().count(FaultKind.GATEWAY_STOPPED);
        final JournalSummary last = summary();
        stopped = last;
        gateway.kill();
        context.scheduler().after(STOP_WAIT_NS, () -> {
            if (stopped == last) {
                kill();
            }
            start();
        });
        context.scheduler().after(downNs, this::start);
    }

    /** Restarts the gateway with {@code --floor 0}. */
    public void declareIntact() {
        kill();
        directory.state = directory.state.with(Intent.INTACT);
        context.checker().onDeclaredIntact(directory);
        start();
    }

    /** Runs {@code init --replace} until it has stored a floor, and starts the gateway, if its directory is refused. */
    public void followAdvice() {
        if (!isServing && !isReplaceWanted && directory.state.refusalAt(directory.floor) != null) {
            context.counters().count(FaultKind.ADVICE_FOLLOWED);
            kill();
            isReplaceWanted = true;
            start();
        }
    }

    // ---- the commands ----

    private void takeFloor() {
        final CheckInChecker.Call call = context.checker().onRequest(run, CheckIn.look(entry()), summary());
        final long surviving = Math.max(summary().fenceHighest(), directory.state.tokenKnown() - 1);
        client.takeFloor(entry(), surviving, summary().floor(), (standing, floor) -> {
            context.checker().onFloor(call, standing, floor);
            storeFloor(floor);
        });
    }

    private void storeFloor(final long token) {
        record("FLOOR_STORED", token);
        final boolean registers = isReplaceWanted;
        directory.floor = Math.max(directory.floor, token);
        directory.needsFloor = false;
        if (registers) {
            directory.state = directory.state.with(Intent.REPLACE);
        }
        use(directory);
        if (registers) {
            client.start();
            client.adopt(entry(), () -> {
                kill();
                start();
            });
        } else {
            context.scheduler().after(random.between(0, RESTORE_NS_MAX), this::start);
        }
    }

    private void init() {
        if (!directory.state.isOf(entry()) || directory.state.confirmed().isNone()) {
            directory.state = directory.state.with(Intent.REPLACE);
        }
        newSession();
        exchange(hasResponse -> {
            if (hasResponse) {
                client.adopt(entry(), this::checkBeforeStart);
            } else {
                checkBeforeStart();
            }
        });
    }

    // ---- the gateway ----

    private void checkBeforeStart() {
        newSession();
        look();
    }

    private void look() {
        exchange(hasResponse -> {
            if (hasResponse && session.phase() == Phase.WAITING) {
                whenDue(this::look);
            } else if (!hasResponse && session.refusal() != null) {
                stopRefused();
            } else if (!hasResponse && !hasCheckWait) {
                context.counters().count(FaultKind.START_DEFERRED);
                client.retry(this::look);
            } else {
                serve(hasResponse);
            }
        });
    }

    private void serve(final boolean isChecked) {
        if (!isChecked) {
            context.counters().count(FaultKind.STARTED_UNCHECKED);
        }
        record(isChecked ? "SERVING" : "SERVING_UNCHECKED", directory.floor);
        context.checker().onServing(run);
        isServing = true;
        gateway.serve(context.scope());
        context.scope().bindSeals(gateway.sealer(), directory.floor);
        context.checker().tickets().check(directory.floor, gateway.sealer());
        newSession();
        report();
    }

    private void report() {
        final boolean isStopping = stopped != null;
        exchange(hasResponse -> {
            if (isStopping && hasResponse && session.hasReported(stopped.position())) {
                kill();
            } else if (hasResponse) {
                whenDue(this::report);
            } else {
                client.retry(this::report);
            }
        });
    }

    private void whenDue(final Runnable next) {
        final boolean isLast = stopped != null && session.phase() != Phase.WAITING;
        if (isLast || session.isDue(client.nowMs(), summary().position())) {
            next.run();
        } else {
            client.retry(() -> whenDue(next));
        }
    }

    /** Sends the session's next request. Unless that ends in a refusal, it passes on whether there was a response. */
    private void exchange(final Consumer<Boolean> then) {
        final JournalSummary journal = summary();
        final CheckIn request = session.request(journal.position(), stopped != null);
        final CheckInChecker.Call call = context.checker().onRequest(run, request, journal);
        client.checkIn(request, standing -> {
            if (standing != null) {
                session.onResponse(standing, client.nowMs());
                context.checker().onResponse(call, standing, session, summary());
            }
            if (session.phase() == Phase.REFUSED) {
                stopRefused();
            } else {
                then.accept(standing != null);
            }
        });
    }

    private void stopRefused() {
        record(session.refusal().objection().name(), session.refusal().floorRequired());
        kill();
        refusals.accept(this);
    }

    private void newSession() {
        final Server server =
                new Server(Server.Role.SINGLE, 0, entry(), summary().floor(), place, false);
        session = new CheckInSession(server, directory.state, new Files(), random::bits);
    }

    private JournalEntry entry() {
        return new JournalEntry(context.partition(), directory.disk.journalId(), directory.floor, 0, location);
    }

    private JournalSummary summary() {
        return stopped == null ? gateway.summary(resources) : stopped;
    }

    /** For the timeline. It is no fault, so it must not postpone the liveness checks. */
    private void record(final String word, final long token) {
        context.history()
                .add(Event.at(context.scheduler().nowNs(), gateway.name(), EventKind.CHECKED_IN)
                        .word(word)
                        .token(token));
    }

    private final class Supervision implements SimulatedGateway.Supervisor {
        @Override
        public void onRecovered() {
            if (random.once(REBOOT_PERCENT)) {
                place = random.bits();
            }
            stopped = null;
            client.kill();
            client.start();
            run = context.checker().onStart(directory, place);
            if (directory.needsFloor || isReplaceWanted) {
                takeFloor();
            } else if (random.once(INIT_PERCENT)) {
                init();
            } else {
                checkBeforeStart();
            }
        }

        @Override
        public void onOpened(final String resource, final long token) {
            context.checker().onOpened(directory, resource, token);
            context.checker().tickets().overhear(gateway.overheard());
        }

        @Override
        public void onKilled() {
            isServing = false;
            if (run != null) {
                context.checker().onEnd(run);
            }
            if (stopped == null) {
                client.kill();
            }
        }
    }

    private final class Files implements CheckInSession.Directory {
        @Override
        public boolean trySave(final CheckInState state) {
            directory.state = state;
            return true;
        }

        @Override
        public long fenceHighest() {
            return summary().fenceHighest();
        }
    }
}
