package io.fencegate.verification.harness;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.ToIntFunction;

/**
 * Names, selects and draws the faults of every test. The faults themselves are built from the operations of {@code
 * SupervisedServer} (kill, stop, pause), {@code Disk} (fill, shrink, wipe, corrupt), {@code Network} and {@code Clock}.
 */
public final class Faults {
    private Faults() {}

    /** Returns a fault's name in options and output, such as {@code kill-all}. */
    public static String nameOf(final Enum<?> fault) {
        return fault.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Returns the faults that match one of the patterns, in their own order, or all if there is none. A pattern is any of
     * the parts of a name such as {@code kill/gateway}.
     *
     * @throws CommandException USAGE if a pattern of this option matches nothing
     */
    public static <T> List<T> select(final String option, final List<String> patterns, final List<T> all) {
        for (final String pattern : patterns) {
            if (all.stream().noneMatch(fault -> matches(fault, pattern))) {
                throw new CommandException(
                        ExitCode.USAGE, "no such name: " + option + " " + pattern + "; choose from " + all);
            }
        }
        return all.stream()
                .filter(fault -> patterns.isEmpty() || patterns.stream().anyMatch(pattern -> matches(fault, pattern)))
                .toList();
    }

    private static boolean matches(final Object fault, final String pattern) {
        return List.of(fault.toString().split("/")).containsAll(List.of(pattern.split("/", -1)));
    }

    /** Draws faults without replacement, from a {@link #pool} that is refilled when it is empty. */
    public static <T> List<T> draw(
            final List<T> faults, final ToIntFunction<T> weight, final int count, final Random random) {
        final List<T> drawn = new ArrayList<>();
        while (drawn.size() < count) {
            final List<T> pool = pool(faults, weight);
            Collections.shuffle(pool, random);
            drawn.addAll(pool);
        }
        return drawn.subList(0, count);
    }

    /** Returns a new list that holds each fault as often as its weight, in order. */
    public static <T> List<T> pool(final List<T> faults, final ToIntFunction<T> weight) {
        final List<T> pool = new ArrayList<>();
        faults.forEach(fault -> pool.addAll(Collections.nCopies(weight.applyAsInt(fault), fault)));
        return pool;
    }
}
