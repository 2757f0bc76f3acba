package io.fencegate.verification.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each value of the chart of release e52a50a0 keeps its default, its range and its effect. Values may be added. */
final class ReleasedChartTest {
    private static final Path RELEASE = Path.of("released/e52a50a0").toAbsolutePath();
    private static final Path CURRENT = Path.of(Helm.CHART);

    @TempDir
    private Path directory;

    private Path released;

    @BeforeEach
    void unpack() throws Exception {
        Program.start(directory, "tar", "xzf", RELEASE.resolve("chart.tar.gz").toString(), "-C", directory.toString())
                .succeed();
        released = directory.resolve("chart");
    }

    @Test
    void everyDefaultIsKept() throws IOException {
        final Set<String> current = read(CURRENT.resolve("values.yaml"));

        assertEquals(Set.of(), without(read(released.resolve("values.yaml")), current));
    }

    @Test
    void theSchemaKeepsEveryTypeChoiceAndLimit() throws IOException {
        final Set<String> current = read(CURRENT.resolve("values.schema.json"));

        assertEquals(Set.of(), without(read(released.resolve("values.schema.json")), current));
    }

    @Test
    void theSampleValuesChangeEveryDefault() throws IOException {
        final Set<String> defaults = read(released.resolve("values.yaml"));
        final Set<String> samples = read(RELEASE.resolve("values-replicated.yaml"));
        samples.addAll(read(RELEASE.resolve("values-single.yaml")));
        final Set<String> changed = without(samples, defaults);

        defaults.removeIf(value -> changed.stream().anyMatch(sample -> sample.startsWith(value.split("=")[0])));

        assertEquals(Set.of(), defaults);
    }

    /** Compares only what the values change, so that the rest of the templates is free to change. */
    @ParameterizedTest
    @ValueSource(strings = {"values-replicated.yaml", "values-single.yaml"})
    void everyValueHasItsReleasedEffect(final String file) throws Exception {
        Program.assumeInstalled("helm");
        final String values = " --values " + RELEASE.resolve(file);
        final Set<String> plain = render(released.toString());
        final Set<String> configured = render(released + values);
        final Set<String> added = without(configured, plain);
        final Set<String> removed = without(plain, configured);
        assertNotEquals(Set.of(), added);

        final Set<String> current = render(CURRENT + values);

        assertEquals(Set.of(), without(added, current), "fields that the values no longer set");
        removed.retainAll(current);
        assertEquals(Set.of(), removed, "fields that the values no longer remove");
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
