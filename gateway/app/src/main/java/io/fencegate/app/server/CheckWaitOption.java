package io.fencegate.app.server;

import io.fencegate.app.request.Durations;
import io.fencegate.assembly.init.StartChecks;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code --check-wait} option: the wait for a response of the registry that is not essential. */
final class CheckWaitOption {
    @Option(
            names = "--check-wait",
            paramLabel = "TIME",
            description =
                    "How long to wait for the sequencer's check for a rollback or a second gateway, before going on without it."
                            + " Default: 5s, but no limit for a gateway that has a journal.")
    private String text;

    Duration duration() {
        return given().orElse(StartChecks.WAIT_DEFAULT);
    }

    Optional<Duration> given() {
        return Optional.ofNullable(text).map(time -> Durations.read("--check-wait", time, 1));
    }
}
