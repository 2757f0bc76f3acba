package io.fencegate.app.server;

import io.fencegate.core.access.Principal;
import java.util.stream.Collectors;

/**
 * The line of a credentials file which says that a principal was removed while its access rules may remain at the
 * sequencer. It is a comment, so servers ignore it.
 */
record RemovalMark(Principal principal) {
    String line() {
        return "# removed " + principal.name();
    }

    boolean isIn(final String text) {
        return text.lines().map(String::strip).anyMatch(line()::equals);
    }

    String addedTo(final String text) {
        return removedFrom(text) + line() + "\n";
    }

    String removedFrom(final String text) {
        return text.lines().filter(line -> !line.strip().equals(line())).collect(Collectors.joining("\n", "", "\n"));
    }
}
