package io.fencegate.verification.simulator.seeds;

import io.fencegate.verification.history.Event;
import java.util.List;

/**
 * A property that a run has violated. Immutable.
 *
 * @param property its name
 * @param sentence what happened
 * @param events the evidence; empty for {@link CheckedRun#STATE}
 */
public record Failure(String property, String sentence, List<Event> events) {}
