package io.fencegate.app.server;

import io.fencegate.app.request.Durations;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The {@code --check-wait} option: the wait for a response of the registry that is not essential. */
final class CheckWaitOption {
    @Option(
            names = "--check-wait",
            paramLabel = "TIME",
            defaultValue = "5s",
            description =
                    "How long to wait for the sequencer's check for a rollback or a second gateway, before going on without it."
                            + " Default: 5s.")
    private String text;

    Duration duration() {
        return Durations.read("--check-wait", text, 1);
    }
}
