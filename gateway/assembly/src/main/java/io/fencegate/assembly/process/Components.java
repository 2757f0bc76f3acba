package io.fencegate.assembly.process;

import io.fencegate.assembly.report.AssemblyListener;
import io.fencegate.core.login.RuleRelay;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/**
 * The components that a process has launched. They are closed in reverse order, also after a failed launch.
 *
 * <p>Not thread-safe, except for {@link #listener}, {@link #runChecks}, {@link #hasCounters}, {@link #isRestarting},
 * {@link #isDraining} and {@link #isStopping}.
 */
public final class Components implements AutoCloseable {
    /** Thrown when shutdown is requested during start-up. */
    public static final class StoppedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private StoppedException() {
            super("stopped during start-up", null, false, false);
        }
    }

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final Deque<AutoCloseable> launched = new ArrayDeque<>();
    private final List<Runnable> checks = new CopyOnWriteArrayList<>();
    private final List<Runnable> tasks = new ArrayList<>();
    private final List<BooleanSupplier> drains = new ArrayList<>();
    private final Set<Path> counters = ConcurrentHashMap.newKeySet();
    private final List<BooleanSupplier> areRunning = new CopyOnWriteArrayList<>();
    private final List<Components> nested = new CopyOnWriteArrayList<>();
    private final RuleRelay rules = new RuleRelay();
    private final BooleanSupplier isShutdownRequested;
    private final AssemblyListener listener;
    private volatile boolean isStopRequested;
    private volatile boolean isDraining;
    private volatile boolean isClosed;

    /**
     * Creates an empty set of components.
     *
     * @param isShutdownRequested returns whether shutdown was requested
     * @param listener receives the components' events and fatal failures
     */
    public Components(final BooleanSupplier isShutdownRequested, final AssemblyListener listener) {
        this.isShutdownRequested = isShutdownRequested;
        this.listener = listener;
    }

    /** Returns the listener to which the components report. */
    public AssemblyListener listener() {
        return listener;
    }

    /** Returns what passes the access rules to this set's gateways. */
    public RuleRelay rules() {
        return rules;
    }

    /**
     * Adds and returns a component that was just launched. It is closed before those that were added earlier.
     *
     * @throws StoppedException if shutdown was requested
     */
    public <T extends AutoCloseable> T add(final T component) {
        launched.push(component);
        checkDuringStartUp();
        return component;
    }

    /**
     * Returns a set that another thread launches, tends and closes while this one lasts. Its checks and counters count as
     * this one's. Any thread may call this.
     *
     * @param isAbandoned returns whether its start is to end early
     */
    public Components nested(final BooleanSupplier isAbandoned) {
        final Components child =
                new Components(() -> isShutdownRequested.getAsBoolean() || isAbandoned.getAsBoolean(), listener);
        nested.removeIf(earlier -> earlier.isClosed);
        nested.add(child);
        return child;
    }

    /** Asks the process to stop as after a signal. */
    public void requestStop() {
        isStopRequested = true;
    }

    /** Returns whether {@link #requestStop} was called. */
    public boolean isStopRequested() {
        return isStopRequested;
    }

    /** Adds a task that the main thread runs about once a second while the components serve. */
    public void addTask(final Runnable task) {
        tasks.add(task);
    }

    /** Runs the tasks, in the order in which they were added. */
    public void runTasks() {
        tasks.forEach(Runnable::run);
    }

    /** Adds a step that precedes a requested shutdown. It waits for about a second at most, and returns true when done. */
    public void addDrain(final BooleanSupplier drain) {
        drains.add(drain);
    }

    /** Continues the steps that precede a shutdown, and returns whether all are done. */
    public boolean drain() {
        isDraining = !drains.stream().allMatch(BooleanSupplier::getAsBoolean);
        return !isDraining;
    }

    /** Returns whether the components still serve, because a step before the shutdown takes long. */
    public boolean isDraining() {
        return isDraining && !isClosed;
    }

    /** Records where a component has its counters: a media driver's directory, or the link to a proxy's file. */
    public void addCounters(final Path path) {
        counters.add(path);
    }

    /** Returns whether a component has its counters at a path. Other processes may use the same data directory. */
    public boolean hasCounters(final Path path) {
        return counters.contains(path) || nested.stream().anyMatch(child -> child.hasCounters(path));
    }

    /** Records how to find out that a component is up. It is not while it restarts inside this process. */
    public void addRunning(final BooleanSupplier isRunning) {
        areRunning.add(isRunning);
    }

    /** Returns whether a component is restarting inside this process. */
    public boolean isRestarting() {
        return !areRunning.stream().allMatch(BooleanSupplier::getAsBoolean)
                || nested.stream().anyMatch(child -> child.isStopping() || child.isRestarting());
    }

    /** Returns whether shutdown was requested, or the components are being closed for another reason. */
    public boolean isStopping() {
        return isClosed || isStopRequested || isShutdownRequested.getAsBoolean();
    }

    /** Adds a check that reports a fatal failure if a component can no longer serve. */
    public void addCheck(final Runnable check) {
        checks.add(check);
    }

    /** Runs the checks. Call it regularly while the components serve, from any thread. */
    public void runChecks() {
        checks.forEach(Runnable::run);
        nested.forEach(Components::runChecks);
    }

    /**
     * Runs the checks, unless shutdown was requested. Call it while waiting during start-up.
     *
     * @throws StoppedException if shutdown was requested
     */
    public void checkDuringStartUp() {
        if (isShutdownRequested.getAsBoolean()) {
            throw new StoppedException();
        }
        runChecks();
    }

    /** Sleeps during start-up, and then throws as {@link #checkDuringStartUp} does. */
    public void pause(final Duration duration) {
        LockSupport.parkNanos(duration.toNanos());
        checkDuringStartUp();
    }

    /** Polls during start-up until there is a result, or returns empty after the timeout. Throws as {@link #pause}. */
    public <T> Optional<T> find(final Supplier<Optional<T>> poll, final Duration timeout) {
        final long startNs = System.nanoTime();
        Optional<T> result = poll.get();
        while (result.isEmpty() && System.nanoTime() - startNs < timeout.toNanos()) {
            pause(POLL_INTERVAL);
            result = poll.get();
        }
        return result;
    }

    /** Like {@link #find}, and returns whether the condition has held. */
    public boolean await(final BooleanSupplier condition, final Duration timeout) {
        return find(() -> Optional.of(condition).filter(BooleanSupplier::getAsBoolean), timeout)
                .isPresent();
    }

    @Override
    public void close() {
        isClosed = true;
        checks.clear();
        nested.clear();
        CloseHelper.closeAll(launched);
        launched.clear();
    }
}
