package io.fencegate.tuning.cpu;

import java.util.Optional;

/** Reads {@code /proc} and {@code /sys}. */
@FunctionalInterface
public interface KernelFiles {
    /** Returns the stripped text of the small file at an absolute path; empty if it cannot be read. */
    Optional<String> text(String path);
}
