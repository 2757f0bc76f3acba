package io.fencegate.verification.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each value of a released chart keeps its default, its range and its effect. Values may be added. */
final class ReleasedChartTest {
    private static final Path RELEASES = Path.of("released").toAbsolutePath();
    private static final Path CURRENT = Path.of(Helm.CHART);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"e52a50a0", "1da1b4e5"})
    void everyDefaultIsKept(final String release) throws Exception {
        final Set<String> current = read(CURRENT.resolve("values.yaml"));

        assertEquals(Set.of(), without(read(unpack(release).resolve("values.yaml")), current));
    }

    @ParameterizedTest
    @ValueSource(strings = {"e52a50a0", "1da1b4e5"})
    void theSchemaKeepsEveryTypeChoiceAndLimit(final String release) throws Exception {
        final Set<String> current = read(CURRENT.resolve("values.schema.json"));

        assertEquals(Set.of(), without(read(unpack(release).resolve("values.schema.json")), current));
    }

    @ParameterizedTest
    @ValueSource(strings = {"e52a50a0", "1da1b4e5"})
    void theSampleValuesChangeEveryDefault(final String release) throws Exception {
        final Set<String> defaults = read(unpack(release).resolve("values.yaml"));
        final Set<String> samples = read(RELEASES.resolve("e52a50a0/values-replicated.yaml"));
        samples.addAll(read(RELEASES.resolve("e52a50a0/values-single.yaml")));
        samples.addAll(read(RELEASES.resolve("1da1b4e5/values-server.yaml")));
        final Set<String> changed = without(samples, defaults);

        defaults.removeIf(value -> changed.stream().anyMatch(sample -> sample.startsWith(value.split("=")[0])));

        assertEquals(Set.of(), defaults);
    }

    /** Compares only what the values change, so that the rest of the templates is free to change. */
    @ParameterizedTest
    @CsvSource({
        "e52a50a0, e52a50a0/values-replicated.yaml",
        "e52a50a0, e52a50a0/values-single.yaml",
        "1da1b4e5, e52a50a0/values-replicated.yaml",
        "1da1b4e5, e52a50a0/values-single.yaml",
        "1da1b4e5, 1da1b4e5/values-server.yaml",
        "1da1b4e5, e52a50a0/values-replicated.yaml 1da1b4e5/values-server-replicated.yaml"
    })
    void everyValueHasItsReleasedEffect(final String release, final String files) throws Exception {
        Program.assumeInstalled("helm");
        final Path released = unpack(release);
        // The chart's version appears in labels and digests, and is no effect of a value.
        Files.copy(CURRENT.resolve("Chart.yaml"), released.resolve("Chart.yaml"), StandardCopyOption.REPLACE_EXISTING);
        final String values = Stream.of(files.split(" "))
                .map(file -> " --values " + RELEASES.resolve(file))
                .collect(Collectors.joining());
        final Set<String> plain = render(released.toString());
        final Set<String> configured = render(released + values);
        // The grace period is no effect of a value either, and has risen.
        final Set<String> added = without(configured, plain).stream()
                .map(field -> field.replace("terminationGracePeriodSeconds=60", "terminationGracePeriodSeconds=180"))
                .collect(Collectors.toSet());
        final Set<String> removed = without(plain, configured);
        assertNotEquals(Set.of(), added);

        final Set<String> current = render(CURRENT + values);

        assertEquals(Set.of(), without(added, current), "fields that the values no longer set");
        removed.retainAll(current);
        assertEquals(Set.of(), removed, "fields that the values no longer remove");
    }

    private Path unpack(final String release) throws Exception {
        final Path archive = RELEASES.resolve(release).resolve("chart.tar.gz");
        Program.start(directory, "tar", "xzf", archive.toString(), "-C", directory.toString())
                .succeed();
        return directory.resolve("chart");
    }

    private Set<String> render(final String arguments) throws Exception {
        final Set<String> fields = new TreeSet<>();
        for (final Node object : Node.parse(new Helm(directory).run("helm template a " + arguments))
                .items()) {
            // A further partition counts only by how it differs from the first.
            final String name = object.text("metadata.name").replaceFirst("-\\d+$", "");
            flatten(object.text("kind") + "/" + name, object, fields);
        }
        return fields;
    }

    private static Set<String> read(final Path file) throws IOException {
        final Set<String> fields = new TreeSet<>();
        flatten("", Node.parse(Files.readString(file)).at("0"), fields);
        return fields;
    }

    /** Adds PATH=VALUE for each leaf. An element of a list is identified by its name, and never by its index. */
    private static void flatten(final String path, final Node node, final Set<String> fields) {
        if (node.value() instanceof Map<?, ?> map && !map.isEmpty()) {
            node.entries().forEach((key, value) -> flatten(path + "." + key, value, fields));
        } else if (node.value() instanceof List<?> list && !list.isEmpty()) {
            for (final Node item : node.items()) {
                flatten(path + "[" + item.entries().getOrDefault("name", new Node("")) + "]", item, fields);
            }
        } else {
            fields.add(path + "=" + node);
        }
    }

    private static Set<String> without(final Set<String> all, final Set<String> others) {
        return all.stream().filter(field -> !others.contains(field)).collect(Collectors.toCollection(TreeSet::new));
    }
}
