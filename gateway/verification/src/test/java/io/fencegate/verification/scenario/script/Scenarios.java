package io.fencegate.verification.scenario.script;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The scenarios in their folder. */
public final class Scenarios {
    private Scenarios() {}

    public static List<Scenario> all() {
        try (Stream<Path> files =
                Files.list(Path.of(Scenarios.class.getResource("/scenarios").toURI()))) {
            final List<Scenario> scenarios = files.sorted().map(Scenarios::read).toList();
            if (scenarios.isEmpty()) {
                throw new IllegalStateException("no scenarios");
            }
            return scenarios;
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        } catch (final URISyntaxException ex) {
            throw new IllegalStateException(ex);
        }
    }

    /** The scenarios of a fixture. @param fixture on which they can be played @return in the order of their names */
    public static List<Scenario> on(final FixtureKind fixture) {
        return all().stream()
                .filter(scenario -> scenario.fixtures().contains(fixture))
                .toList();
    }

    private static Scenario read(final Path file) {
        try {
            return ScenarioParser.parse(file.getFileName().toString(), Files.readAllLines(file));
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }
}
