package io.fencegate.verification.container;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** A value in a YAML or JSON document. It is null if the path to it does not exist. */
record Node(Object value) {
    /** Parses a stream of documents into a list, and refuses repeated keys. */
    static Node parse(final String text) {
        final LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        final List<Object> documents = new ArrayList<>();
        new Yaml(options).loadAll(text).forEach(documents::add);
        return new Node(documents);
    }

    /** Follows keys of maps and indexes of lists, separated by dots. */
    Node at(final String path) {
        Object found = value;
        for (final String step : path.split("\\.")) {
            if (found instanceof List<?> list) {
                found = list.get(Integer.parseInt(step));
            } else {
                found = found instanceof Map<?, ?> map ? map.get(step) : null;
            }
        }
        return new Node(found);
    }

    String text(final String path) {
        return at(path).toString();
    }

    List<Node> items() {
        return value instanceof List<?> list ? list.stream().map(Node::new).toList() : List.of();
    }

    List<String> texts() {
        return items().stream().map(Node::toString).toList();
    }

    Map<String, Node> entries() {
        final Map<String, Node> entries = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, entry) -> entries.put(key.toString(), new Node(entry)));
        }
        return entries;
    }

    @Override
    public String toString() {
        return String.valueOf(value);
    }
}
