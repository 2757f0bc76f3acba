package io.fencegate.verification.simulator.environment;

import java.util.IdentityHashMap;
import java.util.Map;

/**
 * The ways between processes: each direction of each pair has its own delays, and may be cut or limp for a time.
 *
 * <p>One thread.
 */
public final class Network {
    private final Scheduler scheduler;
    private final NetworkSettings settings;
    private final SeededRandom random;
    private final Map<Actor, Map<Actor, Path>> paths = new IdentityHashMap<>();
    private final FaultCounters counters;
    private boolean isCalm;

    /**
     * A whole network.
     *
     * @param scheduler of the run
     * @param settings of all ways
     * @param random of delays and losses
     * @param counters of what went wrong
     */
    public Network(
            final Scheduler scheduler,
            final NetworkSettings settings,
            final SeededRandom random,
            final FaultCounters counters) {
        this.scheduler = scheduler;
        this.settings = settings;
        this.random = random;
        this.counters = counters;
    }

    /**
     * Nothing passes, one way.
     *
     * @param from whose messages do not pass
     * @param to whom they do not reach
     * @param durationNs from now
     */
    public void cut(final Actor from, final Actor to, final long durationNs) {
        final Path path = path(from, to);
        path.cutUntilNs = Math.max(path.cutUntilNs, scheduler.nowNs() + durationNs);
    }

    /**
     * Everything takes much longer, one way.
     *
     * @param from whose messages are late
     * @param to whom they reach late
     * @param durationNs from now
     */
    public void limp(final Actor from, final Actor to, final long durationNs) {
        final Path path = path(from, to);
        path.limpUntilNs = Math.max(path.limpUntilNs, scheduler.nowNs() + durationNs);
    }

    /** From now on every way is whole, loses nothing, and keeps the order. */
    public void heal() {
        isCalm = true;
        paths.clear();
    }

    /** Whether messages pass. @param from one @param to another @return false while the way is cut */
    public boolean isOpen(final Actor from, final Actor to) {
        return path(from, to).cutUntilNs <= scheduler.nowNs();
    }

    /** How long a message takes. @param from one @param to another @return drawn, in nanoseconds */
    public long delayNs(final Actor from, final Actor to) {
        final long delayNs = random.between(settings.delayMinNs(), settings.delayMaxNs());
        return path(from, to).limpUntilNs > scheduler.nowNs() ? delayNs * settings.limpFactor() : delayNs;
    }

    /**
     * One direction of a connection.
     *
     * @param from who sends
     * @param to who receives
     * @return a stream that keeps the order and loses nothing but its end, or one that keeps nothing, as the settings say
     */
    public Stream stream(final Actor from, final Actor to) {
        return settings.isDatagram()
                ? new DatagramStream(this, from, to)
                : new OrderedStream(this, scheduler, from, to);
    }

    /** {@return whether the run's faults have stopped} */
    public boolean isCalm() {
        return isCalm;
    }

    /** {@return whether a stream delivers its messages in order and at most once, as Aeron does} */
    public boolean isOrdered() {
        return !settings.isDatagram();
    }

    /** Sends a message that may be lost, doubled, late or early: on its own. */
    void sendAlone(final Actor from, final Actor to, final Object message) {
        if (isCalm) {
            scheduler.after(settings.delayMinNs(), () -> arrive(from, to, message));
            return;
        }
        if (random.once(settings.lossPercent())) {
            counters.count(FaultKind.MESSAGE_LOST);
            return;
        }
        final int copies = random.once(settings.duplicatePercent()) ? 2 : 1;
        for (int i = 0; i < copies; i++) {
            final boolean isStray = random.once(settings.strayPercent());
            final long delayNs = delayNs(from, to) + (isStray ? random.between(0, settings.strayMaxNs()) : 0);
            if (isStray) {
                counters.count(FaultKind.MESSAGE_DELAYED);
            }
            if (i > 0) {
                counters.count(FaultKind.MESSAGE_DOUBLED);
            }
            scheduler.after(delayNs, () -> arrive(from, to, message));
        }
    }

    private void arrive(final Actor from, final Actor to, final Object message) {
        if (isOpen(from, to)) {
            to.deliver(message);
        } else {
            counters.count(FaultKind.MESSAGE_LOST);
        }
    }

    /** When messages may pass again. */
    long openAtNs(final Actor from, final Actor to) {
        return path(from, to).cutUntilNs;
    }

    private Path path(final Actor from, final Actor to) {
        return paths.computeIfAbsent(from, key -> new IdentityHashMap<>()).computeIfAbsent(to, key -> new Path());
    }

    /** One direction between two processes. */
    private static final class Path {
        private long cutUntilNs;
        private long limpUntilNs;
    }
}
