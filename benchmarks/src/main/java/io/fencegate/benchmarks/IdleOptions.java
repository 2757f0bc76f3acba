package io.fencegate.benchmarks;

import io.fencegate.benchmarks.run.Idling;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option that chooses how threads wait. */
final class IdleOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--idle",
            description = "Idle strategy of waiting threads: spin, yield or backoff (default:"
                    + " spin with two cores or more, else yield).")
    private String idle;

    /** Returns the chosen strategy, or else the one that suits the machine. */
    Idling idling() {
        if (idle == null) {
            return Idling.fitting();
        }
        try {
            return Idling.valueOf(idle.toUpperCase(Locale.ROOT));
        } catch (final IllegalArgumentException unknown) {
            throw new ParameterException(
                    spec.commandLine(), "--idle=" + idle + " is invalid; expected spin, yield or backoff");
        }
    }
}
