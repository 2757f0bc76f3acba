package io.fencegate.assembly.init;

import io.fencegate.assembly.registry.SequencerRegistry;
import io.fencegate.assembly.registry.Site;
import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureKind;
import io.fencegate.core.checkin.CheckInSession;
import io.fencegate.core.checkin.CheckInSession.Phase;
import io.fencegate.core.checkin.CheckInState;
import io.fencegate.core.checkin.Intent;
import io.fencegate.core.checkin.Objection;
import io.fencegate.core.checkin.Server;
import io.fencegate.core.registry.JournalEntry;
import io.fencegate.core.registry.Standing;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Reports the progress of this process's gateways and members, and a fatal failure if one of them must not serve. They
 * serve on while the sequencer does not respond.
 *
 * <p>It has a thread of its own, {@code gate-check-in}. The other methods run on the main thread.
 */
final class CheckInAgent {
    private static final Duration CALL_WAIT = Duration.ofSeconds(3);
    private static final long TICK_MS = SequencerRegistry.KEEP_ALIVE_MS;
    private static final long RETRY_MS_MAX = 2000;
    private static final long RETRY_AFTER_REFUSAL_MS = 30_000;
    private static final long WARN_AFTER_MS = 15_000;
    private static final long STOP_WAIT_MS = 2000;

    /** Enough for a look, an inherited stamp, and a new one. */
    private static final int REQUESTS_IN_A_ROW_MAX = 4;

    private final List<Reporter> reporters = new ArrayList<>();
    private final CountDownLatch firstRound = new CountDownLatch(1);
    private final CountDownLatch lastRound = new CountDownLatch(1);
    private final Thread thread = new Thread(this::run, "gate-check-in");
    private final SequencerRegistry registry;
    private final AssemblyListener listener;
    private volatile boolean isStopping;
    private volatile boolean isReachable;
    private volatile boolean isAbandoned;
    private long succeededMs = RegistryCheck.nowMs();
    private long retryMs = TICK_MS;
    private boolean hasWarned;
    private boolean isLate;

    private record Reporter(
            Site site, Server server, CheckInState first, CheckInSession session, LongSupplier position) {}

    /** The agent closes the registry. */
    CheckInAgent(final SequencerRegistry registry, final AssemblyListener listener) {
        this.registry = registry;
        this.listener = listener;
        thread.setDaemon(true);
    }

    /** Adds a server, before {@link #start}. */
    void add(
            final Site site,
            final Server server,
            final CheckInState state,
            final LongSupplier position,
            final LongSupplier fenceHighest) {
        final CheckInSession session =
                new CheckInSession(server, state, new Directory(site, fenceHighest), new SecureRandom()::nextLong);
        reporters.add(new Reporter(site, server, state, session, position));
    }

    /**
     * Starts reporting.
     *
     * @param wait for the first reports; zero if the sequencer is known to be unavailable, and that was logged
     */
    void start(final Duration wait) {
        if (reporters.isEmpty()) {
            registry.close();
            return;
        }
        isLate = wait.isZero();
        isReachable = !isLate;
        registry.moveToBackground();
        thread.start();
        try {
            // After the wait the reports go on in the background.
            firstRound.await(wait.toMillis(), TimeUnit.MILLISECONDS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends the last reports, unless the sequencer is unavailable. The servers must have stopped. */
    void stop() {
        if (thread.getState() == Thread.State.NEW) {
            registry.close();
            return;
        }
        if (isAbandoned) {
            return;
        }
        isStopping = true;
        LockSupport.unpark(thread);
        try {
            if (isReachable) {
                lastRound.await(STOP_WAIT_MS, TimeUnit.MILLISECONDS);
            }
            interruptReports();
            thread.join(STOP_WAIT_MS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the reports at once. The directory is no longer used afterwards, and the registry closes in the background. */
    void abandon() {
        if (thread.getState() == Thread.State.NEW) {
            return;
        }
        isAbandoned = true;
        isStopping = true;
        interruptReports();
        try {
            lastRound.await(STOP_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** The interrupt never reaches the closing of the media driver, which would complain of it. */
    private synchronized void interruptReports() {
        if (lastRound.getCount() > 0) {
            thread.interrupt();
        }
    }

    private synchronized void onLastRound() {
        Thread.interrupted();
        lastRound.countDown();
    }

    private void run() {
        try (registry) {
            while (!isStopping && !reporters.isEmpty()) {
                final long pauseMs = tryRound(false);
                firstRound.countDown();
                pause(pauseMs);
            }
            if (isReachable && !isAbandoned) {
                tryRound(true);
            }
            onLastRound();
        }
    }

    private void pause(final long pauseMs) {
        for (long leftMs = pauseMs; leftMs > 0 && !isStopping; leftMs -= TICK_MS) {
            registry.keepAlive();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TICK_MS));
        }
    }

    /** Returns the pause before the next round. */
    private long tryRound(final boolean isLast) {
        try {
            List.copyOf(reporters).forEach(reporter -> report(reporter, isLast));
            return TICK_MS;
        } catch (final AssemblyException failed) {
            isReachable = false;
            final long pauseMs = onFailure(failed.getMessage());
            return failed.kind() == FailureKind.UNREACHABLE ? pauseMs : RETRY_AFTER_REFUSAL_MS;
        } catch (final RuntimeException failed) {
            // As when the process was paused past its own media driver's timeout.
            isReachable = false;
            registry.close();
            return onFailure(failed.toString());
        }
    }

    private void report(final Reporter reporter, final boolean isLast) {
        final CheckInSession session = reporter.session();
        for (int i = 0; i < REQUESTS_IN_A_ROW_MAX && session.phase() != Phase.REFUSED; i++) {
            final long position = reporter.position().getAsLong();
            final boolean isDue =
                    isLast ? i == 0 || !session.hasReported(position) : session.isDue(RegistryCheck.nowMs(), position);
            if (!isDue) {
                break;
            }
            final Standing standing = registry.checkIn(session.request(position, isLast), CALL_WAIT);
            if (session.phase() != Phase.REPORTING && leavesOut(reporter, standing.known())) {
                return;
            }
            session.onResponse(standing, RegistryCheck.nowMs());
            if (session.phase() == Phase.REPORTING) {
                onSuccess();
            }
        }
        if (session.phase() == Phase.REFUSED && !isStopping) {
            reportRefusal(reporter);
        }
    }

    /** The directory remembers it, so that this gateway does not take the other one's place after a rebuild. */
    private boolean leavesOut(final Reporter reporter, final JournalEntry known) {
        final Site site = reporter.site();
        if (!site.isIndependentOf(reporter.server().journal(), reporter.first(), known)) {
            return false;
        }
        listener.onBackgroundEvent(Event.warning(
                RefusalText.unchecked("this gateway shares its sequencer and its names with another one")));
        new Directory(site, () -> 0).trySave(CheckInState.initial(site.member()).with(Intent.INDEPENDENT));
        reporters.remove(reporter);
        return true;
    }

    private void onSuccess() {
        isReachable = true;
        succeededMs = RegistryCheck.nowMs();
        retryMs = TICK_MS;
        if (hasWarned || isLate) {
            hasWarned = false;
            isLate = false;
            listener.onBackgroundEvent(Event.info("checked in with the sequencer"));
        }
    }

    private long onFailure(final String reason) {
        if (!hasWarned && !isStopping && RegistryCheck.nowMs() - succeededMs >= WARN_AFTER_MS) {
            hasWarned = true;
            listener.onBackgroundEvent(Event.warning(RefusalText.unchecked(reason)));
        }
        retryMs = Math.min(2 * retryMs, RETRY_MS_MAX);
        return retryMs;
    }

    /** The refusal is stored, so a member's next start marks it as rolled back, and reseeds. */
    private void reportRefusal(final Reporter reporter) {
        final CheckInSession session = reporter.session();
        if (reporter.site().isMember() && session.refusal().objection() == Objection.ROLLED_BACK) {
            listener.onFatalFailure(
                    FailureKind.LOST,
                    "member " + reporter.server().member() + " has a directory that was rolled back; start it again,"
                            + " and it copies its data from the others;",
                    null);
            return;
        }
        final RegistryCheck.Finding finding =
                new RegistryCheck.Finding(reporter.server(), session.refusal(), session.standing());
        listener.onFatalFailure(
                FailureKind.INVALID, RefusalText.of(reporter.site(), finding).getMessage(), null);
    }

    /** A server serves on a full disk, so a stamp that cannot be stored only leaves the older one in effect. */
    private final class Directory implements CheckInSession.Directory {
        private final Site site;
        private final LongSupplier fenceHighest;
        private boolean hasWarned;

        Directory(final Site site, final LongSupplier fenceHighest) {
            this.site = site;
            this.fenceHighest = fenceHighest;
        }

        @Override
        public boolean trySave(final CheckInState state) {
            try {
                site.checkIns().update(ignored -> state);
                hasWarned = false;
                return true;
            } catch (final UncheckedIOException unwritable) {
                // An interrupt means that the reports are ending.
                if (!hasWarned && !Thread.currentThread().isInterrupted()) {
                    listener.onBackgroundEvent(Event.warning("a rollback to this point will not be detected: "
                            + unwritable.getMessage() + " reason=" + unwritable.getCause()));
                }
                hasWarned = true;
                return false;
            }
        }

        @Override
        public long fenceHighest() {
            return fenceHighest.getAsLong();
        }
    }
}
