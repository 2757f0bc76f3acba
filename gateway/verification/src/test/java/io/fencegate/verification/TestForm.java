package io.fencegate.verification;

import java.util.List;
import java.util.stream.IntStream;

/** Chooses between a test's short form and its long form, which {@code -Pfull} runs. */
public final class TestForm {
    /** Whether long forms run. */
    public static final boolean IS_FULL = Boolean.getBoolean("tests.full");

    private TestForm() {}

    /** All cases in the long form; in the short form every {@code step}th, from index {@code first} on. */
    public static <T> List<T> sample(final List<T> cases, final int first, final int step) {
        return IntStream.range(0, cases.size())
                .filter(i -> IS_FULL || i % step == first)
                .mapToObj(cases::get)
                .toList();
    }
}
