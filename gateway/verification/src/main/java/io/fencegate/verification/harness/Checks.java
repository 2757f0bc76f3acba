package io.fencegate.verification.harness;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.client.error.OffsetMismatchException;
import java.util.Random;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Checks that several workloads make, and the way to report a failed one. */
public final class Checks {
    private Checks() {}

    /** Returns the exception with which a command exits with 4. */
    public static CommandException violation(final String problem) {
        return new CommandException(ExitCode.VIOLATION, problem);
    }

    /** Throws a VIOLATION unless a condition holds. */
    public static void require(final boolean condition, final Supplier<String> problem) {
        if (!condition) {
            throw violation(problem.get());
        }
    }

    /** Checks that a conditional write at a random wrong offset is refused with the resource's next offset. */
    public static void requireOffsetMismatch(
            final String resource, final long next, final Random random, final LongConsumer writeAt) {
        final long wrong = next > 0 && random.nextBoolean() ? random.nextLong(next) : next + 1;
        final String write = "a write to " + resource + " at offset " + wrong + " instead of " + next;
        try {
            writeAt.accept(wrong);
            throw violation(write + " was accepted");
        } catch (final OffsetMismatchException refused) {
            if (refused.nextOffset() != next) {
                throw violation(write + " was refused with another offset: " + refused.getMessage());
            }
        }
    }
}
