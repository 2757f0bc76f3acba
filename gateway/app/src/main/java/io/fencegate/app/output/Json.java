package io.fencegate.app.output;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Creates and prints the JSON of commands and logs. Field names are in lowerCamelCase. Thread-safe. */
public final class Json {
    /** Loaded on first use, because most commands build their JSON and then print text. */
    private static final class Printing {
        static final JsonFactory FACTORY = JsonFactory.builder()
                .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
                .build();
    }

    private Json() {}

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /**
     * Returns two fields: a whole number, and the same digits as a string in {@code name + "Text"}, for readers that
     * round numbers above 2^53.
     */
    public static ObjectNode exact(final String name, final long value) {
        return object().put(name, value).put(name + "Text", Long.toString(value));
    }

    public static ArrayNode strings(final List<String> values) {
        final ArrayNode array = JsonNodeFactory.instance.arrayNode();
        values.forEach(array::add);
        return array;
    }

    /**
     * Returns the text on one line. {@link JsonNode#toString} would first build a mapper, which loads 800 more classes
     * than this.
     */
    public static String text(final JsonNode node) {
        final ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (JsonParser tokens = node.traverse(ObjectReadContext.empty());
                JsonGenerator generator = Printing.FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
            tokens.nextToken();
            generator.copyCurrentStructure(tokens);
        }
        return text.toString(StandardCharsets.UTF_8);
    }
}
