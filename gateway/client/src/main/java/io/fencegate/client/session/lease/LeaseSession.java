package io.fencegate.client.session.lease;

import io.fencegate.client.session.CallTimes;
import io.fencegate.client.session.SessionSilence;
import io.fencegate.client.session.WakeupScheduler;
import io.fencegate.core.grant.Grant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * The commands in flight to the sequencer. It matches responses to them, resends each with the same request ID until
 * it has a response or times out, and detects a silent connection. A duty cycle visits only the commands that have a
 * new response or a due timer.
 *
 * <p>{@code nowNs} is the time of a {@code PatientClock}, and {@code realNs} that of the monotonic clock. Not
 * thread-safe.
 */
public final class LeaseSession {
    /** The limit on commands in flight, not counting acquires that wait in the sequencer's queues. */
    public static final int COMMANDS_MAX = 2048;

    /** The longest time between repeats of a queued acquire, in nanoseconds. */
    public static final long REPEAT_QUEUED_NS = TimeUnit.SECONDS.toNanos(3);

    /** Each queued acquire adds this much to that time, which caps their traffic until the longest time is reached. */
    private static final long REPEAT_SPACING_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** The limit on repeats of queued acquires that await a response. More would delay the renewals after them. */
    private static final int REPEATS_MAX = 64;

    private final Long2ObjectHashMap<LeaseCommand> byRequestId = new Long2ObjectHashMap<>();
    private final WakeupScheduler<LeaseCommand> scheduler = new WakeupScheduler<>();
    private final Queue<LeaseCommand> toSend = new ArrayDeque<>();
    private final Queue<LeaseCommand> toRepeat = new ArrayDeque<>();
    private final List<WatchSession> watches = new ArrayList<>();
    private final CallTimes times;
    private final Listener listener;
    private final SessionSilence silence;
    private LeaseCommand oldest;
    private LeaseCommand newest;
    private Grant unknownGrant;
    private long transportEpoch = SequencerTransport.DISCONNECTED;
    private long linkDelayNs;
    private int size;
    private int queuedCount;
    private int repeatCount;

    /** Sees every command of a session. */
    public interface Listener {
        default void onStarted(final LeaseCommand command) {}

        /** Called when a command is done or forgotten. */
        default void onEnded(final LeaseCommand command) {}
    }

    /** Creates a session without commands. */
    public LeaseSession(final CallTimes times) {
        this(times, new Listener() {});
    }

    /** Creates a session that reports its commands to a listener. */
    public LeaseSession(final CallTimes times, final Listener listener) {
        this.listener = listener;
        this.times = times;
        this.silence = new SessionSilence(times);
    }

    /** {@return whether {@link #begin} would throw} */
    public boolean isFull() {
        return unanswered() >= COMMANDS_MAX;
    }

    /** Throws {@link IllegalStateException} if the session is full. */
    public void checkRoom(final String resource) {
        if (isFull()) {
            throw new IllegalStateException("Too many commands are in progress: commands=" + unanswered() + " limit="
                    + COMMANDS_MAX + " resource=" + resource + ". Poll the client until some complete.");
        }
    }

    /** Returns the number of commands in flight, without the queued acquires. */
    public int unanswered() {
        return size - queuedCount;
    }

    /** Whether commands are due but not sent yet. */
    public boolean hasBacklog() {
        return !toSend.isEmpty() || !toRepeat.isEmpty();
    }

    /** {@return whether a release awaits its response} */
    public boolean isReleasing() {
        return commands().stream().anyMatch(command -> command.kind() == CommandKind.RELEASE);
    }

    /** {@return the number of commands in flight} */
    public int size() {
        return size;
    }

    /** {@return a copy of the commands in flight, oldest first} */
    public List<LeaseCommand> commands() {
        final List<LeaseCommand> commands = new ArrayList<>(size);
        for (LeaseCommand command = oldest; command != null; command = command.next) {
            commands.add(command);
        }
        return commands;
    }

    /**
     * Starts a command, which the next {@link #send} sends.
     *
     * @param command a new command
     * @param firstNs the timeout of its first attempt
     * @param deadlineNs when it times out, or {@link LeaseCommand#NO_DEADLINE}
     * @throws IllegalStateException if the session {@link #isFull()}
     */
    public void begin(final LeaseCommand command, final long firstNs, final long deadlineNs) {
        checkRoom(command.resource());
        byRequestId.put(command.requestId(), command);
        command.session = this;
        command.previous = newest;
        if (newest == null) {
            oldest = command;
        } else {
            newest.next = command;
        }
        newest = command;
        size++;
        command.pace().start(firstNs, deadlineNs);
        scheduleDeadline(command);
        enqueue(command);
        listener.onStarted(command);
    }

    /** Drops a command, if it is in flight. Responses to it are ignored. */
    public void forget(final LeaseCommand command) {
        if (command != null && command.session == this) {
            command.onForgotten();
            remove(command);
        }
    }

    private void remove(final LeaseCommand command) {
        if (byRequestId.get(command.requestId()) == command) {
            byRequestId.remove(command.requestId());
        }
        if (command == oldest) {
            oldest = command.next;
        } else {
            command.previous.next = command.next;
        }
        if (command == newest) {
            newest = command.previous;
        } else {
            command.next.previous = command.previous;
        }
        size--;
        updateCounts(command);
        scheduler.cancelTimer(command);
        listener.onEnded(command);
        command.session = null;
        command.owner = null;
        command.previous = null;
        command.next = null;
    }

    /** Starts to route events to a watch. */
    public void add(final WatchSession watch) {
        watches.add(watch);
    }

    /** Stops routing events to a watch. */
    public void remove(final WatchSession watch) {
        watches.remove(watch);
    }

    /** {@return the number of watches} */
    public int watches() {
        return watches.size();
    }

    /**
     * Finds the command that a response belongs to.
     *
     * @param kind the kind of command that can have this response, or null for any
     * @param clientId the client ID in the response
     * @param requestId the request ID in the response
     * @return where to store the response, or null if it is a duplicate or belongs to no command
     */
    public LeaseResponse due(final CommandKind kind, final long clientId, final long requestId) {
        final LeaseCommand indexed = byRequestId.get(requestId);
        if (indexed != null && awaits(indexed, kind, clientId)) {
            return indexed.answer();
        }
        // Commands of different clients may share a request ID, and the index holds only one of them.
        final boolean isIndexComplete = byRequestId.size() == size;
        for (LeaseCommand command = oldest; command != null && !isIndexComplete; command = command.next) {
            if (command.requestId() == requestId && awaits(command, kind, clientId)) {
                return command.answer();
            }
        }
        return null;
    }

    private static boolean awaits(final LeaseCommand command, final CommandKind kind, final long clientId) {
        return command.clientId() == clientId && (kind == null || command.kind() == kind) && !command.isDone();
    }

    /** Returns the watch that an event belongs to, or null. */
    public WatchSession watch(final long clientId, final long requestId) {
        for (int i = 0; i < watches.size(); i++) {
            final WatchSession watch = watches.get(i);
            if (watch.requestId() == requestId && watch.clientId() == clientId) {
                return watch;
            }
        }
        return null;
    }

    /** Notes a message from the sequencer, which shows that the connection works. */
    public void onHeard() {
        silence.onReceived();
    }

    /** Notes a new session or leader. Events for the watches may have been lost. */
    public void onNewEpoch() {
        silence.onNewEpoch();
        for (int i = 0; i < watches.size(); i++) {
            watches.get(i).onDisturbed();
        }
    }

    /** Times out all commands that have a deadline, because the sequencer refuses the login. */
    public void giveUp() {
        for (LeaseCommand command = oldest; command != null; command = command.next) {
            if (!command.isDone() && command.pace().isBounded()) {
                command.onTimedOut();
                wake(command);
            }
        }
    }

    void wake(final LeaseCommand command) {
        scheduler.wake(command);
    }

    /** Applies responses and timeouts: removes the commands that are done, and wakes the machines that own them. */
    public void settle(final long nowNs) {
        for (int count = scheduler.wakeDue(nowNs); count > 0; count--) {
            final LeaseCommand command = scheduler.takeReady();
            if (command.session == this) {
                settle(command, nowNs);
            }
        }
    }

    private void settle(final LeaseCommand command, final long nowNs) {
        if (!command.isDone() && command.pace().isOver(nowNs - linkDelayNs)) {
            command.onTimedOut();
        }
        if (command.isDone()) {
            noteUnknown(command.unknownGrant());
            wakeOwner(command);
            remove(command);
            return;
        }
        updateCounts(command);
        scheduleDeadline(command);
        if (isSendDue(command, nowNs, transportEpoch)) {
            enqueue(command);
        } else {
            scheduleResend(command);
        }
    }

    private void noteUnknown(final Grant grant) {
        if (grant != null && (unknownGrant == null || grant.token() > unknownGrant.token())) {
            unknownGrant = grant;
        }
    }

    /** Returns the newest grant that the sequencer has had no memory of since the previous call, or null. */
    public Grant takeUnknownGrant() {
        final Grant grant = unknownGrant;
        unknownGrant = null;
        return grant;
    }

    private static void wakeOwner(final LeaseCommand command) {
        if (command.owner != null) {
            command.owner.wake();
        }
    }

    /** Called after a response or a timeout, either of which ends a repeat. */
    private void updateCounts(final LeaseCommand command) {
        final boolean isQueued = command.isQueued() && command.isInFlight();
        queuedCount += (isQueued ? 1 : 0) - (command.isCountedAsQueued ? 1 : 0);
        command.isCountedAsQueued = isQueued;
        repeatCount -= command.isCountedAsRepeat ? 1 : 0;
        command.isCountedAsRepeat = false;
    }

    private void scheduleDeadline(final LeaseCommand command) {
        if (command.pace().isBounded()) {
            scheduler.wakeBy(command, command.pace().deadlineNs() + linkDelayNs);
        }
    }

    private void scheduleResend(final LeaseCommand command) {
        if (transportEpoch != SequencerTransport.DISCONNECTED) {
            scheduler.wakeBy(command, command.pace().resendNs());
        }
    }

    private void enqueue(final LeaseCommand command) {
        if (transportEpoch != SequencerTransport.DISCONNECTED && !command.isAwaitingSend) {
            (command.isQueued() ? toRepeat : toSend).add(command);
            command.isAwaitingSend = true;
        }
    }

    /** Sends the commands that are due, and drops a silent connection. Returns the work count. */
    public int send(final SequencerTransport transport, final long realNs, final long nowNs) {
        linkDelayNs = transport.linkDelayNs();
        if (transport.epoch() != transportEpoch) {
            transportEpoch = transport.epoch();
            toSend.clear();
            toRepeat.clear();
            for (LeaseCommand command = oldest; command != null; command = command.next) {
                command.isAwaitingSend = false;
                updateCounts(command);
                enqueue(command);
            }
        }
        if (transportEpoch == SequencerTransport.DISCONNECTED) {
            return 0;
        }
        int workCount = sendInOrder(toSend, transport, realNs, nowNs);
        if (toSend.isEmpty()) {
            workCount += sendInOrder(toRepeat, transport, realNs, nowNs);
        }
        if (takeSilence(nowNs)) {
            transport.drop(realNs);
            workCount++;
        }
        return workCount;
    }

    /** Stops at back pressure: the sequencer might take a command that was overtaken for a late repeat. */
    private int sendInOrder(
            final Queue<LeaseCommand> queue, final SequencerTransport transport, final long realNs, final long nowNs) {
        final boolean isRepeat = queue == toRepeat;
        int workCount = 0;
        while (!queue.isEmpty() && (!isRepeat || repeatCount < REPEATS_MAX)) {
            final LeaseCommand command = queue.element();
            if (command.isInFlight() && isSendDue(command, nowNs, transportEpoch)) {
                final boolean isSent = transport.send(command);
                onTried(command, isSent, nowNs, realNs, transportEpoch);
                if (!isSent) {
                    break;
                }
                repeatCount += isRepeat ? 1 : 0;
                command.isCountedAsRepeat = isRepeat;
                workCount++;
            }
            queue.remove().isAwaitingSend = false;
            if (command.isInFlight()) {
                scheduleResend(command);
            }
        }
        return workCount;
    }

    /** Returns whether a command should be sent now. Report the attempt to {@link #onTried}. */
    public boolean isSendDue(final LeaseCommand command, final long nowNs, final long epoch) {
        if (command.isDone()) {
            return false;
        }
        if (command.answer().takeQueueUpdate()) {
            final long intervalNs = Math.max(times.attemptTimeoutNs(), (queuedCount - 1) * REPEAT_SPACING_NS);
            command.pace().onQueued(nowNs, Math.min(intervalNs, REPEAT_QUEUED_NS));
            wakeOwner(command);
        }
        if (command.answer().takeEarly()) {
            command.pace().onEarly(nowNs);
        }
        return command.pace().isDue(nowNs, epoch);
    }

    /** Notes an attempt to send a command. One that the transport refused also counts towards the silence timeout. */
    public void onTried(
            final LeaseCommand command, final boolean isSent, final long nowNs, final long realNs, final long epoch) {
        if (isSent) {
            command.pace().onSent(nowNs, realNs, epoch, times.callTimeoutNs());
        }
        silence.onOffered(nowNs);
    }

    /** Returns true once when nothing was received for several attempts. The next silence may last longer. */
    public boolean takeSilence(final long nowNs) {
        return silence.takeTimeout(nowNs - linkDelayNs);
    }
}
