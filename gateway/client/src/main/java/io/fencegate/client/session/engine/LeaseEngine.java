package io.fencegate.client.session.engine;

import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.Jitter;
import io.fencegate.client.session.PatientClock;
import io.fencegate.client.session.RequestIds;
import io.fencegate.client.session.WakeupScheduler;
import io.fencegate.client.session.lease.LeaseCommand;
import io.fencegate.client.session.lease.LeaseSession;
import io.fencegate.client.session.lease.SequencerTransport;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Runs the {@link LeaseMachine}s of one client over one {@link LeaseSession}. The polling API, the thread-safe API and
 * the simulator all drive this class. In each duty cycle the transport delivers its responses, and then {@link #work}
 * and {@link #send} run.
 *
 * <p>Only machines with a new response or a due timer run. A window limits the commands in flight, and a machine that
 * finds it full waits for room, renewals first.
 *
 * <p>{@code realNs} is the monotonic clock. Timeouts use a {@link PatientClock} derived from it. Not thread-safe.
 */
public final class LeaseEngine {
    /** Longer than any wait that the sequencer accepts. It keeps deadlines from overflowing. */
    private static final long WAIT_MAX_NS = TimeUnit.DAYS.toNanos(2);

    /** The order in which waiting machines get room in the window. */
    enum Priority {
        RENEWAL,
        CLEAN_UP,
        ACQUIRE
    }

    private final WakeupScheduler<LeaseMachine> scheduler = new WakeupScheduler<>();
    private final CommandObservers observers = new CommandObservers();

    /** By priority, each in arrival order. */
    private final List<Set<LeaseMachine>> waiting =
            List.of(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());

    private final LeaseSession session;
    private final CallTimes times;
    private final long clientId;
    private final RequestIds requestIds;
    private final Jitter jitter;
    private final PatientClock clock;
    private LeaseMachine admitted;
    private int window = LeaseSession.COMMANDS_MAX;
    private long realNs;
    private long nowNs;
    private boolean isClosing;
    private boolean isGivingUp;

    /** Creates an engine whose window is {@link LeaseSession#COMMANDS_MAX}. */
    public LeaseEngine(
            final long clientId,
            final CallTimes times,
            final RequestIds requestIds,
            final Jitter jitter,
            final long realNs) {
        this.session = new LeaseSession(times, observers);
        this.clientId = clientId;
        this.times = times;
        this.requestIds = requestIds;
        this.jitter = jitter;
        this.clock = new PatientClock(realNs);
        this.realNs = realNs;
    }

    /** Sets how many commands may await a response before machines have to wait. */
    public void window(final int commands) {
        window = Math.min(commands, LeaseSession.COMMANDS_MAX);
    }

    /** Applies responses and timeouts, and runs the machines that they affect. Returns the work count. */
    public int work(final long timeNs) {
        advanceClock(timeNs);
        session.settle(nowNs);
        int workCount = 0;
        for (int count = scheduler.wakeDue(realNs); count > 0; count--) {
            workCount += scheduler.takeReady().work();
        }
        if (isGivingUp) {
            isGivingUp = false;
            waiting.stream().flatMap(Set::stream).toList().forEach(LeaseMachine::giveUp);
        }
        for (int priority = 0; priority < waiting.size(); priority++) {
            final Set<LeaseMachine> machines = waiting.get(priority);
            while (!machines.isEmpty() && session.unanswered() < window) {
                admitted = machines.iterator().next();
                stopWaiting(admitted);
                workCount += admitted.work();
                admitted = null;
            }
        }
        return workCount;
    }

    /**
     * Makes the next {@link #work} time out every operation except renewals, because the sequencer refuses the login.
     * That includes those that wait for room, which renewals might never give up.
     */
    public void giveUp() {
        session.giveUp();
        isGivingUp = true;
    }

    /** Sends the commands that are due, and returns the work count. */
    public int send(final SequencerTransport transport) {
        return session.send(transport, realNs, nowNs);
    }

    /** Starts a command that belongs to no machine, with the call timeout. It throws if the session is full. */
    public void start(final LeaseCommand command, final long timeNs) {
        advanceClock(timeNs);
        session.begin(command, times.attemptTimeoutNs(), deadlineOf(command));
    }

    /** Like {@link #start}, but the command never times out. */
    public void startWithoutDeadline(final LeaseCommand command, final long timeNs) {
        advanceClock(timeNs);
        session.begin(command, times.attemptTimeoutNs(), LeaseCommand.NO_DEADLINE);
    }

    /** From now on only releases and abandoned acquires advance, so that closing acquires and renews nothing. */
    public void startClosing() {
        isClosing = true;
    }

    /** Whether there is no command, no watch and no machine to run. */
    public boolean isIdle() {
        return session.size() == 0 && session.watches() == 0 && !scheduler.hasReady();
    }

    /** Whether commands wait for responses to earlier ones, so that a long sleep would lower the throughput. */
    public boolean hasBacklog() {
        return isAnyWaiting(Priority.ACQUIRE) || session.hasBacklog();
    }

    /** Returns true if a machine may start a command now. Otherwise it runs again when it may. */
    boolean tryAdmit(final LeaseMachine machine, final Priority priority) {
        if (machine == admitted || session.unanswered() < window && !isAnyWaiting(priority)) {
            stopWaiting(machine);
            return true;
        }
        if (machine.waitingAt != priority) {
            stopWaiting(machine);
            waiting.get(priority.ordinal()).add(machine);
            machine.waitingAt = priority;
        }
        return false;
    }

    private boolean isAnyWaiting(final Priority lowest) {
        for (int priority = 0; priority <= lowest.ordinal(); priority++) {
            if (!waiting.get(priority).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    void stopWaiting(final LeaseMachine machine) {
        if (machine.waitingAt != null) {
            waiting.get(machine.waitingAt.ordinal()).remove(machine);
            machine.waitingAt = null;
        }
    }

    /** Returns the end of the call timeout, which starts after the command's wait. */
    long deadlineOf(final LeaseCommand command) {
        final long waitNs = TimeUnit.MILLISECONDS.toNanos(Math.max(0, command.waitMs()));
        return nowNs + times.callTimeoutNs() + Math.min(waitNs, WAIT_MAX_NS);
    }

    void advanceClock(final long timeNs) {
        realNs = timeNs;
        nowNs = clock.advance(timeNs);
    }

    long realNs() {
        return realNs;
    }

    long nowNs() {
        return nowNs;
    }

    boolean isClosing() {
        return isClosing;
    }

    /** Returns the time until a machine's next timer. */
    public long quietNs(final long realNs) {
        return scheduler().quietNs(realNs);
    }

    WakeupScheduler<LeaseMachine> scheduler() {
        return scheduler;
    }

    CommandObservers observers() {
        return observers;
    }

    Jitter jitter() {
        return jitter;
    }

    public LeaseSession session() {
        return session;
    }

    long clientId() {
        return clientId;
    }

    public CallTimes times() {
        return times;
    }

    public RequestIds requestIds() {
        return requestIds;
    }
}
