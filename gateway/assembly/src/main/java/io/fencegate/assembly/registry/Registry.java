package io.fencegate.assembly.registry;

import io.fencegate.assembly.report.AssemblyException;
import io.fencegate.core.registry.CheckIn;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.RegistryPage;
import io.fencegate.core.registry.Standing;
import java.time.Duration;

/**
 * The sequencer's registry of journals. Each call sends its request until it gets a response. It throws a
 * {@link AssemblyException}: UNREACHABLE if there is none within {@code wait}, and REFUSED if it is not allowed.
 */
public interface Registry {
    RegistryPage change(JournalChange change, Duration wait);

    Standing checkIn(CheckIn request, Duration wait);

    /** Returns whether grants have seals. */
    default boolean isSealed(final Duration wait) {
        return false;
    }

    /** Throws REFUSED if a sequencer node is known to run a release that does not bind seals to a floor. */
    default void requireBoundSeals() {}
}
