package io.fencegate.assembly.config;

/**
 * Parses the text of a setting. Implementations are thread-safe.
 *
 * @param <T> the value's type
 */
@FunctionalInterface
public interface SettingReader<T> {
    /**
     * Parses the trimmed text from a file, a system property or a flag.
     *
     * @throws IllegalArgumentException whose message states what is expected; it is printed after "name=text: "
     */
    T read(String text);
}
