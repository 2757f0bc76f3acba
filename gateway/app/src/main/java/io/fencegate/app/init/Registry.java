package io.fencegate.app.init;

import io.fencegate.app.cli.CommandException;
import io.fencegate.core.registry.JournalChange;
import io.fencegate.core.registry.RegistryPage;
import java.time.Duration;

/** The sequencer's registry of journals. */
@FunctionalInterface
interface Registry {
    /**
     * Sends a request until it gets a response.
     *
     * @throws CommandException if there is none within {@code wait}, or the request cannot be made
     */
    RegistryPage change(JournalChange change, Duration wait);
}
