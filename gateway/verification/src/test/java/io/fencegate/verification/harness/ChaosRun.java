package io.fencegate.verification.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.fencegate.app.output.Terminal;
import io.fencegate.verification.Verification;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/** A command of the fault lab that was run. Immutable. */
public record ChaosRun(int exitCode, String out, String err) {
    /** Runs one in this process. */
    public static ChaosRun of(final String... args) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final ByteArrayOutputStream err = new ByteArrayOutputStream();
        final Terminal terminal = new Terminal(
                InputStream.nullInputStream(),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                Map.of());
        final int exitCode = Verification.run(terminal, args);
        return new ChaosRun(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Runs one that must pass, or skips the test if this machine cannot run it. */
    public static ChaosRun pass(final String... args) {
        final ChaosRun run = of(args);
        assumeFalse(run.exitCode == 3 && run.err.contains("SKIPPED: "), run.err);
        assertEquals(0, run.exitCode, run::toString);
        return run;
    }

    /** Returns the counts of a command that prints one line of them. */
    public Map<String, Integer> summary() {
        return Arrays.stream(out.strip().split(" "))
                .map(pair -> pair.split("="))
                .filter(pair -> pair[1].matches("-?\\d+"))
                .collect(Collectors.toMap(pair -> pair[0], pair -> Integer.parseInt(pair[1])));
    }
}
