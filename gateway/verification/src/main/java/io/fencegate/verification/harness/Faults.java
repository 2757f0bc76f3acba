package io.fencegate.verification.harness;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;

/**
 * Names and draws the faults of every test. The faults themselves are built from the operations of {@code
 * SupervisedServer} (kill, stop, pause), {@code Disk} (fill, shrink, wipe, corrupt), {@code Network} and {@code Clock}.
 */
public final class Faults {
    private Faults() {}

    /** Returns a fault's name in options and output, such as {@code kill-all}. */
    public static String nameOf(final Enum<?> fault) {
        return fault.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns a new list that holds each fault as often as its weight, in order. */
    public static <T> List<T> pool(final List<T> faults, final ToIntFunction<T> weight) {
        final List<T> pool = new ArrayList<>();
        faults.forEach(fault -> pool.addAll(Collections.nCopies(weight.applyAsInt(fault), fault)));
        return pool;
    }
}
