package io.fencegate.sequencer;

import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Internal: bounds the log that a node keeps for others, and lets it repair itself. It then replaces an outdated
 * directory by a copy, and restarts inside its process when its state no longer matches the log. All nodes of a cluster
 * need a budget, or none.
 *
 * @param logBudget the bytes of log kept for a node that is down or lagging; 0 for no limit and no repairs
 * @param onDriverLaunched receives the media driver's directory after each launch and restart
 */
public record SelfRepair(long logBudget, Consumer<Path> onDriverLaunched) {
    /** The log is kept for as long as any node may need it, and every failure goes to the listener. */
    static final SelfRepair NONE = new SelfRepair(0, aeronDirectory -> {});
}
