package io.fencegate.app.exec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.ListIterator;

/**
 * Recovers the bytes of this process's arguments and of its caller's environment. The JVM replaces bytes that it cannot
 * decode, and the launcher changes the environment.
 *
 * <p>Any thread.
 */
public final class Invocation {
    /** The launcher stores the caller's environment in Base64, in variables with this prefix and a number from 1. */
    private static final String SAVED_ENVIRONMENT = "FENCEGATE_CALLER_ENVIRONMENT_";

    private static final int REPLACEMENT_CHARACTER = 0xFFFD;

    private Invocation() {}

    /** Returns whether the JVM replaced undecodable bytes in one of this process's arguments. */
    public static boolean hasReplacedBytes(final String word) {
        return word.indexOf(REPLACEMENT_CHARACTER) >= 0
                && !arguments(List.of(word)).get(0).equals(NativeString.of(word));
    }

    /** Returns the bytes of some of this process's arguments, given in order. Other words are encoded by the locale. */
    static List<NativeString> arguments(final List<String> words) {
        final List<NativeString> all = read("cmdline");
        final ListIterator<NativeString> earlier = all.listIterator(all.size());
        final List<NativeString> found = new ArrayList<>();
        while (found.size() < words.size() && earlier.hasPrevious()) {
            final NativeString argument = earlier.previous();
            if (argument.toString().equals(words.get(words.size() - 1 - found.size()))) {
                found.add(argument);
            }
        }
        Collections.reverse(found);
        return found.size() == words.size()
                ? found
                : words.stream().map(NativeString::of).toList();
    }

    /** Returns the caller's environment, as entries of the form {@code NAME=VALUE}. */
    static List<NativeString> environment() {
        final StringBuilder saved = new StringBuilder();
        for (int part = 1; System.getenv(SAVED_ENVIRONMENT + part) != null; part++) {
            saved.append(System.getenv(SAVED_ENVIRONMENT + part));
        }
        if (System.getenv(SAVED_ENVIRONMENT + 1) != null) {
            return NativeString.split(Base64.getDecoder().decode(saved.toString()));
        }
        final List<NativeString> own = read("environ");
        return !own.isEmpty()
                ? own
                : System.getenv().entrySet().stream()
                        .map(variable -> NativeString.of(variable.getKey() + "=" + variable.getValue()))
                        .toList();
    }

    private static List<NativeString> read(final String file) {
        try {
            return NativeString.split(Files.readAllBytes(Path.of("/proc/self", file)));
        } catch (final IOException notLinux) {
            return List.of();
        }
    }
}
