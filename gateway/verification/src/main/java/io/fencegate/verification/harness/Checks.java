package io.fencegate.verification.harness;

import io.fencegate.assembly.output.CommandException;
import io.fencegate.assembly.output.ExitCode;

/** Reports that the product has failed a check. */
public final class Checks {
    private Checks() {}

    /** Returns the exception with which a command exits with 4. */
    public static CommandException violation(final String problem) {
        return new CommandException(ExitCode.VIOLATION, problem);
    }
}
