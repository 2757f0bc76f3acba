package io.fencegate.app.lock;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Delivers the signals of {@code lock} to CMD, unless their sender has signalled CMD too, as a terminal, systemd and
 * {@code timeout} do. Many programs drain at the first signal and abort at the second.
 *
 * <p>Runs on the supervisor's main thread, except for {@link #onOwnSignal}.
 */
final class SignalDelivery {
    /** How long a signal is held back, because its sender may still be working through a list of processes. */
    private static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The reports of two processes within this time are of the same signal. */
    private static final long SAME_SIGNAL_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int SIGTERM = SignalForwarder.NUMBERS.get("TERM");

    private final SignalWitness witness;
    private final int group;

    // When each signal, by its number, has last reached lock, the witness and the supervisor.
    private final Map<Integer, Long> requestedNs = new HashMap<>();
    private final Map<Integer, Long> witnessedNs = new HashMap<>();
    private final Map<Integer, Long> ownNs = new ConcurrentHashMap<>();

    /** The signals whose last report has not yet been matched with one that lock got. */
    private final Set<Integer> unclaimed = new HashSet<>();

    /** The processes that existed when the witness last reported SIGTERM. */
    private Set<ProcessHandle> runningAtSigterm = Set.of();

    /** Call this before CMD starts, and before the supervisor leaves the process group. */
    SignalDelivery() throws IOException {
        witness = new SignalWitness();
        group = ProcessCalls.groupOf(witness.pid());
    }

    /** Call this once CMD runs: no earlier signal can have reached it. */
    void onStarted() {
        witness.arm();
    }

    /** Notes a signal to the supervisor. Any thread. */
    void onOwnSignal(final int signal) {
        ownNs.put(signal, System.nanoTime());
    }

    /** Takes the signals that {@code lock} got, one bit per number, and delivers those that are due. */
    void deliver(final long signals, final Process program) throws InterruptedException {
        final long nowNs = System.nanoTime();
        note(witness.poll());
        for (final int signal : SignalForwarder.NUMBERS.values()) {
            if ((signals & 1L << signal) != 0) {
                requestedNs.putIfAbsent(signal, nowNs);
            }
            final Long sinceNs = requestedNs.get(signal);
            if (sinceNs != null && nowNs - sinceNs >= DELAY_NS) {
                requestedNs.remove(signal);
                if (!claimReport(signal, sinceNs) || !hasReached(signal, program.pid())) {
                    send(signal, program);
                }
            }
        }
    }

    /** Ends the witness within a time. Returns which of CMD's workers have had SIGTERM from elsewhere. */
    Predicate<ProcessHandle> finish(final long timeoutNs) throws InterruptedException {
        note(witness.finish(Math.min(DELAY_NS, timeoutNs)));
        return worker -> runningAtSigterm.contains(worker) && hasReached(SIGTERM, worker.pid());
    }

    /** Ends the witness without waiting for its reports. */
    void abandon() throws InterruptedException {
        witness.finish(0);
    }

    private void note(final List<Integer> witnessed) {
        witnessed.forEach(signal -> witnessedNs.put(signal, System.nanoTime()));
        unclaimed.addAll(witnessed);
        if (witnessed.contains(SIGTERM)) {
            runningAtSigterm = ProcessHandle.current().descendants().collect(Collectors.toSet());
        }
    }

    /** Returns whether the witness got the same signal. A report waits longer only for its first match, as lock may be slow. */
    private boolean claimReport(final int signal, final long sinceNs) {
        final long windowNs = unclaimed.remove(signal) ? SAME_SIGNAL_NS : DELAY_NS;
        return isSince(witnessedNs.get(signal), sinceNs, windowNs);
    }

    /** The supervisor is outside the group, so a signal that both it and the witness got was sent to every process. */
    private boolean hasReached(final int signal, final long pid) {
        return ProcessCalls.groupOf(pid) == group
                || isSince(ownNs.get(signal), witnessedNs.get(signal), SAME_SIGNAL_NS);
    }

    private static boolean isSince(final Long reportNs, final long otherReportNs, final long windowNs) {
        return reportNs != null && otherReportNs - reportNs < windowNs;
    }

    private static void send(final int signal, final Process program) throws InterruptedException {
        try {
            new ProcessBuilder("/bin/sh", "-c", "kill -" + signal + " " + program.pid())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        } catch (final IOException cannotFork) {
            program.destroy();
        }
    }
}
