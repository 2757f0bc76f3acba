package io.fencegate.tuning.cpu;

import java.util.Optional;

/** Reads {@code /proc} and {@code /sys}. */
@FunctionalInterface
public interface KernelFiles {
    /** Reads a small file. @param path absolute @return its stripped text, or empty if it cannot be read */
    Optional<String> text(String path);
}
