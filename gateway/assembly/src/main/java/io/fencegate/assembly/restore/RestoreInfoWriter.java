package io.fencegate.assembly.restore;

import io.fencegate.assembly.process.Components;
import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.assembly.report.Event;
import io.fencegate.assembly.report.FailureText;
import io.fencegate.client.lease.AccessRules;
import io.fencegate.core.grant.LeaseLimit;
import io.fencegate.sequencer.counters.OperatorState;
import io.fencegate.sequencer.counters.SequencerCounters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Keeps a host's {@link RestoreInfo} in step with its sequencer node, whose log cannot be read without a majority. It
 * writes only after a change.
 *
 * <p>Runs on the thread that tends the host's nodes.
 */
public final class RestoreInfoWriter implements AutoCloseable {
    private final Path directory;
    private final Supplier<List<String>> hosts;
    private final Supplier<SequencerCounters> counters;
    private final Clock clock;
    private final AssemblyListener listener;
    private RestoreInfo current = RestoreInfo.NONE;
    private RestoreInfo stored;
    private OperatorState state;
    private boolean hasWarned;

    RestoreInfoWriter(
            final Path directory,
            final Supplier<List<String>> hosts,
            final Supplier<SequencerCounters> counters,
            final Clock clock,
            final AssemblyListener listener) {
        this.directory = directory;
        this.hosts = hosts;
        this.counters = counters;
        this.clock = clock;
        this.listener = listener;
        try {
            current = RestoreInfo.read(directory);
        } catch (final IOException unusable) {
            listener.onBackgroundEvent(
                    Event.warning("replacing the record for a restore: " + FailureText.describe(unusable)));
        }
    }

    /** Updates the file now, about once a second, and when the components close. Call it once the node is ready. */
    public static void start(
            final Path directory,
            final Supplier<List<String>> hosts,
            final Supplier<SequencerCounters> counters,
            final Components components) {
        final RestoreInfoWriter writer =
                new RestoreInfoWriter(directory, hosts, counters, Clock.systemUTC(), components.listener());
        components.add(writer).update();
        components.addTask(writer::update);
    }

    void update() {
        current = new RestoreInfo(hosts.get(), rulesOf(counters.get().operatorState()));
        if (current.equals(stored)) {
            return;
        }
        try {
            current.write(directory);
            stored = current;
            hasWarned = false;
        } catch (final IOException unwritable) {
            if (!hasWarned) {
                listener.onBackgroundEvent(Event.warning(
                        "cannot record the hosts and rules for a restore: " + FailureText.describe(unwritable)));
            }
            hasWarned = true;
        }
    }

    @Override
    public void close() {
        update();
    }

    /** A node that restarts inside this process replays its log, and so passes through earlier rules. */
    private List<String> rulesOf(final OperatorState now) {
        if (now == null
                || state != null
                        && now.accessRevision() <= state.accessRevision()
                        && now.limitsRevision() <= state.limitsRevision()) {
            return current.rules();
        }
        state = now;
        return new SequencerRules(
                        clock.instant().truncatedTo(ChronoUnit.SECONDS),
                        new AccessRules(now.accessRevision(), now.rules()),
                        now.hasReadRight(),
                        now.limitsRevision() == 0 ? Map.of() : LeaseLimit.all(now.limits()::valueOf))
                .lines();
    }
}
