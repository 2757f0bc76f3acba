package io.fencegate.verification.pods.kubernetes;

import io.fencegate.app.cli.CommandException;
import io.fencegate.app.cli.ExitCode;
import io.fencegate.verification.harness.Checks;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * A Kubernetes object, or a part of one. A path such as {@code spec.replicas} names a field. Immutable.
 *
 * @param value a map, a list, a scalar, or null for a missing field
 */
public record Manifest(Object value) {
    /** Parses the documents of a YAML stream, and skips empty ones. */
    public static List<Manifest> parse(final String yaml) {
        final LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        final List<Manifest> documents = new ArrayList<>();
        for (final Object document : new Yaml(new SafeConstructor(options)).loadAll(yaml)) {
            if (document != null) {
                documents.add(new Manifest(document));
            }
        }
        return documents;
    }

    /** Returns a field, which may be missing. */
    public Manifest get(final String path) {
        Object found = value;
        for (final String key : path.split("\\.")) {
            found = found instanceof Map<?, ?> map ? map.get(key) : null;
        }
        return new Manifest(found);
    }

    /** Returns whether a field exists. */
    public boolean has(final String path) {
        return get(path).value != null;
    }

    /**
     * Returns a scalar as text.
     *
     * @throws CommandException VIOLATION if it is missing
     */
    public String text(final String path) {
        if (!has(path)) {
            throw Checks.violation("a manifest lacks " + path + ": " + value);
        }
        return get(path).value.toString();
    }

    /** Returns a number, or the default that Kubernetes has for it. */
    public int number(final String path, final int missing) {
        return has(path) ? Integer.parseInt(text(path)) : missing;
    }

    /** Returns whether a field is true. */
    public boolean is(final String path) {
        return Boolean.TRUE.equals(get(path).value);
    }

    /** Returns the elements of a list, or none if it is missing. */
    public List<Manifest> list(final String path) {
        return get(path).value instanceof List<?> list
                ? list.stream().map(Manifest::new).toList()
                : List.of();
    }

    /** Returns a list of scalars as text. */
    public List<String> texts(final String path) {
        return list(path).stream().map(each -> each.value.toString()).toList();
    }

    /** Returns a map of scalars as text, or an empty one if it is missing. */
    public Map<String, String> map(final String path) {
        final Map<String, String> entries = new LinkedHashMap<>();
        if (get(path).value instanceof Map<?, ?> map) {
            map.forEach((key, scalar) -> entries.put(key.toString(), scalar.toString()));
        }
        return entries;
    }

    /**
     * Refuses the fields of a map that its reader would ignore.
     *
     * @throws CommandException USAGE if there is one that is not among the known
     */
    void requireOnly(final String what, final String... known) {
        final Set<String> allowed = Set.of(known);
        for (final Object key : ((Map<?, ?>) value).keySet()) {
            if (!allowed.contains(key)) {
                throw unsupported(what + " with " + key);
            }
        }
    }

    static CommandException unsupported(final String what) {
        return new CommandException(ExitCode.USAGE, "chaos chart does not implement " + what);
    }
}
