package io.fencegate.verification.harness;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Runs the operating system's tools, such as {@code mount}. Thread-safe. */
public final class Shell {
    private Shell() {}

    /**
     * Runs a program that must succeed.
     *
     * @throws CommandException USAGE, with the program's output, if it fails
     */
    public static void run(final String... command) {
        final String failure = failure(command);
        if (failure != null) {
            throw new CommandException(ExitCode.USAGE, "command failed: " + String.join(" ", command) + ": " + failure);
        }
    }

    /** Runs a program and returns whether it succeeded. */
    public static boolean tryRun(final String... command) {
        return failure(command) == null;
    }

    /** Runs a program and returns why it failed, or null if it succeeded. */
    public static String failure(final String... command) {
        try {
            final Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return process.waitFor() == 0 ? null : output.strip();
        } catch (final IOException missing) {
            return missing.getMessage();
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return "interrupted";
        }
    }
}
