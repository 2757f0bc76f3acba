package io.fencegate.core;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds and parses the scenario files of the fence and lease tests. */
public final class ScenarioFiles {
    private ScenarioFiles() {}

    /** Returns the files of a resource directory, sorted. It must have at least one. */
    public static Stream<Path> in(final String resource) {
        try (Stream<Path> files =
                Files.list(Path.of(ScenarioFiles.class.getResource(resource).toURI()))) {
            final List<Path> scenarios = files.sorted().toList();
            if (scenarios.isEmpty()) {
                throw new IllegalStateException("no scenarios in " + resource);
            }
            return scenarios.stream();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        } catch (final URISyntaxException ex) {
            throw new IllegalStateException(ex);
        }
    }

    /** Parses the {@code name=value} words from index {@code from} on. Errors begin with {@code location}. */
    public static Map<String, String> pairs(final String location, final String[] words, final int from) {
        final Map<String, String> pairs = new TreeMap<>();
        for (int i = from; i < words.length; i++) {
            final int equals = words[i].indexOf('=');
            if (equals < 1 || pairs.put(words[i].substring(0, equals), words[i].substring(equals + 1)) != null) {
                throw new IllegalArgumentException(location + ": no name=value, or twice: " + words[i]);
            }
        }
        return pairs;
    }
}
